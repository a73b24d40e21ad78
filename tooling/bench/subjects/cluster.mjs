import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { Cluster } from '../../processes/cluster.mjs';
import { until } from '../../processes/until.mjs';
import { startService } from '../../services/index.mjs';
import { memberOf } from '../lib/instruments.mjs';
import { SlowDisk } from '../lib/slow-disk.mjs';

/**
 * @typedef {Cluster<import('../cluster/member.mjs').MemberMethods>} MeasuredCluster
 *
 * @typedef {object} Conditions
 * @property {number} [nodes] default 3
 * @property {number} [syncMs] added to each sync of a member
 * @property {number} [networkMs] added to each round trip between members
 *
 * @typedef {Conditions & import('../cluster/member.mjs').Stack & { folder: string, flags?: string[] }} Plan
 */

/** What a user gets who follows the manual. */
export const defaultStack = /** @type {const} */ ({ transport: 'grpc', storage: 'sqlite', machine: 'kv' });

/** The fastest. */
export const counterStack = /** @type {const} */ ({ transport: 'tcp', storage: 'sqlite', machine: 'counter' });

const maxAttempts = 10;

/** @param {Plan} plan @returns {Promise<MeasuredCluster>} */
export function startCluster({ nodes = 3, syncMs, folder, flags = [], ...settings }) {
  const disk = syncMs === undefined ? undefined : new SlowDisk(mkdtempSync(join(folder, 'disk-')));
  disk?.delay(syncMs ?? 0);
  const options = { size: nodes, folder, settings, execArgv: flags, env: disk?.env ?? {} };
  return Cluster.start(new URL('../cluster/member.mjs', import.meta.url), options);
}

/**
 * Resolves once all running members have the same applied index.
 * @param {{ ids: string[], member(id: string): { call(method: 'applied'): Promise<number> } }} cluster
 */
export function settled(cluster) {
  const applied = () => Promise.all(cluster.ids.map((id) => cluster.member(id).call('applied')));
  // Applying a large state takes minutes.
  const patience = { timeoutMs: 600_000, everyMs: 10 };
  return until('the members catch up', async () => new Set(await applied()).size === 1, patience);
}

/**
 * A cluster for each stack and checkout, with the parts and conditions that the command line asks for. The builds of one stack
 * are neighbours, so that the machine changes least between their windows.
 * @param {import('../run.mjs').Context} context
 * @param {(Omit<Plan, 'root' | 'folder'> & { name?: string })[]} stacks
 */
export async function* startStacks({ checkouts, transports, storages, conditions, folder }, stacks) {
  for (const { name, ...stack } of stacks) {
    for (const transport of transports ?? [stack.transport]) {
      for (const storage of storages ?? [stack.storage]) {
        for (const { suffix, root } of checkouts) {
          const title = `${transport} + ${storage} + ${stack.machine}${name ? `, ${name}` : ''}${suffix}`;
          yield await startSubject(title, { ...conditions, ...stack, transport, storage, root, folder });
        }
      }
    }
  }
}

/**
 * A cluster with clients in the process of its leader.
 * @param {string} name
 * @param {Plan} plan
 * @returns {Promise<import('../lib/measure.mjs').Subject>}
 */
async function startSubject(name, plan) {
  const isPostgres = plan.storage === 'postgres';
  if (isPostgres && plan.syncMs) throw new Error("PostgreSQL's syncs cannot be slowed: choose an embedded store");
  const server = isPostgres ? await startService('postgres') : undefined;
  const cluster = await startCluster({ ...plan, ...(server && { dsn: server.url }) });
  let leader = await cluster.leader();
  return {
    name,
    get members() {
      const ids = [leader, ...cluster.ids.filter((id) => id !== leader)];
      return ids.map((id, i) => memberOf(i === 0 ? 'leader' : `follower ${i}`, cluster.member(id)));
    },
    async load(load) {
      for (let attempt = 0; attempt < maxAttempts; attempt++) {
        leader = await cluster.leader();
        const window = await cluster.member(leader).call('load', load);
        if (window !== null) return window;
      }
      throw new Error(`leadership moved in each of ${maxAttempts} windows: this machine is too busy to measure`);
    },
    async stop() {
      await cluster.stop();
      await server?.stop();
    },
  };
}
