import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/**
 * The packages as they are built in one checkout: two checkouts can be measured side by side.
 *
 * @typedef {typeof import('@raft/core')} Core
 */

/** @param {string} root @returns {Promise<Core>} */
export const loadCore = (root) => load(root, 'core');

/** @param {string} root @returns {Promise<typeof import('@raft/kv')>} */
export const loadKv = (root) => load(root, 'kv');

/**
 * Every transport that can be measured.
 * @type {Record<string, (root: string, port: number) => Promise<import('@raft/core').Transport>>}
 */
export const transports = {
  async tcp(root, port) {
    /** @type {typeof import('@raft/transport-tcp')} */
    const { tcpTransport } = await load(root, 'transport-tcp');
    return tcpTransport({ host: '127.0.0.1', port });
  },
  async grpc(root, port) {
    /** @type {typeof import('@raft/transport-grpc')} */
    const { grpcTransport } = await load(root, 'transport-grpc');
    return grpcTransport({ host: '127.0.0.1', port });
  },
};

/**
 * Where a store is.
 * @typedef {object} Place
 * @property {string} folder
 * @property {string} schema
 * @property {string | undefined} dsn of a PostgreSQL server, for the storage that needs one
 */

/**
 * Every storage that can be measured, with its drivers.
 * @type {Record<string, (root: string, place: Place) => Promise<import('@raft/core').Storage>>}
 */
export const storages = {
  sqlite: (root, place) => sqlite(root, place),
  'sqlite/better-sqlite3': (root, place) => sqlite(root, place, { driver: 'better-sqlite3' }),
  'sqlite/sqlite3': (root, place) => sqlite(root, place, { driver: 'sqlite3' }),
  'sqlite/thread': (root, place) => sqlite(root, place, { workerThread: 'always' }),
  'sqlite/no-thread': (root, place) => sqlite(root, place, { workerThread: 'never' }),
  ...(isBuiltin('node:sqlite') && { 'sqlite/node': (root, place) => sqlite(root, place, { driver: 'node:sqlite' }) }),
  level: (root, place) => level(root, place, 'leveldb'),
  rocksdb: (root, place) => level(root, place, 'rocksdb'),
  async lmdb(root, { folder }) {
    /** @type {typeof import('@raft/storage-lmdb')} */
    const { lmdbStorage } = await load(root, 'storage-lmdb');
    return lmdbStorage({ path: join(folder, 'raft.mdb') });
  },
  async postgres(root, { dsn = '', schema }) {
    /** @type {typeof import('@raft/storage-postgres')} */
    const { postgresStorage } = await load(root, 'storage-postgres');
    return postgresStorage({ dsn, schema });
  },
};

/**
 * @param {string} root
 * @param {Place} place
 * @param {Partial<import('@raft/storage-sqlite').SqliteStorageOptions>} [options]
 */
async function sqlite(root, { folder }, options) {
  /** @type {typeof import('@raft/storage-sqlite')} */
  const { sqliteStorage } = await load(root, 'storage-sqlite');
  return sqliteStorage({ path: join(folder, 'raft.db'), ...options });
}

/**
 * @param {string} root
 * @param {Place} place
 * @param {'leveldb' | 'rocksdb'} engine
 */
async function level(root, { folder }, engine) {
  /** @type {typeof import('@raft/storage-level')} */
  const { levelStorage } = await load(root, 'storage-level');
  return levelStorage({ path: join(folder, engine), engine });
}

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

/**
 * @param {string} root
 * @param {string} name
 */
function load(root, name) {
  return import(pathToFileURL(join(root, 'packages', name, 'dist', 'index.js')).href);
}
