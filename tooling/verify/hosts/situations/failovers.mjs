import { median } from '../../../bench/lib/statistics.mjs';
import { until } from '../../../processes/until.mjs';
import { startMembers } from '../deployments.mjs';

const kills = 7;
/** An election within this time is the fast failover's, because the followers' election timeout is longer. */
const earlyMs = 25_000;
/** The lease and the stickiness, which would grow with the election timeout, keep their usual values. */
const patient = {
  raft: { election_timeout_min: '30s', election_timeout_max: '35s', leader_lease_timeout: '900ms' },
  election: { leader_stickiness: '1s' },
};

/** The leader's process dies. @type {Record<string, import('./index.mjs').Situation>} */
export const failovers = {
  'calm-failover': {
    async run(site) {
      await startMembers(site);
      const times = [];
      for (let i = 0; i < kills; i++) {
        const { leader, survivors } = await site.roles();
        await site.settle();
        await site.kill(leader);
        times.push(await site.resumes('the leader is killed', survivors));
        site.start(leader);
        await site.resumes('it returns');
      }
      site.report(`the median of ${kills} failovers`, median(times));
    },
  },

  'vanished-pod': {
    async run(site) {
      // The first member has the usual election timeout, and so becomes the leader.
      await startMembers(site, { configOf: (host) => (host === site.members[0] ? {} : patient) });
      const { leader, follower, survivors } = await site.roles();
      await site.settle();
      await site.dns.publish(site.members.filter((host) => host !== leader));
      site.network.hideAbsenceOf(site.network.numberOf(leader));
      // The connections that are open still close with the process, but no new one gets a response.
      site.network.setFirewall(leader, { input: ['tcp flags & (syn | ack) == syn drop'] });
      const termOf = () => site.applicationOn(follower).call('term');
      const term = await termOf();
      await site.kill(leader);
      await Promise.all([
        until('the fast failover starts a term', async () => (await termOf()) > term, { timeoutMs: earlyMs }),
        site.resumes("the leader's process, name and address vanish", survivors),
      ]);
      await site.move({ [leader]: 21 });
      site.network.setFirewall(leader);
      await site.resumes('it returns at a new address');
    },
  },
};
