/** One member of a measured cluster, in a process of its own. */
import { loaderOf } from '../../compat/checkout.mjs';
import { serve } from '../../processes/serve.mjs';
import { until } from '../../processes/until.mjs';
import { callerMethods } from '../distance/callers.mjs';
import { instruments } from '../lib/instruments.mjs';
import { runLoad } from '../lib/load.mjs';
import { Counter } from './counter.mjs';
import { fillMap, mapWriter } from './map.mjs';
import { partOf, storages, transports } from './parts.mjs';
import { firstWrite, keepWriting, longestGap } from './recovery.mjs';
import { delayMessages } from './slow-network.mjs';

/**
 * @typedef {object} Stack
 * @property {string} root the checkout whose build is measured
 * @property {string} transport a name of `transports`
 * @property {string} storage a name of `storages`
 * @property {'counter' | 'kv'} machine the counter takes raw bytes, and `kv` JSON
 * @property {string} [dsn] of the server, for the storage that needs one
 * @property {number} [networkMs] added to each round trip
 * @property {number} [hiddenPort] where the member listens if a proxy has its port
 */

/** A large snapshot can take long on a slow machine. That is a result, not a failure. */
const snapshotTimeoutMs = 600_000;

/** @type {import('./counter.mjs').CounterNode} */
let node;
/** @type {import('./map.mjs').MapClient | undefined} */
let map;

function requiredMap() {
  if (map === undefined) throw new Error('the member has no map');
  return map;
}

const methods = {
  ...instruments,
  ...callerMethods({
    write: (key, value) => requiredMap().set(key, value),
    read: (key) => requiredMap().get(key),
  }),
  /** Whether this member has applied a write of the key. @param {string} key */
  has: async (key) => (await requiredMap().get(key, { consistency: 'local' })) !== null,
  /** @param {import('../../processes/cluster.mjs').MemberPlan & Stack} plan */
  async start({ root, id, port, peers, folder, transport, storage, dsn, machine, networkMs, hiddenPort }) {
    const load = loaderOf(root);
    const { RaftNode, rawCodec } = await load('core/index');
    const options = {
      nodeId: id,
      clusterId: 'bench',
      peers,
      storage: await partOf(storages, storage)(load, { folder, dsn, schema: id }),
      transport: await partOf(transports, transport)(load, hiddenPort ?? port),
    };
    if (hiddenPort) options.transport.address = () => ({ address: '127.0.0.1', port });
    if (networkMs) delayMessages(options.transport, networkMs);
    if (machine === 'kv') {
      const { KvClient, KvStateMachine } = await load('kv/index');
      const mapNode = new RaftNode({ ...options, stateMachine: new KvStateMachine() });
      map = new KvClient(mapNode);
      // Its commands go through `map`; the other methods do not depend on the state machine.
      node = /** @type {typeof node} */ (/** @type {unknown} */ (mapNode));
    } else {
      node = new RaftNode({ ...options, codec: rawCodec, stateMachine: new Counter() });
    }
    await node.start();
  },
  isLeader: () => node.isLeader,
  applied: () => node.stats().lastApplied,
  /**
   * Runs closed-loop writers. Resolves once every member has caught up, so that no work spills into the next window.
   * Resolves with null if leadership moved, which invalidates the window.
   * @param {import('../lib/load.mjs').Load & { bytes: number }} load
   */
  async load(load) {
    const { term } = node;
    const isUndisturbed = () => node.term === term && node.isLeader;
    const command = Buffer.alloc(load.bytes, 7);
    const window = await runLoad(load, map ? mapWriter(map, load.bytes) : () => node.apply(command));
    const isOver = () => !isUndisturbed() || node.clusterInfo().nodes.every(({ lag }) => lag === 0);
    await until('the followers catch up', isOver, { everyMs: 1 });
    return isUndisturbed() ? window : null;
  },
  /** @param {Parameters<typeof fillMap>[1]} range */
  fill: (range) => fillMap(requiredMap(), range),
  /** After a garbage collection, if the process has `--expose-gc`. */
  memory() {
    globalThis.gc?.();
    const { rss, heapUsed, external } = process.memoryUsage();
    return { residentBytes: rss, liveBytes: heapUsed + external };
  },
  firstWrite: () => firstWrite(() => node.apply(Buffer.alloc(256, 7))),
  /** @param {import('../lib/load.mjs').Load} load */
  keepWriting: (load) => keepWriting(load, () => node.apply(Buffer.alloc(256, 7))),
  /** @param {number} durationMs */
  longestGap: (durationMs) => longestGap(node, durationMs),
  transferLeadership: () => node.transferLeadership(),
  snapshot: () => node.snapshot({ timeoutMs: snapshotTimeoutMs }),
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);
