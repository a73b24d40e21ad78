import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { RaftError, type Storage, silentLogger } from '@raft/core';
import { type Content, contentOf, restoreMarker, storeTypesIn } from '@raft/core/storage';
import type { ResolvedConfig } from '../../schema/config.js';
import { isSet, withValues } from '../changes.js';
import type { Companion } from '../companion.js';
import { storageOf } from '../storage.js';
import { storageKind } from '../storage-kind.js';
import { type Audience, warn } from './unused-settings.js';

const guide = 'docs/guides/own-parts.md#operations';

/**
 * `raft restore` and `raft recover` write to `storage.path`, which a node with a given store does not read. Such a node must not
 * start empty beside a restore, and warns of other data there.
 *
 * The check is part of the first `open`. It must not open and close the given store by itself: `close` may end a pool for good.
 */
export function withOtherStoreCheck(given: Storage, config: ResolvedConfig, audience: Audience): Storage {
  if (storeTypesIn(config.storage.path).length === 0) return given;
  let isChecked = false;
  async function open(): Promise<void> {
    const other = await restoredContent(config).catch(() => undefined);
    await given.open();
    // The node reports a store that cannot be read.
    const own = await contentOf(given).catch(() => undefined);
    try {
      if (own !== undefined) compare(own, other, config.storage.path, audience);
      isChecked = true;
    } catch (error) {
      await given.close();
      throw error;
    }
  }
  // A proxy of a frozen store could not replace its methods.
  return new Proxy(Object.create(given), {
    get(_, name) {
      const member = name === 'open' && !isChecked ? open : Reflect.get(given, name);
      return typeof member === 'function' ? member.bind(given) : member;
    },
  });
}

/** For a node that runs on the configured store. Once it has started, no restore waits there. */
export function clearingRestoreMarker({ storage }: ResolvedConfig): Companion[] {
  if (storage.type === 'memory' || storage.type === 'postgres') return [];
  const marker = join(storage.path, restoreMarker);
  // A marker that stays only causes a needless check.
  return existsSync(marker) ? [{ started: () => rm(marker).catch(() => {}) }] : [];
}

function compare(own: Content, other: Content | undefined, path: string, audience: Audience): void {
  // The given store may be the one in the directory.
  if (other === own) return;
  if (other === 'unstarted') {
    const found = `${path} holds a restored or recovered store, which is not the storage that is given in code`;
    const next = `Restore into that storage with your own program, and move the other store's files aside: see ${guide}`;
    if (own !== 'nothing') {
      warn(audience, 'storage.path', `${found}, and is not used. ${next}`, true);
      return;
    }
    const message = `${found}. The node would start empty, so nothing was changed. ${next}`;
    throw new RaftError('RAFT_INVALID_CONFIG', message);
  }
  if (own !== 'nothing') return;
  const found = `the storage that is given in code is empty, but ${path} holds the files of a store`;
  warn(audience, 'storage.path', `${found}. The node does not read another store's data: to keep them, see ${guide}`);
}

/** Reading takes the store's lock, which another node may need to start. So it happens only after a restore. */
async function restoredContent(config: ResolvedConfig): Promise<Content | undefined> {
  const marker = join(config.storage.path, restoreMarker);
  // Unrelated nodes share the default path.
  if (!isSet(config, 'storage.path') || !existsSync(marker)) return undefined;
  const content = await contentIn(config);
  if (content === 'member') await rm(marker);
  return content;
}

/** Opens only a type that the command restores into. Files of another can be the application's own, made with the same library. */
async function contentIn(config: ResolvedConfig): Promise<Content | undefined> {
  const found: readonly string[] = storeTypesIn(config.storage.path);
  const type = [storageKind(config.storage), 'sqlite'].find((one) => found.includes(one));
  if (type === undefined) return undefined;
  const storage = await storageOf(withValues(config, new Map([['storage.type', type]])), [], silentLogger);
  await storage.open();
  return contentOf(storage).finally(() => storage.close());
}
