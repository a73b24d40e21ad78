import { setTimeout as sleep } from 'node:timers/promises';
import { zone } from '../../../services/index.mjs';
import { deployMembers } from '../deployments.mjs';
import { replica } from '../site.mjs';

/** @typedef {import('../site.mjs').Site} Site */

/** Long enough for connections to time out, and for the leader's lock to expire. */
const outageMs = 8_000;
const tooLarge = 'meta length > 1400 drop';

/** The rules on the leader's host. */
const firewalls = {
  'the leader drops incoming connections': { input: ['tcp dport 7000 drop'] },
  'the leader resets all connections': {
    input: ['tcp dport 7000 reject with tcp reset', 'tcp sport 7000 reject with tcp reset'],
  },
  "large packets vanish on the leader's link": { input: [tooLarge], output: [tooLarge] },
};

/** Each host has its own name at 127.0.1.1, as Debian sets it up. @param {Site} site */
async function startOnDebian(site) {
  await site.addHosts();
  for (const host of site.members) site.network.setHostsFile(host, `127.0.1.1 ${host}.${zone} ${host}`);
  deployMembers(site);
  await site.resumes('first start');
}

/** The ports from which the open connections between two members were dialled. @param {Site} site @param {string} host @param {string} other */
function portsBetween({ network }, host, other) {
  const peers = network.addressesOf(network.numberOf(other)).map((address) => `dst [${address}]`);
  const sockets = network.run(host, `ss -tnH state established "${peers.join(' or ')}"`);
  return [...sockets.matchAll(/:(\d+)(?=\s)/g)].map(([, port]) => port).filter((port) => port !== '7000');
}

/** Packets are lost, between hosts that have IPv4 and IPv6. @type {Record<string, import('./index.mjs').Situation>} */
export const links = {
  'lost-link': {
    family: 'dual',
    async run(site) {
      await startOnDebian(site);
      const { leader, survivors } = await site.roles();
      site.network.disconnect(leader);
      await Promise.all([site.resumes("the leader's link goes down", survivors), sleep(outageMs)]);
      site.network.connect(leader);
      await site.resumes('it returns');
    },
  },

  firewalls: {
    family: 'dual',
    async run(site) {
      await startOnDebian(site);
      for (const [event, rules] of Object.entries(firewalls)) {
        const { leader, survivors } = await site.roles();
        site.network.setFirewall(leader, rules);
        // Only a write that needs a large packet meets the last rule. It may fail.
        await site.applicationOn(leader).attempt('writeLarge', [3_000], 200);
        // The replica may be connected to the leader, whose admin port stays open.
        await site.resumes(
          event,
          survivors.filter((host) => host !== replica),
        );
        site.network.setFirewall(leader);
        await site.resumes('the rule is removed');
      }
    },
  },

  'forgotten-connections': {
    family: 'dual',
    async run(site) {
      await startOnDebian(site);
      const { leader, follower, other, survivors } = await site.roles();
      const ports = portsBetween(site, follower, other);
      if (ports.length === 0) throw new Error('the followers have no connection that a firewall could forget');
      site.network.setFirewall(follower, { input: [`tcp sport { ${ports} } drop`, `tcp dport { ${ports} } drop`] });
      await site.kill(leader);
      await site.resumes("a firewall forgets the followers' connections, and the leader is killed", survivors);
    },
  },
};
