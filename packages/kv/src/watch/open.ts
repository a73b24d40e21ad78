import type { WatchContext, Watcher } from '@raft/core';
import type { WireEvent } from '../protocol.js';
import type { Change } from '../store/history.js';
import { contains, type KeySelector, rangeOf, sharedPrefix } from '../store/key-range.js';
import { decodeText } from '../values.js';
import type { Watches } from './watches.js';

export function watchKeys(watches: Watches, selector: KeySelector, context: WatchContext): Watcher<WireEvent> {
  const range = rangeOf(selector);
  const scope = {
    prefix: selector.key ?? sharedPrefix(range),
    isOneKey: selector.key !== undefined,
    has: (key: string) => contains(range, key),
  };
  return watches.open(scope, context, eventOf);
}

function eventOf({ key, record, version }: Change): WireEvent {
  if (record === undefined) return { type: 'delete', key, version };
  const { value, encoding } = decodeText(record.text);
  return encoding === undefined ? { type: 'put', key, value, version } : { type: 'put', key, value, encoding, version };
}
