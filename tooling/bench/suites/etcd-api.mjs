import { join } from 'node:path';
import { besideEtcd } from '../lib/beside-etcd.mjs';
import { startEtcd } from '../subjects/etcd.mjs';
import { startMapService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  'Puts and linearizable gets of 256 bytes through `etcd3`, against `@raft/etcd-api` and against etcd 3.5. Each has three members with its defaults, and clients in a process of their own that talk to the leader.';

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run(context) {
  const { folder, clients = [1, 64, 256] } = context;
  const { remote: ours } = await startMapService(join(folder, 'map'), { throughEtcd3: true });
  const etcd = await startEtcd(join(folder, 'etcd'));
  /** @type {import('../lib/beside-etcd.mjs').Case[]} */
  const cases = ['put', 'get'].flatMap((operation) => clients.map((count) => [operation, count, operation, operation]));
  return besideEtcd("etcd's protocol beside etcd", { ours, etcd }, cases, context);
}
