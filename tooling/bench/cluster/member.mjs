/** One member of a measured cluster, in a process of its own. */
import { serve } from '../lib/worker.mjs';
import { Ballast } from './ballast.mjs';
import { Counter } from './counter.mjs';
import { drive } from './driving.mjs';
import { fillMap, mapWriter } from './map.mjs';
import { loadCore, loadKv, partOf, storages, transports } from './parts.mjs';
import { firstWrite, longestGap } from './recovery.mjs';
import { delayMessages } from './slow-network.mjs';
import { longestPause, overdueShare, watchEventLoop, writeSteadily } from './steady-load.mjs';

/**
 * @typedef {object} MemberPlan
 * @property {string} root the checkout whose build is measured
 * @property {string} id
 * @property {number} port
 * @property {import('@raft/core').PeerAddress[]} peers the initial members; none for one that is added later
 * @property {string} folder
 * @property {string} transport a name of `transports`
 * @property {string} storage a name of `storages`
 * @property {string} [dsn] of the server, for the storage that needs one
 * @property {Partial<import('@raft/core').RaftTuning>} [tuning] what is not at its default
 * @property {number} [snapshotBytes] the size of the state; by default a number
 * @property {'counter' | 'kv'} [machine] default `counter`, with raw bytes; `kv` has JSON
 * @property {number} [networkMs] added to each round trip
 */

/** A large snapshot can take long on a slow machine. That is a result, not a failure. */
const snapshotTimeoutMs = 600_000;

/** @type {import('./driving.mjs').CounterNode | undefined} */
let node;
/** @type {import('./map.mjs').MapClient | undefined} */
let map;

const methods = {
  /** @param {MemberPlan} plan */
  async start({ root, id, port, peers, folder, transport, storage, dsn, tuning, snapshotBytes, machine, networkMs }) {
    const { RaftNode, rawCodec } = await loadCore(root);
    const options = {
      ...tuning,
      nodeId: id,
      clusterId: 'bench',
      peers,
      storage: await partOf(storages, storage)(root, { folder, dsn, schema: id }),
      transport: await partOf(transports, transport)(root, port),
    };
    if (networkMs) delayMessages(options.transport, networkMs);
    if (machine === 'kv') {
      const { KvClient, KvStateMachine } = await loadKv(root);
      const mapNode = new RaftNode({ ...options, stateMachine: new KvStateMachine() });
      map = new KvClient(mapNode);
      // Its commands go through `map`; the other methods do not depend on the state machine.
      node = /** @type {import('./driving.mjs').CounterNode} */ (/** @type {unknown} */ (mapNode));
    } else {
      const stateMachine = snapshotBytes === undefined ? new Counter() : new Ballast(snapshotBytes);
      node = new RaftNode({ ...options, codec: rawCodec, stateMachine });
    }
    await node.start();
  },
  leads: () => started().isLeader,
  applied: () => started().stats().lastApplied,
  /** @param {Parameters<typeof drive>[1]} load */
  load: (load) => drive(started(), load, map && mapWriter(map, load.bytes)),
  /** @param {Parameters<typeof writeSteadily>[1] & { bytes: number }} load */
  writeSteadily(load) {
    const command = Buffer.alloc(load.bytes, 7);
    return writeSteadily(map ? mapWriter(map, load.bytes) : () => started().apply(command), load);
  },
  watchEventLoop,
  overdueShare,
  longestPause,
  /** @param {Parameters<typeof fillMap>[1]} range */
  fill(range) {
    if (map === undefined) throw new Error('the member has no map');
    return fillMap(map, range);
  },
  /** After a garbage collection, if the process has `--expose-gc`. */
  memory() {
    globalThis.gc?.();
    const { rss, heapUsed, external } = process.memoryUsage();
    return { residentBytes: rss, liveBytes: heapUsed + external };
  },
  firstWrite: () => firstWrite(started()),
  /** @param {number} durationMs */
  longestGap: (durationMs) => longestGap(started(), durationMs),
  transferLeadership: () => started().transferLeadership(),
  snapshot: () => started().snapshot({ timeoutMs: snapshotTimeoutMs }),
  /** @param {import('@raft/core').PeerAddress} peer */
  addNode: ({ id, address, port }) => started().addNode(id, address, port, { timeoutMs: snapshotTimeoutMs }),
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);

function started() {
  if (node === undefined) throw new Error('the member was not started');
  return node;
}
