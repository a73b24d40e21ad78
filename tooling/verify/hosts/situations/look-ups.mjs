import { setTimeout as sleep } from 'node:timers/promises';
import { zone } from '../../../services/index.mjs';
import { deployMembers, startMembers } from '../deployments.mjs';
import { outerDomain } from '../name-service.mjs';
import { ipv4, nameServers } from '../network.mjs';
import { replica } from '../site.mjs';

/** Long enough for several dials to time out, each of which could leave a look-up behind. */
const absenceMs = 20_000;
/** Far below the resolver's timeouts in `silent-name`. */
const unblockedMs = 30_000;

/** The name service is down or slow. @type {Record<string, import('./index.mjs').Situation>} */
export const lookUps = {
  'dns-outage': {
    async run(site) {
      await startMembers(site);
      const { leader, survivors } = await site.roles();
      await site.settle();
      site.dns.state = 'silent';
      await site.kill(leader);
      await site.resumes('DNS is silent, and the leader is killed', survivors);
      site.dns.state = 'working';
      site.start(leader);
      await site.resumes('DNS and the member return');

      site.dns.state = 'failing';
      for (const host of site.members) {
        site.network.setFirewall(host, { input: ['tcp dport 8080 reject with tcp reset'] });
      }
      await site.settle();
      for (const host of site.members) site.network.setFirewall(host);
      await site.resumes("DNS fails, and the replica's connection is reset", [replica]);
    },
  },

  'slow-look-up': {
    async run(site) {
      await startMembers(site);
      const { follower } = await site.roles();
      for (const host of site.writers)
        site.network.setResolver(host, { before: `nameserver ${ipv4(nameServers.dead)}` });
      const lookUp = site.applicationOn(follower).call('lookUp', 'database');
      const ms = await site.finishes('a look-up, while the first of two name servers is down', lookUp);
      if (ms < 4_000) throw new Error('the resolver has not waited for the dead name server');
      for (const host of [follower, replica]) await site.kill(host);
      for (const host of [follower, replica]) site.start(host);
      await site.resumes('a member and the replica restart', [follower, replica]);
    },
  },

  'slow-search-domain': {
    async run(site) {
      await site.addHosts();
      // As in a pod: three domains of the cluster, and one of its host.
      const after = `search shop.svc.${zone} svc.${zone} ${zone} ${outerDomain}\noptions ndots:5`;
      for (const host of [...site.members, replica]) site.network.setResolver(host, { after });
      deployMembers(site, { addressOf: (host) => `${host}.${zone}` });
      await site.resumes('first start');
      site.dns.outerDelayMs = 1_500;
      await site.move(Object.fromEntries(site.members.map((host, i) => [host, 21 + i])));
      await site.resumes('the last search domain is slow, and all members restart at new addresses');
    },
  },

  'silent-name': {
    async run(site) {
      await site.addHosts();
      // A look-up without a response now takes minutes, so whatever waits for one fails this check on a machine of any speed.
      for (const host of [...site.members, replica])
        site.network.setResolver(host, { after: 'options timeout:30 attempts:5' });
      deployMembers(site);
      await site.resumes('first start');
      const { leader, follower, other: gone } = await site.roles();
      site.dns.silentFor = [gone];
      await site.kill(gone);
      await Promise.all([site.resumes('a follower dies, and its name gets no response'), sleep(absenceMs)]);
      const application = site.applicationOn(leader);
      await site.finishes(
        "the leader's application looks up another name",
        application.call('lookUp', 'database'),
        unblockedMs,
      );
      await site.move({ [follower]: 21 });
      await site.resumes('the other follower restarts at a new address');
      // The exit of the process would wait for the look-up that is under way.
      await site.finishes('a member stops', application.call('stop'), unblockedMs);
      await site.kill(leader);
      site.start(leader);
      await site.resumes('it starts again');
    },
  },
};
