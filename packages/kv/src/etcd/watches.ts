import type { WatchContext, Watcher } from '@raft/core';
import { guardOf } from '../access/guard.js';
import type { KvPrincipal } from '../access/types.js';
import { Refusal } from '../engine/refusal.js';
import { asWatcher } from '../native/queries.js';
import { portableOf } from '../store/value.js';
import type { OpenCursor, Watches } from '../watch/watches.js';
import { keysOf, storedScopeOf } from './keys.js';
import { asStored, eventOf, failureOf, type ValueForm } from './render.js';
import type { EtcdCursor, EtcdEvent, EtcdFailed, EtcdKeys, EtcdResults, EtcdWatchSource } from './types.js';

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
    // As in etcd, an open watch outlasts a change of its user's password. `denial` checks the login of a new one.
    const principal = this.#principal?.login === undefined ? this.#principal : { user: this.#principal.user };
    const cursor = this.#watches.open(options, keysOf(keys), principal);
    return {
      get isCurrent() {
        return cursor.isCurrent;
      },
      take() {
        try {
          return take(cursor, asStored);
        } catch (error) {
          return failureOf(error);
        }
      },
      close: () => cursor.close(),
    };
  }
}

function take(cursor: OpenCursor, form: ValueForm): Exclude<ReturnType<EtcdCursor['take']>, EtcdFailed> {
  try {
    const { changes, through } = cursor.take();
    return { events: changes.map((change) => eventOf(change, form)), through };
  } catch (error) {
    if (error instanceof Refusal && error.reason.kind === 'compacted') return { oldest: error.reason.oldest };
    throw error;
  }
}

/**
 * Returns one page of events, starting at the revision `from`. This function and `watchAll` exist for the first release
 * of `@raft/etcd-api`, which does not use `EtcdWatches`.
 */
export function eventsFrom(watches: Watches, from: number, keys: EtcdKeys): EtcdResults['events'] {
  const options = { scope: storedScopeOf(keys), scale: 'number', from, needsPrevious: true, notify() {} } as const;
  const cursor = watches.open(options, keysOf(keys), undefined);
  const taken = take(cursor, portableOf);
  cursor.close();
  if ('oldest' in taken) return { events: [], through: from - 1, oldest: taken.oldest };
  return {
    events: taken.events,
    through: taken.through ?? watches.map.store.changeNumber,
    oldest: watches.history.reach.number,
  };
}

export function watchAll(
  watches: Watches,
  { from, notify }: WatchContext,
  principal: KvPrincipal | undefined,
): Watcher<EtcdEvent> {
  const scope = { prefix: '', isOneKey: false, has: () => true };
  const options = { scope, scale: 'version', from, needsPrevious: true, notify } as const;
  const cursor = watches.open(options, { kind: 'range', range: { start: '', end: null } }, principal);
  return asWatcher(cursor, (change) => eventOf(change, portableOf));
}
