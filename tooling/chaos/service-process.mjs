// A service that has called `joinCluster`, driven by its parent over IPC.
import { lock } from '@raft/coordination';
import { joinCluster } from '@raft/node';
import { serve } from '../processes/serve.mjs';

/** @type {import('@raft/node').JoinedCluster} */
let cluster;
/** @type {Map<string, import('@raft/coordination').Held>} */
const locks = new Map();

const methods = {
  /** @param {import('@raft/node').JoinOptions} options */
  async join(options) {
    cluster = await joinCluster(options);
  },
  /** @param {string} key */
  count: async (key) => (await cluster.kv.txn({ then: [{ type: 'increment', key }] })).results[0].value,
  /** @param {string} key */
  get: async (key) => Number((await cluster.kv.get(key))?.value ?? 0),
  /** Returns the time at which it got the lock. @param {string} name @param {number} ttlMs */
  async lock(name, ttlMs) {
    locks.set(name, await lock(cluster.kv, name, { ttlMs }));
    return Date.now();
  },
  /** Blocks the event loop, and then says what it and the cluster think of the lock. @param {string} name @param {number} blockMs */
  async check(name, blockMs) {
    const held = /** @type {import('@raft/coordination').Held} */ (locks.get(name));
    const blockedAt = Date.now();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, blockMs);
    const isHeld = held.isHeld();
    return { blockedAt, isHeld, isValid: (await cluster.kv.txn({ if: [held.guard], then: [] })).ok };
  },
  stop: () => cluster.stop(),
};

/** @typedef {typeof methods} Methods */

serve(methods);
