/** One process of the suite `hot-key`: a member of `joinCluster`, and callers that add 1 to one key. */
import { withLock } from '@raft/coordination';
import { joinCluster } from '@raft/node';
import { Etcd3 } from 'etcd3';
import { serve } from '../../processes/serve.mjs';
import { secret } from '../lib/secret.mjs';

/** @type {import('@raft/node').JoinedCluster<number>} */
let cluster;
/** @type {Etcd3 | undefined} */
let etcd;

/** @type {Record<string, (etcdUrl: string) => Promise<unknown>>} */
const ways = {
  transact: () => cluster.kv.update('hot', (count = 0) => count + 1),
  withLock: () =>
    withLock(cluster.kv, 'hot', async () => cluster.kv.set('hot', ((await cluster.kv.get('hot'))?.value ?? 0) + 1)),
  stm(hosts) {
    etcd ??= new Etcd3({ hosts });
    // Its default of three retries would fail most callers.
    return etcd
      .stm({ retries: 1_000_000 })
      .transact(async (tx) => tx.put('hot').value(((await tx.get('hot').number()) ?? 0) + 1));
  },
};

const methods = {
  /** @param {{ id: string, peers: import('@raft/core').PeerAddress[], folder: string }} plan */
  async start({ id, peers, folder }) {
    cluster = await joinCluster({ id, peers, dir: folder, secret });
  },
  isLeader: () => cluster.isLeader,
  revision: () => cluster.kv.revision(),
  /** Returns the time of each call. @param {string} way @param {number} callers @param {number} ms @param {string} etcdUrl */
  async load(way, callers, ms, etcdUrl) {
    const until = performance.now() + ms;
    /** @type {number[]} */
    const times = [];
    const caller = async () => {
      for (let since = performance.now(); since < until; since = performance.now()) {
        await ways[way]?.(etcdUrl);
        times.push(performance.now() - since);
      }
    };
    await Promise.all(Array.from({ length: callers }, caller));
    return times;
  },
};
serve(methods);

/** @typedef {typeof methods} Methods */
