import { Cluster } from '../../processes/cluster.mjs';
import { memberOf } from '../lib/instruments.mjs';
import { settled } from '../subjects/cluster.mjs';

/**
 * @typedef {object} Snapshots
 * @property {() => Promise<{ completed: number, isRunning: boolean }>} state the fewest that a member has completed, and whether any takes one
 * @property {() => Promise<void>} take on every member
 *
 * @typedef {import('../lib/measure.mjs').Subject & { snapshots?: Snapshots }} RecordSubject
 */

/** @typedef {import('./member.mjs').Settings & { folder: string, bytes: number, size?: number }} Plan */

/** A cluster that holds the records. @param {Plan} plan */
export async function startFilled({ folder, bytes, size = 3, ...settings }) {
  /** @type {Cluster<import('./member.mjs').MemberMethods>} */
  const cluster = await Cluster.start(new URL('member.mjs', import.meta.url), { folder, settings, size });
  try {
    await cluster.member(await cluster.leader()).call('fill', bytes);
    return cluster;
  } catch (error) {
    await cluster.stop();
    throw error;
  }
}

/** With callers in the leader's process. @param {string} name @param {Plan} plan @returns {Promise<RecordSubject>} */
export async function startRecords(name, plan) {
  const cluster = await startFilled(plan);
  const workers = cluster.ids.map((id) => cluster.member(id));
  let leader = cluster.member(await cluster.leader());
  return {
    name,
    get members() {
      const ordered = [leader, ...workers.filter((worker) => worker !== leader)];
      return ordered.map((worker, i) => memberOf(i === 0 ? 'leader' : `follower ${i}`, worker));
    },
    async load(load) {
      leader = cluster.member(await cluster.leader());
      const window = await leader.call('load', load);
      await settled(cluster);
      return window;
    },
    snapshots: {
      async state() {
        const all = await Promise.all(workers.map((worker) => worker.call('snapshots')));
        return {
          completed: Math.min(...all.map(({ completed }) => completed)),
          isRunning: all.some(({ isRunning }) => isRunning),
        };
      },
      async take() {
        await settled(cluster);
        await Promise.all(workers.map((worker) => worker.call('snapshot')));
      },
    },
    stop: () => cluster.stop(),
  };
}
