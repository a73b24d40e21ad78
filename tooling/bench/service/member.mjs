/** A member as `@raft/node` starts it. */
import { startNode } from '@raft/node';
import { serve } from '../lib/worker.mjs';
import { runOnMap } from './operations.mjs';

/** @type {import('@raft/node').StartedNode} */
let member;

const methods = {
  /** @param {{ id: string, peers: string[], dir: string, adminPort: number, etcdPort?: number | undefined }} options */
  async start({ etcdPort, ...options }) {
    const etcd_api = etcdPort === undefined ? {} : { enabled: true, bind_port: etcdPort };
    member = await startNode({ ...options, config: { etcd_api, observability: { logging: { level: 'error' } } } });
  },
  isLeader: () => member.node.isLeader,
  /** @param {import('./operations.mjs').ServiceLoad} load */
  load: (load) => runOnMap(load, member.kv),
  /** Half of them on keys and half on prefixes, none of which is written. @param {number} count */
  addWatchers(count) {
    for (let i = 0; i < count; i++) {
      void member.kv.watch(i % 2 === 0 ? { key: `idle/${i}` } : { prefix: `idle/${i}/` }).next();
    }
  },
  /** Each with one key. @param {number} count */
  async addLeases(count) {
    for (let first = 0; first < count; first += 1_000) {
      const keys = Array.from({ length: Math.min(1_000, count - first) }, (_, i) => `leased/${first + i}`);
      await member.kv.txn({
        then: keys.map((key, i) => ({ type: /** @type {const} */ ('set'), key, value: 1, ttlMs: 3_600_000 + i })),
      });
    }
  },
  /** The heap and buffers that are in use. Needs `--expose-gc`. */
  memory() {
    globalThis.gc?.();
    const { heapUsed, external, rss } = process.memoryUsage();
    return { liveBytes: heapUsed + external, residentBytes: rss };
  },
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);
