import type { Meter } from '../engine/meter.js';
import type { Sliced } from '../engine/operations.js';
import { type ByteOrder, pairsOf, type State, type Visitor } from '../engine/scan.js';
import { compareText, sorted } from '../engine/sort.js';
import { asciiLength, byteKey, storedRange } from '../store/byte-keys.js';
import { contains, type KeyRange } from '../store/key-range.js';
import type { Pair } from '../store/record.js';

/**
 * The byte order of application versions 1 to 3. It visits more keys than `IndexedByteOrder`, and is kept because the
 * number of visits decides which logged commands exceed the limits.
 */
export const sortingByteOrder: ByteOrder = {
  treeRange: storedRange,
  scan: scanBytes,
  *count(state, range, meter) {
    let total = 0;
    yield* scanBytes(state, range, meter, () => ++total > 0);
    return total;
  },
};

type Keyed = readonly [byteKey: string, pair: Pair];

/**
 * Visits the keys of a range in byte order. The tree's UTF-16 order differs from that only among keys that continue the
 * same ASCII prefix with a non-ASCII character, such as `/städte` and `/stück`. Such keys are adjacent in the tree, so
 * each group (a run) is collected and sorted before it is visited.
 */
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
