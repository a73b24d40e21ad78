/**
 * The recipe that etcd's locks and elections share with those of its clients: each contender puts a key with its lease under the name,
 * and the oldest key wins.
 */
import type { EtcdCompare, EtcdCursor, EtcdEvent, EtcdKeys, EtcdOutcome, EtcdPair, EtcdRange } from '@raft/kv/etcd';
import type { Caller } from '../auth/caller.js';
import type { Call } from '../grpc/call.js';
import { GrpcError, Status } from '../grpc/status.js';
import { etcdError, isDenial } from '../protocol/errors.js';
import { plainRange } from '../protocol/requests.js';

/** The lease of a contender that brings none, as in etcd. Nobody renews it. */
const defaultTtlMs = 60_000;

export interface Contender {
  readonly key: string;
  readonly lease: string;
  /** The revision that created its key. */
  readonly created: number;
}

export const keysOf = (name: string): EtcdKeys => ({ key: `${name}/`, end: `${name}0` });

export const oldestOf = (name: string): EtcdRange => ({
  ...plainRange(keysOf(name)),
  sortBy: 'created',
  order: 'ascending',
  limit: 1,
});

export function createdAt(key: string, revision: number): EtcdCompare {
  return { key, end: '', field: 'created', is: '=', operand: String(revision) };
}

/** The first pair of a range, or of a transaction's range at this position. */
export function pairOf(outcome: EtcdOutcome, position = 0): EtcdPair | undefined {
  return outcome.op === 'txn' ? pairOf(outcome.outcomes[position]!) : outcome.pairs[0];
}

/** etcd runs these services on a client of its own, whose errors keep their text and lose their code. A denial keeps it here. */
export function asRecipeError(error: unknown): never {
  const codes: readonly number[] = [Status.invalidArgument, Status.notFound];
  const losesCode = error instanceof GrpcError && codes.includes(error.status) && !isDenial(error);
  throw losesCode ? new GrpcError(Status.unknown, error.message) : error;
}

/** Deletes a contender's key, unless it is a later one. Returns the current revision. */
export async function withdraw(caller: Caller, { key, created }: Omit<Contender, 'lease'>): Promise<number> {
  const success = [{ op: 'delete', key, end: '', previous: false }] as const;
  return (await caller.write({ op: 'txn', compare: [createdAt(key, created)], success, failure: [] })).revision;
}

/** The first key stays, because a retry with the same lease on another member may have told the client that it won. */
async function withdrawUnlessFirst(caller: Caller, name: string, own: Omit<Contender, 'lease'>): Promise<void> {
  const success = [{ op: 'delete', key: own.key, end: '', previous: false }] as const;
  const leave = { op: 'txn', compare: [createdAt(own.key, own.created)], success, failure: [] } as const;
  const isFirst = { ...keysOf(name), field: 'created', is: '>', operand: String(own.created - 1) } as const;
  await caller.write({ op: 'txn', compare: [isFirst], success: [], failure: [leave] });
}

/**
 * Joins the line, and waits until no older key is left. Returns undefined if its own key goes first, as when its lease
 * ends. A contender whose call ends or fails meanwhile leaves the line, unless it has become the first with a lease of
 * its client.
 */
export async function contend(
  client: Caller,
  call: Call,
  wanted: { readonly name: string; readonly lease: string; readonly text: string },
): Promise<(Contender & { readonly revision: number }) | undefined> {
  const { name, text } = wanted;
  const lease = wanted.lease || (await client.write({ op: 'grant', lease: '', ttlMs: defaultTtlMs })).lease;
  const key = `${name}/${BigInt(lease).toString(16)}`;
  const own = { ...plainRange({ key, end: '' }), keysOnly: true };
  const put = { op: 'put', key, text, lease, previous: false } as const;
  const hasText = { key, end: '', field: 'text', is: '=', operand: text } as const;
  const joined = await client.write({ op: 'txn', compare: [hasText], success: [own], failure: [put, own] });
  const caller = client.established();
  const isNew = joined.op === 'txn' && !joined.succeeded;
  const { created } = pairOf(joined, Number(isNew))!;
  const ahead = { ...oldestOf(name), order: 'descending', maxCreated: created - 1, keysOnly: true } as const;
  const line = { op: 'txn', compare: [], success: [own, ahead], failure: [] } as const;
  const isRetry = !isNew || created !== joined.revision;
  // A call that only repeats an earlier one must not give up what that has won.
  let mustWithdraw = !isRetry;
  try {
    for (;;) {
      const outcome = await caller.read(line, 'linearizable');
      if (pairOf(outcome, 0)?.created !== created) break;
      const previous = pairOf(outcome, 1);
      mustWithdraw ||= previous !== undefined;
      if (!call.isOpen) throw etcdError('stopped');
      if (previous === undefined) return { key, lease, created, revision: outcome.revision };
      const watched = [previous.key, key].map((one) => ({ key: one, end: '' }));
      await follow(caller, call, watched, outcome.revision + 1, ({ pair }) => pair !== null);
    }
  } catch (error) {
    // If this fails too, the key goes with its lease.
    if (!wanted.lease) await withdraw(caller, { key, created }).catch(() => {});
    else if (mustWithdraw) await withdrawUnlessFirst(caller, name, { key, created }).catch(() => {});
    throw error;
  }
  if (!isRetry || !call.isOpen) return undefined;
  // The call that this one repeats may have withdrawn their common key, so join again if the lease is alive.
  return contend(caller, call, wanted).catch((error: unknown) => {
    if (error instanceof GrpcError && error.status === Status.notFound) return undefined;
    throw error;
  });
}

/**
 * Gives `goesOn` the events of some keys from a revision on, as fast as the client reads what that sends. Resolves when it returns
 * false, the call closes, or the events are compacted.
 */
export async function follow(
  caller: Caller,
  call: Call,
  watched: readonly EtcdKeys[],
  from: number,
  goesOn: (event: EtcdEvent) => boolean,
): Promise<void> {
  const source = await caller.watchSource();
  let wake = (): void => {};
  /** Those that have events, or have lost their permission. */
  const ready = new Set<EtcdCursor>();
  const cursors = watched.map((keys) => {
    const cursor = source.open(keys, from, false, () => {
      ready.add(cursor);
      wake();
    });
    ready.add(cursor);
    return cursor;
  });
  try {
    while (call.isOpen) {
      const [behind] = ready;
      if (behind === undefined) {
        await call.until((resolve) => {
          wake = resolve;
        });
      } else if (!call.account.admits()) await call.until((resolve) => call.account.wait(resolve));
      else {
        const taken = behind.take();
        if (behind.isCurrent) ready.delete(behind);
        if ('failure' in taken) throw etcdError(taken.failure);
        if ('oldest' in taken || !taken.events.every(goesOn)) return;
        await call.drained();
      }
    }
  } finally {
    for (const cursor of cursors) cursor.close();
  }
}
