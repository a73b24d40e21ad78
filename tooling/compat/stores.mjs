import { join } from 'node:path';

/** @typedef {import('./checkout.mjs').Loader} Loader */
/** @typedef {import('@raft/core').Storage} Storage */
/** @typedef {import('@raft/kv').KvCommand} KvCommand */
/** @typedef {import('@raft/kv').KvQuery} KvQuery */
/** @typedef {import('@raft/core').RaftNodeOptions<KvCommand, import('@raft/kv').KvResult, KvQuery, import('@raft/kv').KvAnswer>} KvNodeOptions */

/**
 * One golden store.
 * @typedef {object} StoreKind
 * @property {string} name  Of its folder, and of its schema.
 * @property {'sqlite' | 'leveldb' | 'rocksdb' | 'lmdb' | 'postgres'} engine
 * @property {boolean} encrypted
 * @property {boolean} killed  Left by SIGKILL: the write-ahead log is not checkpointed.
 */

const engines = /** @type {const} */ (['sqlite', 'leveldb', 'rocksdb', 'lmdb', 'postgres']);

/** @type {StoreKind[]} */
export const storeKinds = engines.flatMap((engine) =>
  [false, true].flatMap((encrypted) =>
    (engine === 'postgres' ? [false] : [false, true]).map((killed) => {
      const name = [engine, encrypted ? 'encrypted' : 'plain', killed ? 'killed' : 'stopped'].join('_');
      return { name, engine, encrypted, killed };
    }),
  ),
);

/** The key of the encrypted golden stores. It protects nothing. */
const key = '01'.repeat(32);

/**
 * @param {Loader} load
 * @param {Omit<StoreKind, 'killed'>} kind
 * @param {string} place the store's folder; for PostgreSQL, the DSN
 * @returns {Promise<Storage>}
 */
export async function storageOf(load, { name, engine, encrypted }, place) {
  if (encrypted) {
    const { encryptedStorage } = await load('security/index');
    return encryptedStorage(await storageOf(load, { name, engine, encrypted: false }, place), { key });
  }
  if (engine === 'sqlite') return (await load('storage-sqlite/index')).sqliteStorage({ path: join(place, 'raft.db') });
  if (engine === 'lmdb') return (await load('storage-lmdb/index')).lmdbStorage({ path: join(place, 'raft.mdb') });
  if (engine === 'postgres')
    return (await load('storage-postgres/index')).postgresStorage({ dsn: place, schema: name });
  return (await load('storage-level/index')).levelStorage({ path: join(place, 'raft'), engine });
}

/**
 * A node of the golden cluster. `n1` is its only voter, so that its store starts alone; the others join as learners.
 * @param {Loader} load
 * @param {Storage} storage
 * @param {{ number?: number, network?: import('@raft/core').MemoryNetwork } & Partial<KvNodeOptions>} [options]
 */
export async function goldenNode(load, storage, { number = 1, network, ...options } = {}) {
  const { MemoryNetwork, memoryTransport, RaftNode } = await load('core/index');
  const { KvStateMachine } = await load('kv/index');
  return new RaftNode({
    nodeId: `n${number}`,
    clusterId: 'golden',
    peers: number === 1 ? [{ id: 'n1', address: 'memory', port: 1 }] : [],
    stateMachine: new KvStateMachine(),
    storage,
    transport: memoryTransport({ network: network ?? new MemoryNetwork(), port: number }),
    trailingLogs: 2,
    // A restarted node waits this long before it campaigns.
    heartbeatIntervalMs: 10,
    electionTimeoutMinMs: 50,
    electionTimeoutMaxMs: 100,
    // These default to the election timeout, and a busy machine must not make the leader step down.
    diskStallTimeoutMs: 60_000,
    loopStallTimeoutMs: 60_000,
    ...options,
  });
}

/**
 * One of the three voters of the golden cluster in `folder`.
 * @param {Loader} load
 * @param {string} folder
 * @param {number} number
 * @param {import('@raft/core').MemoryNetwork} network
 */
export async function goldenVoter(load, folder, number, network) {
  const name = `n${number}`;
  const storage = await storageOf(load, { name, engine: 'leveldb', encrypted: false }, join(folder, name));
  const peers = [1, 2, 3].map((port) => ({ id: `n${port}`, address: 'memory', port }));
  return goldenNode(load, storage, { number, network, peers, electionTimeoutMinMs: 300, electionTimeoutMaxMs: 600 });
}
