/** One member of a cluster in a process of its own, whose callers write all the time while the membership changes. */
import { Counter } from '../../bench/cluster/counter.mjs';
import { loadCore, partOf, storages, transports } from '../../bench/cluster/parts.mjs';
import { serve } from '../../bench/lib/worker.mjs';

/**
 * @typedef {object} MemberPlan
 * @property {string} root the workspace
 * @property {string} id
 * @property {number} port
 * @property {import('@raft/core').PeerAddress[]} peers the initial members; none for one that is added later
 * @property {string} folder
 *
 * @typedef {import('@raft/core').PeerAddress} PeerAddress
 * @typedef {import('@raft/core').RaftNode<Uint8Array, number, null, number>} Node
 */

/** @type {Node | undefined} */
let node;
let writing = false;
/** @type {Promise<void>[]} */
let callers = [];
let acknowledged = 0;
let lastAt = 0;
let longestGapMs = 0;

const methods = {
  /** @param {MemberPlan} plan */
  async start({ root, id, port, peers, folder }) {
    const { RaftNode, rawCodec } = await loadCore(root);
    node = new RaftNode({
      // Promotions wait ten seconds by default; nothing is learnt from that here.
      stabilizationTimeMs: 500,
      nodeId: id,
      clusterId: 'changing',
      peers,
      codec: rawCodec,
      stateMachine: new Counter(),
      storage: await partOf(storages, 'sqlite')(root, { folder, dsn: undefined, schema: id }),
      transport: await partOf(transports, 'tcp')(root, port),
    });
    await node.start();
  },
  leader: () => started().leader,
  /** @param {number} count */
  beginWrites(count) {
    writing = true;
    callers = Array.from({ length: count }, () => write(started()));
  },
  /** The longest time without an acknowledged write since the last call, in milliseconds. */
  gap() {
    noteGap();
    const gap = longestGapMs;
    longestGapMs = 0;
    return gap;
  },
  /** How many writes were acknowledged in all; each was done exactly once. */
  async endWrites() {
    writing = false;
    await Promise.all(callers);
    return acknowledged;
  },
  total: async () => (await started().read(null)).value,
  /** @param {PeerAddress} peer */
  add: ({ id, address, port }) => started().addNode(id, address, port),
  /** @param {string} id */
  remove: (id) => started().removeNode(id),
  /** @param {string} id */
  demote: (id) => started().demoteNode(id),
  /** @param {string} id */
  promote: (id) => started().promoteNode(id),
  /** @param {PeerAddress[]} add @param {string[]} remove */
  replace: (add, remove) => started().replaceNodes({ add, remove }),
  /** @param {string} id */
  transfer: (id) => started().transferLeadership(id),
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);

/**
 * The node retries session commands until their outcome is known, so every call here succeeds.
 * @param {Node} from
 */
async function write(from) {
  const session = from.session();
  const command = Buffer.alloc(100, 7);
  lastAt = performance.now();
  while (writing) {
    await session.apply(command);
    acknowledged++;
    noteGap();
    lastAt = performance.now();
  }
}

function noteGap() {
  longestGapMs = Math.max(longestGapMs, performance.now() - lastAt);
}

function started() {
  if (node === undefined) throw new Error('the member was not started');
  return node;
}
