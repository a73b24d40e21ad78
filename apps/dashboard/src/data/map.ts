import { useRef } from 'preact/hooks';
import { query, timeouts } from '../api.js';
import { useSession, useWarning } from '../context.js';
import { type Polled, usePoll } from '../use-poll.js';

export interface Entry {
  readonly key: string;
  readonly value: unknown;
  readonly version: number;
  readonly lease?: string;
  /** With `json`, the value is the text of JSON as it is stored. */
  readonly encoding?: 'base64' | 'json';
}

export interface Page {
  readonly entries: readonly Entry[];
  readonly next: string | null;
}

export type Read = <T>(query: object) => Promise<T>;

export interface Shown<T> extends Polled<T> {
  /** The log index at which the value was read, for the conditions of `unchanged.ts`; 0 without a value. */
  readonly shownAt: number;
}

/** Repeats the queries of `load`, and at once after an action or for another `revision`. Without a quorum only the node's own state can be read. */
export function useReads<T>(load: (read: Read) => Promise<T>, subject: string, revision = 0): Shown<T> {
  const { view, actions } = useSession();
  const { hasQuorum } = view;
  const loadedAfter = useRef(actions.revision);
  const reload = async (): Promise<{ readonly loaded: T; readonly shownAt: number }> => {
    let shownAt = Number.MAX_SAFE_INTEGER;
    const loading = load(async (asked) => {
      const { value, index } = await query<never>(asked, hasQuorum ? 'linearizable' : 'local', timeouts.poll);
      shownAt = Math.min(shownAt, index);
      return value;
    });
    if (loadedAfter.current !== actions.revision) actions.reloading(loading);
    loadedAfter.current = actions.revision;
    return { loaded: await loading, shownAt };
  };
  const polled = usePoll(reload, 3_000, subject, `${revision} ${actions.revision} ${hasQuorum}`);
  useWarning(polled);
  const { value, ...rest } = polled;
  return { ...rest, ...(value && { value: value.loaded }), shownAt: value?.shownAt ?? 0 };
}

/** Repeats a query. `more` gives fields that differ in each request. */
export function useQuery<T>(asked: object, revision = 0, more?: () => object): Shown<T> {
  return useReads((read) => read<T>({ ...asked, ...more?.() }), JSON.stringify(asked), revision);
}

export function preview({ value, encoding }: Pick<Entry, 'value' | 'encoding'>): string {
  const text = encoding === undefined ? JSON.stringify(value) : `base64 ${value}`;
  return text.length > 120 ? `${text.slice(0, 120)}…` : text;
}
