/** One member of a cluster, in its own process, that records when heartbeats arrive. */
import { Ballast } from '../../bench/cluster/ballast.mjs';
import { loadCore, partOf, storages, transports } from '../../bench/cluster/parts.mjs';
import { serve } from '../../bench/lib/worker.mjs';

/**
 * @typedef {object} MemberPlan
 * @property {string} root the workspace
 * @property {string} id
 * @property {number} port
 * @property {import('@raft/core').PeerAddress[]} peers the initial members; none for one that is added later
 * @property {string} folder
 * @property {string} transport a name of `transports`
 * @property {number} snapshotBytes
 *
 * @typedef {object} Heard what a member has heard since `watch`
 * @property {number[]} gapsMs between one heartbeat and the next
 * @property {number[]} offsets of the chunks that have arrived, in order
 */

/** @type {import('@raft/core').RaftNode<Uint8Array, number, null, number> | undefined} */
let node;
/** @type {number | undefined} */
let lastHeartbeat;
/** @type {Heard} */
let heard = { gapsMs: [], offsets: [] };

const methods = {
  /** @param {MemberPlan} plan */
  async start({ root, id, port, peers, folder, transport, snapshotBytes }) {
    const { RaftNode, rawCodec } = await loadCore(root);
    node = new RaftNode({
      // A joining node always gets the snapshot, however short the log is.
      trailingLogs: 0,
      nodeId: id,
      clusterId: 'watched',
      peers,
      codec: rawCodec,
      stateMachine: new Ballast(snapshotBytes),
      storage: await partOf(storages, 'sqlite')(root, { folder, dsn: undefined, schema: id }),
      transport: listening(await partOf(transports, transport)(root, port)),
    });
    await node.start();
  },
  leads: () => started().isLeader,
  term: () => started().term,
  write: () => started().apply(Buffer.alloc(100)),
  snapshot: () => started().snapshot(),
  /** @param {import('@raft/core').PeerAddress} peer */
  addNode: ({ id, address, port }) => started().addNode(id, address, port, { timeoutMs: 30 * 60_000 }),
  watch() {
    lastHeartbeat = undefined;
    heard = { gapsMs: [], offsets: [] };
  },
  heard: () => heard,
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);

/**
 * Wraps the transport to record incoming messages.
 * @param {import('@raft/core').Transport} transport
 */
function listening(transport) {
  const start = transport.start.bind(transport);
  transport.start = (context) =>
    start({
      ...context,
      onMessage(from, message) {
        hear(message);
        context.onMessage(from, message);
      },
    });
  return transport;
}

/** @param {import('@raft/core').Message} message */
function hear(message) {
  if (message.type === 'snapshotRequest') heard.offsets.push(message.offset);
  if (message.type !== 'heartbeatRequest') return;
  const now = performance.now();
  if (lastHeartbeat !== undefined) heard.gapsMs.push(now - lastHeartbeat);
  lastHeartbeat = now;
}

function started() {
  if (node === undefined) throw new Error('the member was not started');
  return node;
}
