import { RaftError, type Storage, silentLogger } from '@raft/core';
import { type Content, contentOf } from '@raft/core/internal';
import { storeTypesIn } from '@raft/core/storage';
import type { ResolvedConfig } from '../../schema/config.js';
import { withValues } from '../changes.js';
import type { Companion } from '../companion.js';
import { storageOf } from '../storage.js';
import { storageKind } from '../storage-kind.js';
import { type Audience, warn } from './unused-settings.js';

const guide = 'docs/guides/own-parts.md#operations';

/**
 * `raft restore` and `raft recover` write to `storage.path`, which a node with a given store does not read. Such a node must not
 * start empty beside a restore, and warns of other data there.
 */
export function otherStoreCheck(given: Storage, config: ResolvedConfig, audience: Audience): Companion {
  const { path } = config.storage;
  async function start(): Promise<void> {
    if (storeTypesIn(path).length === 0) return;
    // The node reports a store that cannot be opened.
    const own = await contentOf(given).catch(() => undefined);
    if (own === undefined) return;
    const other = await contentIn(config).catch(() => undefined);
    // The given store may be the one in the directory.
    if (other === own || other === 'nothing') return;
    if (other === 'unstarted') {
      const found = `${path} holds a restored or recovered store, which is not the storage that is given in code`;
      const next = `Restore into that storage with your own program, and move the other store's files aside: see ${guide}`;
      if (own !== 'nothing') return warn(audience, 'storage.path', `${found}, and is not used. ${next}`, true);
      const message = `${found}. The node would start empty, so nothing was changed. ${next}`;
      throw new RaftError('RAFT_INVALID_CONFIG', message);
    }
    if (own !== 'nothing') return;
    const found = `the storage that is given in code is empty, but ${path} holds the files of a store`;
    warn(audience, 'storage.path', `${found}. The node does not read another store's data: to keep them, see ${guide}`);
  }
  return { start };
}

/** Opens only a type that the command restores into. Files of another can be the application's own, made with the same library. */
async function contentIn(config: ResolvedConfig): Promise<Content | undefined> {
  const found: readonly string[] = storeTypesIn(config.storage.path);
  const type = [storageKind(config.storage), 'sqlite'].find((one) => found.includes(one));
  if (type === undefined) return undefined;
  const storage = await storageOf(withValues(config, new Map([['storage.type', type]])), silentLogger);
  return contentOf(storage);
}
