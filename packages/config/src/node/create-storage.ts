import { access } from 'node:fs/promises';
import { type LoggerLike, RaftError, type Storage, silentLogger } from '@raft/core';
import { otherOwnerAdvice } from '@raft/core/storage';
import { listeningPort, withDerived } from '../derived.js';
import { type ConfigSource, type LoadOptions, readConfig } from '../load.js';
import type { ResolvedConfig } from '../schema/config.js';
import { isWildcard } from '../values/address.js';
import { encrypted, rejectChangedType, storageOf, storageOptions } from './storage.js';
import { storageKind } from './storage-kind.js';
import { advertised } from './transport.js';

/** A node's storage, not yet opened, and its configuration. */
export interface ConfiguredStorage {
  readonly storage: Storage;
  readonly config: ResolvedConfig;
  /** The file or directory of an embedded store, which may not exist yet; undefined for other stores. */
  readonly path?: string;
  /** The node's advertised address, as far as the configuration determines it. */
  readonly reachedAt: { readonly address?: string; readonly port?: number };
}

export interface CreateStorageOptions extends LoadOptions {
  readonly logger?: LoggerLike;
  /** Reject if the storage does not exist, instead of creating an empty one. Default false. */
  readonly existing?: boolean;
}

/** For tools that work on the storage of a node while the node does not run: backups, recovery, checks. */
export async function createStorage(
  source: ConfigSource | readonly ConfigSource[],
  { logger = silentLogger, existing = false, ...reading }: CreateStorageOptions = {},
): Promise<ConfiguredStorage> {
  const loaded = await readConfig(source, { ...reading, opensStoreOnly: true });
  const config = withDerived(loaded.config);
  if (existing) await requireData(config);
  const storage = await encrypted(await storageOf(config, loaded.files, logger), config, logger);
  const kind = storageKind(config.storage);
  const place = kind === 'postgres' || kind === 'memory' ? {} : { path: storageOptions(config)[kind].path };
  return { storage, config, ...place, reachedAt: reachedAt(config) };
}

async function requireData(config: ResolvedConfig): Promise<void> {
  rejectChangedType(config);
  const kind = storageKind(config.storage);
  if (kind === 'postgres') return;
  if (kind === 'memory') {
    throw new RaftError('RAFT_INVALID_CONFIG', 'storage.type is memory: it stores nothing on disk');
  }
  const { path } = storageOptions(config)[kind];
  const failure = await access(path).catch(({ code }: NodeJS.ErrnoException) => code);
  if (failure === undefined) return;
  const advice = failure === 'EACCES' ? otherOwnerAdvice(path) : undefined;
  if (advice !== undefined) throw new RaftError('RAFT_INVALID_CONFIG', `cannot read ${path}: ${advice}`);
  throw new RaftError('RAFT_INVALID_CONFIG', `there is no ${path}: correct storage.path, or start the node once`);
}

function reachedAt(config: ResolvedConfig): ConfiguredStorage['reachedAt'] {
  const { bind_addr: bound } = config;
  const port = listeningPort(config);
  const { advertiseAddress: address = isWildcard(bound) ? undefined : bound, advertisePort = port } =
    advertised(config);
  return { ...(address !== undefined && { address }), ...(advertisePort !== 0 && { port: advertisePort }) };
}
