import { asciiLength, storedRange } from '../store/byte-keys.js';
import { contains, type KeyRange, keyAfter } from '../store/key-range.js';
import type { KvRecord, Pair } from '../store/record.js';
import type { TreeView } from '../tree/view.js';
import type { Meter } from './meter.js';
import type { Keys, Sliced } from './operations.js';

/**
 * The map's keys at one revision. `view` has the current records. For a past revision, `earlier` overrides the keys
 * that have changed since: it has their old record, or null if they did not exist.
 */
export interface State {
  readonly view: TreeView<KvRecord>;
  readonly earlier?: TreeView<KvRecord | null> | undefined;
  readonly byteOrder: ByteOrder;
}

/** Reads ranges of byte strings, whose order is not that of the tree. */
export interface ByteOrder {
  /** A range of the tree that contains all keys of `range`, and may be wider. */
  treeRange(range: KeyRange): KeyRange;
  scan(state: State, range: KeyRange, meter: Meter, visit: Visitor): Sliced<void>;
  /**
   * Counts the keys in a range that has a non-ASCII bound. Ranges with ASCII bounds are counted directly in the tree.
   */
  count(state: State, range: KeyRange, meter: Meter): Sliced<number>;
}

/** Returns false to end the scan. */
export type Visitor = (pair: Pair) => boolean;

/** A range of the tree that contains all of `keys`. For a range of bytes it may be wider. */
export function treeRangeOf(keys: Keys): KeyRange {
  if (keys.kind === 'one') return { start: keys.key, end: keyAfter(keys.key) };
  return keys.kind === 'range' ? keys.range : storedRange(keys.range);
}

export function recordAt({ view, earlier }: State, key: string): KvRecord | undefined {
  const record = earlier?.get(key);
  return record === undefined ? view.get(key) : (record ?? undefined);
}

/** Visits the pairs in order. */
export function* scan(state: State, keys: Keys, meter: Meter, visit: Visitor, reverse = false): Sliced<void> {
  if (keys.kind === 'byteRange') return yield* state.byteOrder.scan(state, keys.range, meter, visit);
  if (keys.kind === 'one') {
    const record = recordAt(state, keys.key);
    meter.visit();
    if (record !== undefined) visit([keys.key, record]);
    return;
  }
  for (const pair of pairsOf(state, keys.range, reverse)) {
    meter.visit();
    if (pair !== null && !visit(pair)) return;
    if (meter.pauses()) yield;
  }
}

/**
 * Counts the selected keys. A range is not scanned: its size is the difference between the positions of its two bounds
 * in the tree, corrected for later changes if a past revision is read.
 */
export function* count(state: State, keys: Keys, meter: Meter): Sliced<number> {
  let total = 0;
  if (keys.kind === 'byteRange' && asciiLength(keys.range.start + (keys.range.end ?? '')) >= 0) {
    return yield* state.byteOrder.count(state, keys.range, meter);
  }
  if (keys.kind === 'one') {
    yield* scan(state, keys, meter, () => ++total > 0);
    return total;
  }
  const { view, earlier } = state;
  const { start, end } = keys.range;
  meter.visit();
  total = Math.max(0, view.rank((key) => end === null || key < end) - view.rank((key) => key < start));
  for (const [key, record] of earlier?.entries() ?? []) {
    total += Number(record !== null) - Number(view.get(key) !== undefined);
    if (meter.pauses(1)) yield;
  }
  return total;
}

/**
 * Yields the pairs of a range in order, with the records of `earlier` overriding those of `view`. For a key that did
 * not exist at that revision it yields null, so that the caller can still count the work and pause.
 */
export function* pairsOf(
  { view, earlier }: Omit<State, 'byteOrder'>,
  range: KeyRange,
  reverse: boolean,
): Generator<Pair | null> {
  const others = reverse ? earlier?.entriesBefore(range.end) : earlier?.entries(range.start);
  let other = others?.next().value as readonly [string, KvRecord | null] | undefined;
  const takeOther = (): Pair | null => {
    const [key, record] = other!;
    other = others!.next().value;
    return record === null ? null : [key, record];
  };
  for (const pair of reverse ? view.entriesBefore(range.end) : view.entries(range.start)) {
    if (!contains(range, pair[0])) break;
    while (other !== undefined && (reverse ? other[0] > pair[0] : other[0] < pair[0])) yield takeOther();
    yield other?.[0] === pair[0] ? takeOther() : pair;
  }
  while (other !== undefined && contains(range, other[0])) yield takeOther();
}
