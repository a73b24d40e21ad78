import { contains, type KeyRange, prefixEnd, sharedPrefix } from '../../store/key-range.js';
import { writesIn } from './own-writes.js';
import type { Run } from './run.js';

/** The waiting lines (see `Turns`) that a run of `transact` may have to join. Each is named after a key or a range. */
export interface Lines {
  /** The keys that the run has read, and the common prefix of each range that it has read. */
  readonly read: string[];
  /** The keys and ranges that the run both reads and writes. Two runs conflict if they have one of these in common. */
  readonly updated: string[];
  /** `updated`, plus the keys that the run has read within the updated ranges. */
  readonly guarded: string[];
  /** The enclosing prefix of each updated range that does not cover its whole prefix. */
  readonly around: string[];
}

export function linesOf({ steps, snapshot }: Run, namespace: string): Lines {
  const complete = (keys: string[]): string[] => [...new Set(keys)].map((key) => namespace + key);
  const keys = [...snapshot.versions.keys()];
  const ranges = snapshot.ranges.filter(({ covered }) => writesIn(steps, covered).length > 0).map(({ asked }) => asked);
  const updated = [
    ...ranges.map(nameOf),
    ...steps.flatMap((step) => ('key' in step && snapshot.versions.has(step.key) ? [step.key] : [])),
  ];
  return {
    read: complete([...snapshot.ranges.map(({ asked }) => sharedPrefix(asked)), ...keys]),
    updated: complete(updated),
    guarded: complete([...updated, ...keys.filter((key) => ranges.some((range) => contains(range, key)))]),
    around: complete(ranges.map(sharedPrefix).filter((prefix) => !updated.includes(prefix))),
  };
}

/**
 * Names the waiting line of a range. A range that covers less than a whole prefix is named by its bounds, so that
 * transactions on different ranges under one prefix do not wait for each other.
 */
function nameOf({ start, end }: KeyRange): string {
  return end === prefixEnd(start) ? start : `${start}\0${end}`;
}
