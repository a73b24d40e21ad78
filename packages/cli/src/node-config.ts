import {
  type Config,
  type ConfigSource,
  type ConfiguredStorage,
  type CreateStorageOptions,
  createStorage,
  loadConfig,
} from '@raft/config';
import type { Io } from './io.js';
import { storageTypeFor } from './launcher/storage-type.js';

/** The sources of a node's configuration. Where the file names no `storage.type`, existing LevelDB data stay in use. */
export async function sourcesOf(
  file: string,
  env: Io['env'] = {},
  flags?: Partial<Config>,
): Promise<readonly ConfigSource[]> {
  const given = flags === undefined ? [file] : [file, flags];
  // The file and the environment override the first source, and the file supplies the `node_id`.
  const withLevel = [{ storage: { type: 'level' } } as ConfigSource, ...given];
  // The caller reports what is wrong with the file.
  const storage = (await loadConfig(withLevel, { env }).catch(() => null))?.config.storage;
  const mayChoose = storage?.type === 'level' && storage.sqlite.driver === undefined;
  return mayChoose && storageTypeFor(storage.path) === 'level' ? withLevel : given;
}

/** The storage that `raft start` uses with this file. */
export async function storageOf(file: string, options: CreateStorageOptions): Promise<ConfiguredStorage> {
  return createStorage(await sourcesOf(file, options.env), options);
}
