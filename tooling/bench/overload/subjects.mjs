/** The clusters of the suite `overload`. Each has three members, and its leader gets the load. */
import { Cluster } from '../../processes/cluster.mjs';
import { LineProgram } from '../../processes/line-program.mjs';
import { buildProgram } from '../go/build.mjs';
import { foreignMember } from '../lib/system-usage.mjs';
import { etcdLeader, startEtcdMembers } from '../subjects/etcd.mjs';

/**
 * @typedef {{ clients: number, bytes: number, durationMs: number }} ClosedLoad
 * @typedef {import('./open-loop.mjs').Outcomes} Outcomes
 *
 * @typedef {object} Subject
 * @property {import('../lib/measure.mjs').Member} leader
 * @property {(load: ClosedLoad) => Promise<number>} rate successes per second
 * @property {(plan: import('./open-loop.mjs').SpikePlan) => Promise<Outcomes>} spike
 * @property {() => Promise<unknown>} stop
 */

/** @param {string} folder @param {string} root @param {import('./member.mjs').Target} target @returns {Promise<Subject>} */
export async function startOurs(folder, root, target) {
  /** @type {Cluster<import('./member.mjs').Methods>} */
  const cluster = await Cluster.start(new URL('member.mjs', import.meta.url), { folder, settings: { root, target } });
  const id = await cluster.leader();
  const member = cluster.member(id);
  const leader = foreignMember('leader', member.child);
  const stop = () => cluster.stop();
  if (target === 'etcd port') {
    return withGoClient(`http://127.0.0.1:${cluster.places.find((place) => place.id === id)?.etcdPort}`, leader, stop);
  }
  return { leader, stop, rate: (load) => member.call('rate', load), spike: (plan) => member.call('spike', plan) };
}

/** @param {string} folder */
export async function startEtcd(folder) {
  const services = await startEtcdMembers(folder);
  const { url, process: child } = await etcdLeader(services);
  return withGoClient(url, foreignMember('leader', child), () => Promise.all(services.map((one) => one.stop())));
}

/** @param {string} url @param {Subject['leader']} leader @param {Subject['stop']} stop @returns {Promise<Subject>} */
async function withGoClient(url, leader, stop) {
  const program = new LineProgram(await buildProgram('spike'), [url]);
  return {
    leader,
    async rate(load) {
      const { operations, durationMs } = /** @type {import('../lib/load.mjs').Window} */ (await program.ask(load));
      return (1_000 * operations) / durationMs;
    },
    spike: async (plan) => /** @type {Outcomes} */ (await program.ask({ method: 'spike', ...plan })),
    stop: () => program.kill().then(stop),
  };
}
