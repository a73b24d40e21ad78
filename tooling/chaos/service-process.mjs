// A service that has called `joinCluster`, driven by its parent over IPC.
import { setTimeout as sleep } from 'node:timers/promises';
import { lock, queue } from '@raft/coordination';
import { joinCluster } from '@raft/node';
import { serve } from '../processes/serve.mjs';
import { eventPrefix, shipments, shop } from './shop.mjs';

/** @param {import('@raft/node').JoinOptions} options */
const joinWithShop = (options) => joinCluster({ ...options, machines: { shop } });

/** @type {Awaited<ReturnType<typeof joinWithShop>>} */
let cluster;
/** @type {Map<string, import('@raft/coordination').Held>} */
const locks = new Map();

async function waitingShipments() {
  const jobs = queue(cluster.kv, shipments);
  let page = await jobs.list('waiting', { limit: 1_000 });
  const all = [...page.jobs];
  while (page.next !== null) {
    page = await jobs.list('waiting', { limit: 1_000, after: page.next });
    all.push(...page.jobs);
  }
  return all.map(({ value }) => String(value));
}

const methods = {
  /** @param {import('@raft/node').JoinOptions} options */
  async join(options) {
    cluster = await joinWithShop(options);
  },
  /** @param {{ id: string, delayMs: number }} order */
  place: async (order) => void (await cluster.machines.shop.apply('place', order)),
  /** Waits for the pending timers first. @param {number} waitMs @returns {Promise<import('./orders.mjs').Traces>} */
  async traces(waitMs) {
    const deadline = performance.now() + waitMs;
    let { value: state } = await cluster.machines.shop.read('state');
    while (state.shipped.length < state.placed.length && performance.now() < deadline) {
      await sleep(500);
      ({ value: state } = await cluster.machines.shop.read('state'));
    }
    const events = await Array.fromAsync(cluster.kv.scan({ prefix: eventPrefix }), ({ value }) => String(value));
    return { placed: [...state.placed], shipped: [...state.shipped], events, jobs: await waitingShipments() };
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
