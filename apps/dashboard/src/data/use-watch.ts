import { useEffect, useState } from 'preact/hooks';
import { post } from '../api.js';
import type { Entry } from './map.js';

export type Change = Entry & { readonly type: 'put' | 'delete' };

interface Watched<T> {
  /** Newest first. */
  readonly changes: readonly T[];
  readonly isLive: boolean;
}

const maxChanges = 12;
/** A page that is further behind than this skips to the present. */
const maxBatch = 500;

/** The latest changes under a prefix, as `itemsOf` shows each batch of them. */
export function useWatch<T>(prefix: string, itemsOf: (batch: Change[]) => T[]): Watched<T> {
  const [watched, setWatched] = useState<Watched<T>>({ changes: [], isLive: true });
  useEffect(() => {
    const ending = new AbortController();
    const follow = async (from?: number): Promise<void> => {
      const batch = await post<{ events: Change[]; index: number }>(
        'watch',
        { query: { prefix }, from },
        { signal: ending.signal },
      ).catch(() => null);
      if (ending.signal.aborted) return;
      const added = itemsOf(batch?.events ?? [])
        .slice(-maxChanges)
        .reverse();
      setWatched(({ changes }) => ({ changes: [...added, ...changes].slice(0, maxChanges), isLive: batch !== null }));
      const next = batch === null || batch.events.length > maxBatch ? undefined : batch.index + 1;
      setTimeout(() => void follow(next), batch === null ? 2_000 : 500);
    };
    setWatched({ changes: [], isLive: true });
    void follow();
    return () => ending.abort();
  }, [prefix]);
  return watched;
}
