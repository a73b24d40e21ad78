/** Finds the locks and cron schedules of all namespaces, without a scan of the keys between them. */

import type { Guard } from '../access/guard.js';
import { keyAfter } from '../store/key-range.js';
import type { KvRecord } from '../store/record.js';
import { sizeOfText } from '../store/value.js';
import { flatCopy } from '../tree/flat-key.js';
import type { TreeView } from '../tree/view.js';
import { kindPrefix, type RecipeKind } from './layout.js';

export const listedKinds: readonly RecipeKind[] = ['lock', 'read-write-lock', 'semaphore', 'election', 'cron'];

/**
 * The heap overhead of one directory. It counts towards the quota, so it must be equal in every release that has
 * application version 4.
 */
const entryBytes = 80;

const listedPrefixes = listedKinds.map(kindPrefix);

/**
 * Tracks which directories have keys. A directory is the prefix of one kind of recipe in one namespace, such as
 * `team-a/_coordination/lock/`.
 */
export class RecipeDirectories {
  readonly #keyCounts = new Map<string, number>();

  /**
   * Records that a key was created (1) or deleted (-1). `at` is the length of the key's namespace. Returns by how many
   * bytes this index has grown.
   */
  count(key: string, at: number, change: 1 | -1): number {
    const kind = listedPrefixes.find((prefix) => key.startsWith(prefix, at));
    if (kind === undefined) return 0;
    const directory = flatCopy(key.slice(0, at + kind.length));
    const count = (this.#keyCounts.get(directory) ?? 0) + change;
    if (count === 0) this.#keyCounts.delete(directory);
    else this.#keyCounts.set(directory, count);
    // Only directories inside a namespace count towards the quota. There are few others: one per kind of recipe.
    const isFirstOrLast = at > 0 && count === (change === 1 ? 1 : 0);
    return isFirstOrLast ? change * (entryBytes + sizeOfText(directory)) : 0;
  }

  /** The recipe keys that the caller may read, in order. `name` filters by a prefix of the escaped recipe name. */
  *entries(
    view: TreeView<KvRecord>,
    query: { readonly kind: RecipeKind } & Partial<Record<'namespace' | 'name' | 'after', string | undefined>>,
    guard: Guard | undefined,
  ): Generator<readonly [key: string, pair: readonly [string, KvRecord]]> {
    const { kind, namespace = '', name = '', after = '' } = query;
    const suffix = kindPrefix(kind);
    const granted = guard?.readablePrefixes() ?? [''];
    const directories = [...this.#keyCounts.keys()].filter((one) => one.startsWith(namespace) && one.endsWith(suffix));
    for (const directory of directories.sort()) {
      const prefix = directory + name;
      const readsAll = guard?.mayRead(prefix) ?? true;
      if (!readsAll && !granted.some((one) => one.startsWith(prefix))) continue;
      for (const [key, record] of view.entries(after < prefix ? prefix : keyAfter(after))) {
        if (!key.startsWith(prefix)) break;
        if (readsAll || guard?.mayRead(key)) yield [key, [key, record]];
      }
    }
  }
}
