import { asciiLength, byteKey, storedRange } from '../store/byte-keys.js';
import { contains, type KeyRange, keyAfter } from '../store/key-range.js';
import type { KvRecord, Pair } from '../store/record.js';
import type { TreeView } from '../tree/view.js';
import type { Meter } from './meter.js';
import type { Keys, Sliced } from './operations.js';
import { compareText, sorted } from './sort.js';

/** The keys at some revision: the tree, and the earlier records of those that have changed since, or null for an absent one. */
export interface State {
  readonly view: TreeView<KvRecord>;
  readonly earlier?: TreeView<KvRecord | null> | undefined;
}

/** Returns false to end the scan. */
type Visitor = (pair: Pair) => boolean;

/** A range of the tree that has all the keys, and for a range of bytes perhaps more. */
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
  if (keys.kind === 'byteRange') return yield* scanBytes(state, keys.range, meter, visit);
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

/** Subtracts the ranks of the two bounds where it can, instead of visiting the keys. */
export function* count(state: State, keys: Keys, meter: Meter): Sliced<number> {
  let total = 0;
  if (
    keys.kind === 'one' ||
    (keys.kind === 'byteRange' && asciiLength(keys.range.start + (keys.range.end ?? '')) >= 0)
  ) {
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

/** Merges the two trees. It gives null for a key that was absent, so that the caller can count the visit and pause. */
function* pairsOf({ view, earlier }: State, range: KeyRange, reverse: boolean): Generator<Pair | null> {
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
  while (other !== undefined) yield takeOther();
}

type Keyed = readonly [byteKey: string, pair: Pair];

/** Only the keys that share an ASCII prefix, followed by another character, are out of order in the tree. They are adjacent. */
function* scanBytes(state: State, range: KeyRange, meter: Meter, visit: Visitor): Sliced<void> {
  const run: Keyed[] = [];
  let runPrefix: string | null = null;
  for (const pair of pairsOf(state, storedRange(range), false)) {
    meter.visit();
    if (meter.pauses(0, pair?.[0].length)) yield;
    if (pair === null) continue;
    const length = asciiLength(pair[0]);
    const prefix = length < 0 ? null : pair[0].slice(0, length);
    if (prefix !== runPrefix && run.length > 0 && !(yield* visitRun(run.splice(0), meter, visit))) return;
    runPrefix = prefix;
    if (prefix === null) {
      if (contains(range, pair[0]) && !visit(pair)) return;
      continue;
    }
    meter.touch(pair[0].length);
    const key = byteKey(pair[0]);
    if (contains(range, key)) run.push([key, pair]);
  }
  yield* visitRun(run, meter, visit);
}

function* visitRun(run: Keyed[], meter: Meter, visit: Visitor): Sliced<boolean> {
  for (const [, pair] of yield* sorted(run, (a, b) => compareText(a[0], b[0]), meter)) {
    if (!visit(pair)) return false;
    if (meter.pauses(1)) yield;
  }
  return true;
}
