import type { WatchContext, Watcher } from '@raft/core';
import { Refusal } from '../engine/refusal.js';
import { asWatcher } from '../native/queries.js';
import { portableOf } from '../store/value.js';
import type { Cursor } from '../watch/cursor.js';
import type { Watches } from '../watch/watches.js';
import { storedScopeOf } from './keys.js';
import { asStored, eventOf, type ValueForm } from './render.js';
import type { EtcdCursor, EtcdEvent, EtcdKeys, EtcdResults, EtcdWatchSource } from './types.js';

/** The history of this member, for the server in the same process. */
export class EtcdWatches implements EtcdWatchSource {
  readonly #watches: Watches;

  constructor(watches: Watches) {
    this.#watches = watches;
  }

  get revision(): number {
    return this.#watches.store.changeNumber;
  }

  open(keys: EtcdKeys, from: number, needsPrevious: boolean, notify: () => void): EtcdCursor {
    const cursor = this.#watches.open({ scope: storedScopeOf(keys), scale: 'number', from, needsPrevious, notify });
    return {
      get isCurrent() {
        return cursor.isCurrent;
      },
      take: () => take(cursor, asStored),
      close: () => cursor.close(),
    };
  }
}

function take(cursor: Cursor, form: ValueForm): ReturnType<EtcdCursor['take']> {
  try {
    const { changes, through } = cursor.take();
    return { events: changes.map((change) => eventOf(change, form)), through };
  } catch (error) {
    if (error instanceof Refusal && error.reason.kind === 'compacted') return { oldest: error.reason.oldest };
    throw error;
  }
}

/** One page of events. It serves the first release of `@raft/etcd-api`, as `watchAll` does. */
export function eventsFrom(watches: Watches, from: number, keys: EtcdKeys): EtcdResults['events'] {
  const cursor = watches.open({ scope: storedScopeOf(keys), scale: 'number', from, needsPrevious: true, notify() {} });
  const taken = take(cursor, portableOf);
  cursor.close();
  if ('oldest' in taken) return { events: [], through: from - 1, oldest: taken.oldest };
  return {
    events: taken.events,
    through: taken.through ?? watches.store.changeNumber,
    oldest: watches.history.reach.number,
  };
}

export function watchAll(watches: Watches, { from, notify }: WatchContext): Watcher<EtcdEvent> {
  const scope = { prefix: '', isOneKey: false, has: () => true };
  const cursor = watches.open({ scope, scale: 'version', from, needsPrevious: true, notify });
  return asWatcher(cursor, (change) => eventOf(change, portableOf));
}
