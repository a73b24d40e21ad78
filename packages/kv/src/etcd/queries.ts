import { RaftError, type WatchContext, type Watcher } from '@raft/core';
import type { Change } from '../store/history.js';
import { contains } from '../store/key-range.js';
import type { Store } from '../store/store.js';
import type { Watches } from '../watch/watches.js';
import { byteKey } from './bytes.js';
import { leaseKeys } from './commands.js';
import { orFailed } from './failure.js';
import { byteRange, pairOf } from './keys.js';
import { readOperation } from './operations.js';
import type { EtcdEvent, EtcdKeys, EtcdRead, EtcdResults } from './types.js';

/** A page of events ends with the revision at which it has scanned this many changes, or holds this many characters. */
const maxScanned = 10_000;
const maxLength = 1024 * 1024;

export function answerEtcd(store: Store, request: EtcdRead): object {
  if (!store.isUpgraded) {
    const message = "etcd's protocol needs application version 2 of the map: upgrade all members";
    throw new RaftError('RAFT_UNSUPPORTED_VERSION', message);
  }
  return orFailed(() => ({ ...resultOf(store, request), revision: store.changeNumber }));
}

function resultOf(store: Store, request: EtcdRead): object {
  switch (request.op) {
    case 'status':
      return {};
    case 'leases':
      return { leases: Array.from(store.leases.peek().entries(), ([id]) => id) };
    case 'clientUrls':
      return { urls: [...store.clientUrls] };
    case 'leaseKeys':
      return { keys: leaseKeys(store, request.lease) };
    case 'events':
      return eventsFrom(store, request.from, request);
    default:
      return readOperation(store, request);
  }
}

function eventsFrom({ history, changeNumber }: Store, from: number, keys: EtcdKeys): EtcdResults['events'] {
  const oldest = history.start.number;
  const events: EtcdEvent[] = [];
  let through = from - 1;
  if (from < oldest) return { events, through, oldest };
  const range = byteRange(keys);
  const first = history.find('number', from);
  for (let at = first, length = 0; at < history.length; at++) {
    const change = history.at(at);
    if (change.number > through && (length >= maxLength || at - first >= maxScanned))
      return { events, through, oldest };
    through = change.number;
    if (!contains(range, byteKey(change.key))) continue;
    events.push(eventOf(change));
    length += change.key.length + (change.record?.text.length ?? 0) + (change.previous?.text.length ?? 0);
  }
  return { events, through: changeNumber, oldest };
}

/** The changes of all keys. */
export function watchEtcd(watches: Watches, context: WatchContext): Watcher<EtcdEvent> {
  return watches.open({ prefix: '', isOneKey: false, has: () => true }, context, eventOf);
}

function eventOf({ key: stored, number, record, previous }: Change): EtcdEvent {
  const key = byteKey(stored);
  return {
    key,
    revision: number,
    pair: record === undefined ? null : pairOf(key, record),
    previous: previous === undefined ? null : pairOf(key, previous),
  };
}
