/** One member in this process, with its store in memory, and counters of what it does. */
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { loaderOf } from '../../compat/checkout.mjs';

/**
 * @typedef {object} Cost
 * @property {number} cpuMs of the member and its clients
 * @property {number} bytes of the results and events that the clients get, as JSON
 * @property {number} entries
 * @property {number} syncs
 *
 * @typedef {Awaited<ReturnType<typeof startMetered>>} Metered
 */

/** @param {string} root the checkout whose build is measured */
export async function startMetered(root) {
  const load = loaderOf(root);
  const [core, map, recipes] = await Promise.all([load('core/index'), load('kv/index'), load('coordination/index')]);
  const counts = { bytes: 0, syncs: 0 };
  const storage = core.memoryStorage();
  const batch = storage.batch.bind(storage);
  storage.batch = (operations, options) => {
    if (options?.sync) counts.syncs++;
    return batch(operations, options);
  };
  const node = new core.RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    stateMachine: new map.KvStateMachine(),
    storage,
    transport: core.memoryTransport({ network: new core.MemoryNetwork(), port: 1 }),
    logger: core.silentLogger,
  });
  await node.start();
  while (node.clusterInfo().applicationVersion !== new map.KvStateMachine().version) await sleep(10);

  /** @template T @param {T} result */
  function counted(result) {
    counts.bytes += JSON.stringify(result).length;
    return result;
  }
  const [apply, read, watch] = [node.apply.bind(node), node.read.bind(node), node.watch.bind(node)];
  node.apply = (...args) => apply(...args).then(counted);
  node.read = (...args) => read(...args).then(counted);
  /** @template E @param {Parameters<typeof watch>} args @returns {AsyncGenerator<import('@raft/core').WatchBatch<E>>} */
  function countedWatch(...args) {
    const batches = /** @type {AsyncGenerator<import('@raft/core').WatchBatch<E>>} */ (watch(...args));
    const next = batches.next.bind(batches);
    return Object.assign(batches, { next: () => next().then(counted) });
  }
  node.watch = countedWatch;
  const session = node.session.bind(node);
  node.session = (options) => {
    const opened = session(options);
    const own = opened.apply.bind(opened);
    return Object.assign(opened, {
      apply: (/** @type {Parameters<typeof own>} */ ...args) => own(...args).then(counted),
    });
  };

  /** @returns {Cost} */
  function total() {
    const { user, system } = process.cpuUsage();
    return { cpuMs: (user + system) / 1_000, entries: node.stats().lastLogIndex, ...counts };
  }
  /** Waits until the watchers and waiters that an operation has woken are at rest. */
  async function settled() {
    for (let before = -1; before !== counts.bytes;) {
      before = counts.bytes;
      for (let i = 0; i < 10; i++) await turn();
    }
  }
  return { kv: new map.KvClient(node), recipes, total, settled, stop: () => node.stop({ graceful: false }) };
}
