/**
 * How a write takes effect only on what the page has shown. A key's version is the log index of its last write, and
 * every read has an index too. So the map itself checks, together with the write, that no key is newer than the read.
 */
import { maxKeyBytes } from '@raft/kv/internal';
import { query, Rejection } from '../api.js';
import { counted } from '../format.js';
import { Refusal } from '../refusal.js';
import type { Entry, Page } from './map.js';
import { type Txn, transact } from './txn.js';

export const absent = (key: string): object[] => [{ key, exists: false }];

/** Also holds for a key that does not exist. */
export const notWrittenSince = (index: number, key: string): object[] => [{ key, version: index, op: '<=' }];

export const unchangedSince = (index: number, key: string): object[] => [
  { key, exists: true },
  ...notWrittenSince(index, key),
];

/** A key from etcd's protocol may be binary or very long. No condition or step can name it, and only a range has it. */
export const canBeNamed = (key: string): boolean =>
  !/\p{Surrogate}/u.test(key) && new TextEncoder().encode(key).length <= maxKeyBytes;

/** Bounds the attempts on a key that others write all the time. */
const maxAttempts = 5;

/**
 * Runs a transaction whose conditions describe what was shown, and throws a `Refusal` if they do not hold. `changed` is
 * its message, or finds it out. If only something else in the key has changed, it returns a new transaction instead.
 */
export async function ifUnchanged<R>(first: Txn, changed: string | (() => Promise<string | Txn>)): Promise<R> {
  let txn = first;
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const { ok, results } = await transact<R>(txn);
    if (ok) return results[0]!;
    const next = typeof changed === 'string' ? changed : await changed();
    if (typeof next === 'string') throw new Refusal(next);
    txn = next;
  }
  throw new Refusal('Others keep writing there. Nothing was changed. Try again.');
}

/** The keys of one request. Few enough that other writes do not wait long, and that each can have four conditions. */
const keysPerPart = 200;

/** The keys under a prefix, without their values. It ends at the key that is the last in its order at the start. */
export async function* partsUnder(prefix: string, reverse = false): AsyncGenerator<readonly Entry[]> {
  const range = { type: 'range', prefix, values: 'none' };
  const [last] = (await query<Page>({ ...range, reverse: !reverse, limit: 1 })).value.entries;
  if (last === undefined) return;
  for (let after: string | null | undefined; after !== null;) {
    const page: Page = (await query<Page>({ ...range, reverse, after, limit: keysPerPart })).value;
    yield page.entries;
    after = page.entries.some(({ key }) => (reverse ? key <= last.key : key >= last.key)) ? null : page.next;
  }
}

function isTooLarge(error: unknown): boolean {
  if (!(error instanceof Rejection)) return false;
  return error.code === 'RAFT_COMMAND_TOO_LARGE' || Object(error.details.reason).code === 'LIMIT_EXCEEDED';
}

/** Runs those transactions whose conditions hold, in few commands, and returns the results of their steps. */
async function eachThatHolds<R>(txns: readonly Txn[]): Promise<readonly R[]> {
  if (txns.length === 0) return [];
  const together = { if: txns.flatMap((txn) => txn.if ?? []), then: txns.flatMap((txn) => txn.then) };
  const outcome = await transact<R>(together).catch((error: unknown) => {
    if (txns.length === 1 || !isTooLarge(error)) throw error;
  });
  if (outcome?.ok) return outcome.results;
  if (txns.length === 1) return [];
  const half = txns.length >> 1;
  return [...(await eachThatHolds<R>(txns.slice(0, half))), ...(await eachThatHolds<R>(txns.slice(half)))];
}

export interface Bulk<R> {
  /** The result of each step that ran. */
  readonly results: readonly R[];
  /** A sentence about what was left alone, after a space; empty if nothing was. */
  readonly rest: string;
}

/** Runs a transaction of one step for each key that is unchanged since `index`, and leaves the others alone. */
export async function eachUnchanged<R>(
  index: number,
  parts: AsyncIterable<readonly Entry[]>,
  txnOf: (key: string) => Txn,
): Promise<Bulk<R>> {
  const results: R[] = [];
  let found = 0;
  for await (const entries of parts) {
    found += entries.length;
    const txns = entries
      .filter(({ version }) => version <= index)
      .map(({ key }) => {
        const { if: more = [], then } = txnOf(key);
        return { if: canBeNamed(key) ? [...unchangedSince(index, key), ...more] : more, then };
      });
    results.push(...(await eachThatHolds<R>(txns)));
  }
  const left = found - results.length;
  const rest = ` Left alone: ${counted(left, 'that was', 'that were')} added or changed meanwhile.`;
  return { results, rest: left === 0 ? '' : rest };
}
