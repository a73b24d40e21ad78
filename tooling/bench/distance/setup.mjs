import { defaultStack } from '../subjects/cluster.mjs';
import { Network } from './network.mjs';
import { startEtcd, startOurs } from './subjects.mjs';

/**
 * @typedef {object} Setup
 * @property {import('./subjects.mjs').Subject[]} subjects
 * @property {Network} network
 * @property {number[]} distancesMs the round trips to measure at
 * @property {number} syncMs added to each sync
 *
 * @typedef {import('../run.mjs').Context} Context
 * @typedef {import('../run.mjs').Result} Result
 */

/**
 * Starts a cluster of each checkout and one of etcd, takes the measurements, and always stops the clusters.
 * @param {Context} context
 * @param {((setup: Setup, context: Context) => Promise<Result>)[]} measurements
 * @returns {Promise<Result>}
 */
export async function runAtDistance(context, measurements) {
  const { folder, checkouts, transports = [defaultStack.transport], storages = [defaultStack.storage] } = context;
  const { nodes = 3, syncMs = 5, networkMs } = context.conditions;
  if (nodes !== 3) throw new Error('this suite has three members: leave out --nodes');
  if (storages.includes('postgres')) throw new Error("PostgreSQL's syncs cannot be slowed: choose an embedded store");
  const network = new Network();
  const surroundings = async () => ({ folder, syncMs, routes: await network.routes(nodes) });
  const distancesMs = networkMs === undefined ? [2, 30] : [networkMs];
  /** @type {Setup['subjects']} */
  const subjects = [];
  try {
    for (const stack of transports.flatMap((transport) => storages.map((storage) => ({ transport, storage })))) {
      for (const { root, suffix } of checkouts) {
        const name = `${stack.transport} + ${stack.storage}${suffix}`;
        subjects.push(await startOurs(name, { root, machine: 'kv', ...stack }, await surroundings()));
      }
    }
    subjects.push(await startEtcd(await surroundings()));
    const results = [];
    for (const measure of measurements)
      results.push(await measure({ subjects, network, distancesMs, syncMs }, context));
    return {
      data: Object.assign({}, ...results.map(({ data }) => data)),
      tables: results.flatMap(({ tables }) => tables),
    };
  } finally {
    await Promise.all(subjects.map((subject) => subject.stop()));
    network.close();
  }
}
