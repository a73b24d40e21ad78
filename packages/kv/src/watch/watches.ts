import { type GuardedMap, guardOf } from '../access/guard.js';
import type { KvPrincipal } from '../access/types.js';
import type { Keys } from '../engine/operations.js';
import type { Change } from '../store/change.js';
import type { ReadableHistory } from '../store/history.js';
import { heapShares } from '../store/limits.js';
import { Cursor, type CursorHost, type CursorOptions } from './cursor.js';
import { WatchIndex } from './watch-index.js';

/**
 * The work limit for pushing one entry's changes to live cursors. Above it, they all read from the history, in batches.
 */
const maxStepsPerEntry = 2_000_000;

export type OpenCursor = Pick<Cursor, 'isCurrent' | 'take' | 'close'>;

/** The watches on this member. They are not replicated state. */
export class Watches implements CursorHost {
  /** Whether etcd's server has been given access. It reads the history at any time, even during a restore. */
  isReadDirectly = false;
  readonly #live = new WatchIndex<Cursor>();
  /** The options of the cursors whose permissions must be checked again when users or roles change. */
  readonly #guarded = new Set<CursorOptions>();
  readonly #holding = new Set<Cursor>();
  /**
   * The total size of all cursors' buffers. A change in several buffers is counted for each, although it is in memory
   * once. That is safe, because it only makes buffers be dropped earlier.
   */
  #heldBytes = 0;
  #entry = { version: 0, steps: 0 };

  constructor(public map: GuardedMap) {}

  get history(): ReadableHistory {
    return this.map.store.history;
  }

  /**
   * Opens a cursor. `keys` must select the same keys as `options.scope`. With a `principal`, every `take` checks that
   * this user may still read them, and otherwise throws a `Refusal`.
   */
  open(options: CursorOptions, keys: Keys, principal: KvPrincipal | undefined): OpenCursor {
    const cursor = new Cursor(this, options);
    if (principal === undefined) return cursor;
    this.#guarded.add(options);
    return {
      get isCurrent() {
        return cursor.isCurrent;
      },
      take: () => {
        guardOf(this.map, principal)?.keys('read', keys);
        return cursor.take();
      },
      close: () => {
        this.#guarded.delete(options);
        cursor.close();
      },
    };
  }

  /**
   * Makes the readers that have a principal call `take`, so that one which has lost its permission learns it at once.
   */
  accessChanged(): void {
    for (const { notify } of this.#guarded) notify();
  }

  /**
   * Offers a committed change to the live cursors of its key. It runs within `apply`, so its work and memory are
   * bounded.
   */
  changed(change: Change): void {
    const steps = this.#live.forEachOf(change.key, (cursor) => cursor.offer(change));
    if (steps === 0) return;
    if (this.#entry.version !== change.version) this.#entry = { version: change.version, steps: 0 };
    this.#entry.steps += steps;
    if (this.#heldBytes > heapShares.watchBytes) this.#makeRoom();
    if (this.#entry.steps <= maxStepsPerEntry) return;
    for (const cursor of this.#live.all()) {
      cursor.fallBehind(change);
      cursor.release();
    }
  }

  /** A snapshot has replaced the state after the log index `index`: the watches continue from its history. */
  restored(map: GuardedMap, index: number): void {
    const next = { version: index + 1, number: this.map.store.changeNumber + 1 };
    this.map = map;
    for (const cursor of this.#live.all()) cursor.fallBehind(next);
    this.accessChanged();
  }

  setLive(cursor: Cursor, isLive: boolean): void {
    if (isLive) this.#live.add(cursor);
    else this.#live.delete(cursor);
  }

  held(cursor: Cursor, bytes: number): void {
    this.#heldBytes += bytes;
    if (cursor.heldBytes > 0) this.#holding.add(cursor);
    else this.#holding.delete(cursor);
  }

  /** Drops the largest buffers first, so that one stalled reader does not slow down the others. */
  #makeRoom(): void {
    for (const cursor of [...this.#holding].sort((a, b) => b.heldBytes - a.heldBytes)) {
      if (this.#heldBytes <= heapShares.watchBytes / 2) return;
      cursor.release();
    }
  }
}
