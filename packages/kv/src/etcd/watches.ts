import { guardOf } from '../access/guard.js';
import type { KvPrincipal } from '../access/types.js';
import { Refusal } from '../engine/refusal.js';
import type { OpenCursor, Watches } from '../watch/watches.js';
import { keysOf, storedScopeOf } from './keys.js';
import { eventOf, failureOf } from './render.js';
import type { EtcdCursor, EtcdFailed, EtcdKeys, EtcdWatchSource } from './types.js';

/** The history of this member, for the server in the same process. */
export class EtcdWatches implements EtcdWatchSource {
  readonly #watches: Watches;
  readonly #principal: KvPrincipal | undefined;

  constructor(watches: Watches, principal: KvPrincipal | undefined) {
    watches.isReadDirectly = true;
    this.#watches = watches;
    this.#principal = principal;
  }

  get revision(): number {
    return this.#watches.map.store.changeNumber;
  }

  get agingRevision(): number {
    const { history, compactedNumber } = this.#watches.map.store;
    // `agingNumber` is the revision that the history will soon drop, so that idle watchers need a newer one to resume
    // from. Report 0 (none) if a client has compacted past it: a watch could not resume from there in etcd either.
    return history.agingNumber < compactedNumber ? 0 : history.agingNumber;
  }

  denial(keys: EtcdKeys): EtcdFailed | undefined {
    try {
      guardOf(this.#watches.map, this.#principal)?.keys('read', keysOf(keys));
      return undefined;
    } catch (error) {
      return failureOf(error);
    }
  }

  open(keys: EtcdKeys, from: number, needsPrevious: boolean, notify: () => void): EtcdCursor {
    const options = { scope: storedScopeOf(keys), scale: 'number', from, needsPrevious, notify } as const;
    const cursor = this.#watches.open(options, keysOf(keys), this.#principal);
    return {
      get isCurrent() {
        return cursor.isCurrent;
      },
      take() {
        try {
          return take(cursor);
        } catch (error) {
          return failureOf(error);
        }
      },
      close: () => cursor.close(),
    };
  }
}

function take(cursor: OpenCursor): Exclude<ReturnType<EtcdCursor['take']>, EtcdFailed> {
  try {
    const { changes, through } = cursor.take();
    return { events: changes.map(eventOf), through };
  } catch (error) {
    if (error instanceof Refusal && error.reason.kind === 'compacted') return { oldest: error.reason.oldest };
    throw error;
  }
}
