import { contains, type KeyRange, prefixEnd, sharedPrefix } from '../../store/key-range.js';
import { writesIn } from './own-writes.js';
import type { Run } from './run.js';

/** The lines in which a run of `transact` may have to wait. Each is named after a key or a range. */
export interface Lines {
  /** The keys that it has read, and the common prefix of each range that it has read. */
  readonly read: string[];
  /** The keys and ranges that it both reads and writes. Two runs that share one conflict. */
  readonly updated: string[];
  /** `updated`, and the keys that it has read within those ranges. */
  readonly guarded: string[];
  /** The prefixes of which an updated range is only a part. */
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

/** A part of a prefix is named by its bounds, so that it does not wait for its neighbours. */
function nameOf({ start, end }: KeyRange): string {
  return end === prefixEnd(start) ? start : `${start}\0${end}`;
}
