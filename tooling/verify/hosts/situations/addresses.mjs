import { setTimeout as sleep } from 'node:timers/promises';
import { zone } from '../../../services/index.mjs';
import { deployCompose, deployMembers, startMembers } from '../deployments.mjs';
import { ipv6 } from '../network.mjs';

/** @typedef {import('../site.mjs').Site} Site */

export const srvRecords = /** @type {const} */ ({ type: 'dns', service_name: '_raft._tcp.members' });
const aRecords = /** @type {const} */ ({ type: 'dns', service_name: 'members', record_type: 'A' });
const unpublishedMs = 10_000;
/** Whether a member first dials an old address or learns the new one is a race, which these delays of DNS vary. */
const delaysMs = [60, 30, 100, 60, 30, 100];

/** Members find each other in DNS, with the search list of a Kubernetes pod. @param {Site} site @param {typeof srvRecords | typeof aRecords} discovery */
async function discover(site, discovery) {
  await site.addHosts();
  await site.dns.publish([]);
  const after = `search default.svc.${zone} svc.${zone} ${zone}\noptions ndots:5`;
  for (const host of site.members) site.network.setResolver(host, { after });
  deployMembers(site, { discovery });
  await sleep(unpublishedMs);
  await site.dns.publish(site.members);
  await site.resumes(`the names appear, ${unpublishedMs / 1_000} s after the first start`);
  const { leader, follower, other } = await site.roles();
  site.dns.state = 'silent';
  await site.kill(leader);
  await site.resumes('DNS is silent, and the leader is killed', [follower, other]);
  site.dns.state = 'working';
  await site.move({ [leader]: 21 });
  await site.resumes('it returns at a new address');
  await site.swapAddresses();
  await site.resumes('all three restart, and swap their addresses');
}

/** Members have other addresses than before, or than usual. @type {Record<string, import('./index.mjs').Situation>} */
export const addresses = {
  'swapped-addresses': {
    async run(site) {
      await startMembers(site, { discovery: srvRecords });
      for (const delayMs of delaysMs) {
        await site.settle();
        site.dns.delayMs = delayMs;
        await site.swapAddresses();
        await site.resumes(`all three restart and swap their addresses, and DNS takes ${delayMs} ms`);
      }
    },
  },

  'a-records': { run: (site) => discover(site, aRecords) },

  'srv-records': { run: (site) => discover(site, srvRecords) },

  compose: {
    async run(site) {
      await deployCompose(site);
      await site.resumes('first start');
      const { leader } = await site.roles();
      await site.dns.publish(site.members.filter((host) => host !== leader));
      site.network.disconnect(leader);
      await site.resumes("the leader's host and name vanish");
      await site.swapAddresses();
      await site.resumes('all three restart, and swap their addresses');
    },
  },

  ipv6: {
    family: 'ipv6',
    async run(site) {
      await startMembers(site, { addressOf: (host) => `[${ipv6(site.network.numberOf(host))}]`, adminAddress: '::' });
      const { leader, survivors } = await site.roles();
      await site.kill(leader);
      await site.resumes('the leader is killed', survivors);
    },
  },
};
