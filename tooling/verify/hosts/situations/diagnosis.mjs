import { until } from '../../../processes/until.mjs';
import { dataOf, deployInitialized, startMembers } from '../deployments.mjs';
import { ipv4 } from '../network.mjs';
import { limitMs, replica } from '../site.mjs';
import { srvRecords } from './addresses.mjs';

/** @typedef {import('../site.mjs').Site} Site */

/** The numbers of hosts that are gone. A command that waits for each in turn takes a minute. */
const retired = [31, 32, 33, 34, 35, 36];
const unblockedMs = 40_000;

/** All members restart at new addresses, which they cannot learn. @param {Site} site @param {RegExp} cause that `raft why` must name */
async function explainsFailingDns(site, cause) {
  await site.settle();
  site.dns.state = 'failing';
  await site.move(Object.fromEntries(site.members.map((host, i) => [host, 21 + i])));
  const [host = ''] = site.members;
  let said = '';
  const namesCause = async () => {
    const command = site.raft(host, ['--dir', dataOf(site, host), 'why']);
    await command.exited;
    said = command.output.trim();
    return cause.test(said);
  };
  await until('why', namesCause, { timeoutMs: limitMs, everyMs: 2_000 }).catch(() => {
    throw new Error(`raft why does not match ${cause}: ${said}`);
  });
  if (/recover/i.test(said)) throw new Error(`raft why advises disaster recovery: ${said}`);
  site.lines.push(`raft why: ${said}`);
  site.dns.state = 'working';
  await site.resumes('DNS returns');
}

/** An operator asks what is wrong. @type {Record<string, import('./index.mjs').Situation>} */
export const diagnosis = {
  'why-names': {
    async run(site) {
      await startMembers(site);
      await explainsFailingDns(site, /EAI_AGAIN|SERVFAIL|resolv/);
    },
  },

  'why-registry': {
    async run(site) {
      await startMembers(site, { discovery: srvRecords });
      await explainsFailingDns(site, /SERVFAIL/);
    },
  },

  'vanished-endpoint': {
    async run(site) {
      await site.addHosts();
      const env = await deployInitialized(site);
      await site.resumes('first start');
      // The exit code tells whether the cluster is healthy, which it is not without a member.
      const status = (RAFT_ENDPOINT = env.RAFT_ENDPOINT) =>
        site.raft(replica, ['status'], { ...env, RAFT_ENDPOINT }).prints(/^cluster raft: /m, limitMs);
      const usualMs = await site.finishes('raft status', status());
      const [first = ''] = site.members;
      for (const number of [site.network.numberOf(first), ...retired]) site.network.hideAbsenceOf(number);
      site.network.disconnect(first);
      await site.resumes("the first endpoint's host vanishes");
      await site.finishes('raft status', status());
      const endpoints = [...retired.map((number) => `https://${ipv4(number)}:8080`), env.RAFT_ENDPOINT];
      await site.finishes(
        `raft status, with ${retired.length} more vanished endpoints`,
        status(endpoints.join()),
        usualMs + unblockedMs,
      );
    },
  },
};
