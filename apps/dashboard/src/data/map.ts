import { useRef } from 'preact/hooks';
import { post } from '../api.js';
import { useSession } from '../context.js';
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

type Read = <T>(query: object) => Promise<T>;

/** Repeats the queries of `load`, and at once after an action or for another `revision`. Without a quorum only the node's own state can be read. */
export function useReads<T>(load: (read: Read) => Promise<T>, subject: string, revision = 0): Polled<T> {
  const { view, actions } = useSession();
  const { hasQuorum } = view;
  const consistency = hasQuorum ? 'linearizable' : 'local';
  const read: Read = async (query) => (await post<{ value: never }>('read?timeout=3s', { query, consistency })).value;
  const loadedAfter = useRef(actions.revision);
  const reload = (): Promise<T> => {
    const loading = load(read);
    if (loadedAfter.current !== actions.revision) actions.reloading(loading);
    loadedAfter.current = actions.revision;
    return loading;
  };
  return usePoll(reload, 3_000, subject, `${revision} ${actions.revision} ${hasQuorum}`);
}

/** Repeats a query. `more` gives fields that differ in each request. */
export function useQuery<T>(query: object, revision = 0, more?: () => object): Polled<T> {
  return useReads((read) => read<T>({ ...query, ...more?.() }), JSON.stringify(query), revision);
}

/** Writes a value, or deletes the key, if it still has the entry's version. Returns whether it had. */
export async function compareAndSet(
  { key, version, lease }: Omit<Entry, 'value'>,
  value: { readonly json: string; readonly encoding?: 'base64' } | null,
  ttlMs?: number,
): Promise<boolean> {
  const { json = null, encoding } = value ?? {};
  // The text is not parsed here, which would round large numbers before the node could reject them.
  const withValue = (fields: object): string => `${JSON.stringify(fields).slice(0, -1)},"value":${json}}`;
  let command = withValue({ type: 'cas', key, expect: { version } });
  if (json === null) command = JSON.stringify({ type: 'delete', key, expect: { version } });
  else if ((lease ?? encoding ?? ttlMs) !== undefined) {
    const set = withValue({ type: 'set', key, lease, ttlMs, encoding });
    command = `{"type":"txn","if":[${JSON.stringify({ key, version })}],"then":[${set}]}`;
  }
  return (await post<{ value: { ok: boolean } }>('apply', `{"command":${command}}`)).value.ok;
}

export function preview({ value, encoding }: Pick<Entry, 'value' | 'encoding'>): string {
  const text = encoding === undefined ? JSON.stringify(value) : `base64 ${value}`;
  return text.length > 120 ? `${text.slice(0, 120)}…` : text;
}
