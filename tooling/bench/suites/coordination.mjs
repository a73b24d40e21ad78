import { join } from 'node:path';
import { besideEtcd } from '../lib/beside-etcd.mjs';
import { startEtcd } from '../subjects/etcd.mjs';
import { startMapService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  'Lock handovers and the delay from a write to its watcher, through `@raft/client` and beside etcd 3.5 through `etcd3`. Each has three members with its defaults, and clients in a process of their own that talk to the leader.';

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run(context) {
  const { folder } = context;
  const { remote: ours, local } = await startMapService(join(folder, 'map'));
  const etcd = await startEtcd(join(folder, 'etcd'));
  /** @type {import('../lib/beside-etcd.mjs').Case[]} */
  const cases = [
    ['lock and release', 1, 'lock', 'lock'],
    ["lock handover; etcd3's lock, retried", 8, 'lock', 'lock'],
    ["lock handover; etcd3's election", 8, 'lock', 'election'],
    ['write to watcher', 1, 'watch', 'watch'],
    ["write to watcher, in the leader's process", 1, 'watch', 'watch', local],
  ];
  return besideEtcd('Remote clients beside etcd', { ours, etcd }, cases, context);
}
