import { post } from '../api.js';
import { useConsole } from '../context.js';
import { type Polled, usePoll } from '../use-poll.js';

export interface Entry {
  readonly key: string;
  readonly value: unknown;
  readonly version: number;
  readonly lease?: string;
  readonly encoding?: 'base64';
}

export interface Page {
  readonly entries: readonly Entry[];
  readonly next: string | null;
}

/** Repeats a query. Without a quorum only the node's own state can be read. `more` gives fields that differ in each request. */
export function useQuery<T>(query: object, revision = 0, more?: () => object): Polled<T> {
  const { hasQuorum } = useConsole().view;
  const body = (): object => ({ query: { ...query, ...more?.() }, consistency: hasQuorum ? 'linearizable' : 'local' });
  const read = async (): Promise<T> => (await post<{ value: T }>('read?timeout=3s', body())).value;
  return usePoll(read, 3_000, JSON.stringify(query), `${revision} ${hasQuorum}`);
}

/** Writes the text of a JSON value, or deletes the key, if it still has the entry's version. Returns whether it had. */
export async function compareAndSet(
  { key, version, lease, encoding }: Omit<Entry, 'value'>,
  json: string | null,
): Promise<boolean> {
  // The text is not parsed here, which would round large numbers before the node could reject them.
  const withValue = (fields: object): string => `${JSON.stringify(fields).slice(0, -1)},"value":${json}}`;
  let command = withValue({ type: 'cas', key, expect: { version } });
  if (json === null) command = JSON.stringify({ type: 'delete', key, expect: { version } });
  else if (lease !== undefined || encoding !== undefined) {
    const set = withValue({ type: 'set', key, lease, encoding });
    command = `{"type":"txn","if":[${JSON.stringify({ key, version })}],"then":[${set}]}`;
  }
  return (await post<{ value: { ok: boolean } }>('apply', `{"command":${command}}`)).value.ok;
}

export function preview({ value, encoding }: Pick<Entry, 'value' | 'encoding'>): string {
  const text = encoding === undefined ? JSON.stringify(value) : `base64 ${value}`;
  return text.length > 120 ? `${text.slice(0, 120)}…` : text;
}
