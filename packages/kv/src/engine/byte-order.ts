import { asciiLength, byteKey, storedKey, storedPrefix, storedRange } from '../store/byte-keys.js';
import { contains, type KeyRange, overlapOf, prefixEnd, rangeOf, sharedPrefix } from '../store/key-range.js';
import type { KvRecord } from '../store/record.js';
import { Tree } from '../tree/tree.js';
import type { TreeView } from '../tree/view.js';
import type { Meter } from './meter.js';
import type { Sliced } from './operations.js';
import { type ByteOrder, pairsOf, type State, type Visitor } from './scan.js';

/**
 * Reads keys in the order of their bytes, as etcd's protocol requires. The map's tree orders them by UTF-16 code units.
 *
 * A *run* is the keys that continue one ASCII prefix with a character that is not ASCII, such as `/städte` and
 * `/stück`. A run has the same place in the tree as in the order of bytes. Only the order within it differs, and
 * `Store.byBytes` has that order.
 */
export class IndexedByteOrder implements ByteOrder {
  readonly #byBytes: TreeView<KvRecord>;

  constructor(byBytes: TreeView<KvRecord>) {
    this.#byBytes = byBytes;
  }

  treeRange(range: KeyRange): KeyRange {
    const prefix = storedPrefix(sharedPrefix(range));
    return asciiLength(prefix) < 0 ? storedRange(range) : rangeOf({ prefix });
  }

  *scan(state: State, range: KeyRange, meter: Meter, visit: Visitor): Sliced<void> {
    const index = { view: this.#byBytes, earlier: yield* byBytesOf(state.earlier, meter) };
    const { start: first, end } = storedRange(range);
    for (let start: string | null = first; start !== null;) {
      let run: KeyRange | undefined;
      for (const pair of pairsOf(state, { start, end }, false)) {
        run = pair === null ? undefined : runOf(pair[0]);
        if (run !== undefined) break;
        meter.visit();
        if (pair !== null && contains(range, pair[0]) && !visit(pair)) return;
        if (meter.pauses(0, pair?.[0].length)) yield;
      }
      if (run === undefined) return;
      if (!(yield* scanRun(index, overlapOf(run, range), meter, visit))) return;
      start = run.end;
    }
  }

  *count({ view, earlier }: State, range: KeyRange, meter: Meter): Sliced<number> {
    meter.visit();
    const upToEnd = range.end === null ? view.size : this.#rank(view, range.end);
    let total = Math.max(0, upToEnd - this.#rank(view, range.start));
    for (const [key, record] of earlier?.entries() ?? []) {
      if (contains(range, byteKey(key))) total += Number(record !== null) - Number(view.get(key) !== undefined);
      if (meter.pauses(1)) yield;
    }
    return total;
  }

  /**
   * Counts the keys that come before `bound` in byte order. For an ASCII bound, the main tree has the answer. For a
   * bound such as `/stück`, the main tree counts up to the first key that continues `/st` with a non-ASCII character,
   * and the index of non-ASCII keys counts from there to the bound.
   */
  #rank(view: TreeView<KvRecord>, bound: string): number {
    const start = runOf(bound)?.start ?? bound;
    const within = this.#byBytes.rank((key) => key < bound) - this.#byBytes.rank((key) => key < start);
    return view.rank((key) => key < start) + within;
  }
}

/**
 * Returns the range of all keys that have the same leading ASCII characters as `key`, followed by a non-ASCII
 * character. Undefined if `key` is all ASCII. The bounds are valid both for stored keys and for byte strings.
 */
function runOf(key: string): KeyRange | undefined {
  const length = asciiLength(key);
  return length < 0 ? undefined : { start: `${key.slice(0, length)}\x80`, end: prefixEnd(key.slice(0, length)) };
}

/** Visits a range of the index of non-ASCII keys. Returns false if the visitor has ended the scan. */
function* scanRun(index: Omit<State, 'byteOrder'>, range: KeyRange, meter: Meter, visit: Visitor): Sliced<boolean> {
  for (const pair of pairsOf(index, range, false)) {
    meter.visit();
    if (pair !== null && !visit([storedKey(pair[0]), pair[1]])) return false;
    if (meter.pauses(1, pair?.[0].length)) yield;
  }
  return true;
}

function* byBytesOf(earlier: State['earlier'], meter: Meter): Sliced<State['earlier']> {
  if (earlier === undefined) return undefined;
  const tree = new Tree<KvRecord | null>();
  for (const [key, record] of earlier.entries()) {
    if (asciiLength(key) >= 0) tree.set(byteKey(key), record);
    if (meter.pauses(0.5)) yield;
  }
  return tree.peek();
}
