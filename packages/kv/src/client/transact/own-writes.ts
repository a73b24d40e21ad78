/** Read-your-writes for `transact`: applies the function's buffered writes to what it reads from the snapshot. */
import { maxRangeLimit } from '../../checks/fields.js';
import { defaultLimit, pageKeysOf } from '../../native/compile.js';
import { contains, type KeyRange, overlapOf, rangeOf } from '../../store/key-range.js';
import type { KvOperation } from '../../txn-types.js';
import type { KvEntry, KvKeys, KvPage } from '../../types.js';
import { notProposed } from '../node.js';
import { pagesOf } from '../pages.js';
import { storedCopy } from '../plain-value.js';
import type { PageQuery, Snapshot } from './snapshot.js';

type Steps = readonly KvOperation<unknown>[];
type Entry = KvEntry<unknown> | null;

/** The range of keys that a step may write. It is empty for a push, which writes only a queue's internal keys. */
function writtenBy(step: KvOperation<unknown>): KeyRange {
  return step.type === 'push' || step.type === 'timeToLive' ? { start: '', end: '' } : rangeOf(step);
}

export function writesIn(steps: Steps, keys: KeyRange): Steps {
  return steps.filter((step) => {
    const { start, end } = overlapOf(keys, writtenBy(step));
    return end === null || start < end;
  });
}

export async function getWith(snapshot: Snapshot, steps: Steps, key: string): Promise<Entry> {
  const own = steps.filter((step) => step.type !== 'append' && contains(writtenBy(step), key));
  // A key that the function has replaced is not read, so that it causes no conflict.
  const stored = own.every(({ type }) => type === 'increment') ? await snapshot.get(key) : null;
  return entryAfter(own, key, stored, snapshot.revision + 1);
}

export async function pageWith(snapshot: Snapshot, steps: Steps, asked: PageQuery): Promise<KvPage<unknown>> {
  const own = writesIn(steps, pageKeysOf(asked));
  if (own.length === 0) return snapshot.page(asked);
  if (own.some(({ type }) => type === 'append')) {
    throw notProposed(
      'a range cannot show the key of an append step, which is made at the commit. Read the range first',
    );
  }
  const { limit = defaultLimit, reverse = false } = asked;
  const isBefore = (a: string, b: string): boolean => (reverse ? a > b : a < b);
  const stored = new Map<string, Entry>(own.flatMap((step) => ('key' in step ? [[step.key, null]] : [])));
  // The callback may have deleted keys of a stored page. So several reads may be needed to fill the result, and to find
  // out whether more keys follow.
  for (let rest = asked; ;) {
    const { entries, next } = await snapshot.page(rest);
    for (const entry of entries) stored.set(entry.key, entry);
    const found = [...stored]
      .filter(([key]) => next === null || !isBefore(next, key))
      .flatMap(([key, entry]) => entryAfter(own, key, entry, snapshot.revision + 1) ?? [])
      .sort((a, b) => (isBefore(a.key, b.key) ? -1 : 1));
    if (found.length > limit) return { entries: found.slice(0, limit), next: found[limit - 1]!.key };
    if (next === null) return { entries: found, next };
    rest = { ...asked, after: next, limit: Math.min(maxRangeLimit, limit + 1 - found.length) };
  }
}

export async function countWith(snapshot: Snapshot, steps: Steps, keys: KvKeys): Promise<number> {
  const own = writesIn(steps, rangeOf(keys));
  let count = 0;
  if (!own.every((step) => 'key' in step)) {
    for await (const page of pagesOf(keys, (rest) => pageWith(snapshot, own, rest))) count += page.entries.length;
    return count;
  }
  // The last write of each key decides whether it exists.
  for (const [key, exists] of new Map(own.map((step) => [step.key, step.type !== 'delete']))) {
    count += Number(exists) - Number((await snapshot.get(key)) !== null);
  }
  return count + (await snapshot.count(keys));
}

function entryAfter(steps: Steps, key: string, stored: Entry, version: number): Entry {
  let entry = stored;
  for (const step of steps.filter((one) => contains(writtenBy(one), key))) {
    if (step.type === 'set' || step.type === 'increment') {
      const lease = step.type === 'increment' && entry !== null ? entry.lease : step.lease;
      const value = step.type === 'set' ? storedCopy(step.value) : incremented(entry, step.by ?? 1);
      entry = { key, value, version, ...(lease !== undefined && { lease }) };
    } else entry = null;
  }
  return entry;
}

function incremented(entry: Entry, by: number): number {
  if (entry === null || Number.isSafeInteger(entry.value)) return Number(entry?.value ?? 0) + by;
  throw notProposed(`the value of '${entry.key}' is not an integer, and cannot be incremented`);
}
