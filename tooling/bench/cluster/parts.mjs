import { join } from 'node:path';
import { secret } from '../lib/secret.mjs';

/**
 * Each part comes from the build of one checkout, so that two checkouts can be measured side by side.
 * @typedef {import('../../compat/checkout.mjs').Loader} Loader
 *
 * @typedef {object} Place where a store is
 * @property {string} folder
 * @property {string} schema
 * @property {string | undefined} dsn of a PostgreSQL server, for the storage that needs one
 *
 * @typedef {(load: Loader, place: Place) => Promise<import('@raft/core').Storage>} MakeStorage
 */

const common = { host: '127.0.0.1', clusterSecret: secret };

/** @type {Record<string, (load: Loader, port: number) => Promise<import('@raft/core').Transport>>} */
export const transports = {
  tcp: async (load, port) => (await load('transport-tcp/index')).tcpTransport({ ...common, port }),
  grpc: async (load, port) => (await load('transport-grpc/index')).grpcTransport({ ...common, port }),
};

/** @type {(options?: Partial<import('@raft/storage-sqlite').SqliteStorageOptions>) => MakeStorage} */
const sqlite = (options) => async (load, place) =>
  (await load('storage-sqlite/index')).sqliteStorage({ path: join(place.folder, 'raft.db'), ...options });

/** @type {(engine: 'leveldb' | 'rocksdb') => MakeStorage} */
const level = (engine) => async (load, place) =>
  (await load('storage-level/index')).levelStorage({ path: join(place.folder, engine), engine });

/** @type {Record<string, MakeStorage>} */
export const storages = {
  sqlite: sqlite(),
  'sqlite/better-sqlite3': sqlite({ driver: 'better-sqlite3' }),
  'sqlite/sqlite3': sqlite({ driver: 'sqlite3' }),
  'sqlite/node': sqlite({ driver: 'node:sqlite' }),
  'sqlite/thread': sqlite({ workerThread: 'always' }),
  'sqlite/no-thread': sqlite({ workerThread: 'never' }),
  level: level('leveldb'),
  rocksdb: level('rocksdb'),
  lmdb: async (load, { folder }) => (await load('storage-lmdb/index')).lmdbStorage({ path: join(folder, 'raft.mdb') }),
  postgres: async (load, { dsn = '', schema }) =>
    (await load('storage-postgres/index')).postgresStorage({ dsn, schema }),
};

/**
 * @template T
 * @param {Record<string, T>} parts
 * @param {string} name
 */
export function partOf(parts, name) {
  const part = parts[name];
  if (part === undefined) throw new Error(`unknown name "${name}"; choose from: ${Object.keys(parts).join(', ')}`);
  return part;
}
