/** One member of a cluster, in a process of its own, that runs the code of the checkout it is given. */

import { loaderOf } from '../../compat/checkout.mjs';
import { storageOf } from '../../compat/stores.mjs';
import { serve } from '../../processes/serve.mjs';

/**
 * @typedef {import('../../processes/cluster.mjs').MemberPlan & Settings} MemberPlan
 *
 * @typedef {object} Settings
 * @property {string} checkout
 * @property {'tcp' | 'grpc'} transport
 * @property {import('../../compat/stores.mjs').StoreKind['engine']} engine
 * @property {string} [dsn]  For PostgreSQL, where each member has a schema.
 */

/** @type {Awaited<ReturnType<typeof create>>} */
let member;
let restoredSnapshots = 0;
let writes = 0;
/** The prefix of keys that expire at once, which two members read at different times. */
const expiring = 'expiring/';

/** @param {MemberPlan} plan */
async function create({ checkout, id, address, port, peers, folder, transport, engine, dsn }) {
  const load = loaderOf(checkout);
  const { RaftNode } = await load('core/index');
  const { KvClient, KvStateMachine } = await load('kv/index');
  const listen = { host: address, port };
  const node = new RaftNode({
    nodeId: id,
    clusterId: 'upgrade',
    peers,
    stateMachine: new KvStateMachine(),
    storage: await storageOf(load, { name: id, engine, encrypted: false }, dsn ?? folder),
    transport:
      transport === 'tcp'
        ? (await load('transport-tcp/index')).tcpTransport(listen)
        : (await load('transport-grpc/index')).grpcTransport(listen),
    trailingLogs: 2,
    snapshotChunkBytes: 4_096,
  });
  return { node, kv: new KvClient(node), session: node.session() };
}

const methods = {
  /** @param {MemberPlan} plan */
  async start(plan) {
    member = await create(plan);
    member.node.on('snapshot.restored', () => void restoredSnapshots++);
    await member.node.start();
  },
  isLeader: () => member.node.isLeader,
  stop: () => member.node.stop(),
  /** Writes in a client session, and returns the version of the key. @param {string} key */
  async set(key) {
    const options = { session: member.session, timeoutMs: 3_000 };
    if (writes++ % 2 === 0) return (await member.kv.set(key, key, options)).version;
    // Members of both releases must end the short lease at the same entry, or their digests differ and one stops.
    const then = /** @type {const} */ ([
      { type: 'set', key, value: key, ttlMs: 3_600_000 },
      { type: 'append', prefix: expiring, value: key, ttlMs: 200 },
    ]);
    return (await member.kv.txn({ then }, options)).index;
  },
  status() {
    const { node } = member;
    const snapshotChunks = node.transportStats()?.received.snapshotRequest?.messages ?? 0;
    return { ...node.stats(), why: node.why(), receivedSnapshot: snapshotChunks > 0 && restoredSnapshots > 0 };
  },
  /** @param {string} id */
  transfer: (id) => member.node.transferLeadership(id),
  async compact() {
    await member.node.snapshot();
    await member.node.compact();
  },
  /** This member's own copy of the state, after it has applied all that is committed. */
  async entries() {
    await member.node.catchUp();
    /** @type {import('@raft/kv').KvEntry[]} */
    const entries = [];
    for await (const { key, value, version } of member.kv.scan({}, { consistency: 'local' })) {
      if (!key.startsWith(expiring)) entries.push({ key, value, version });
    }
    return entries;
  },
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);
