import { duration, unknown } from '../format.js';
import { type Entry, useReads } from './map.js';

/** Gives the time that is left for each of these entries, as text. The lease of a lock, for one, may be renewed before then. */
export function useTimeLeft(entries: readonly Entry[]): (entry: Entry) => string {
  const keys = entries.flatMap(({ key, lease }) => (lease === undefined ? [] : key));
  const { value: dates } = useReads<readonly (number | null)[]>(
    async (read) => (keys.length === 0 ? [] : read({ type: 'queue', read: 'expiries', keys })),
    JSON.stringify(keys),
  );
  return ({ key, lease }) => {
    if (lease === undefined) return 'never';
    const at = dates?.[keys.indexOf(key)] ?? null;
    if (at === null) return unknown;
    return at - Date.now() < 1_000 ? 'now' : `in ${duration(at - Date.now())}`;
  };
}
