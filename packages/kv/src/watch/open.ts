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
  return record === undefined
    ? { type: 'delete', key, version }
    : { type: 'put', key, ...decodeText(record.text), version };
}
