// biome-ignore-all lint/complexity/noArguments: rejects surplus arguments without declaring them.
import { RaftError } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { type Kv, prefixOf, thisProcess } from '../keys.js';
import { checkKv, defaultTtlMs } from '../options.js';
import { rules } from '../rules.js';
import { persist, type WaitOptions } from '../waiting.js';
import { enter, type Held, type Line } from './line.js';

/** `signal` and `timeoutMs` limit only the wait: neither releases what was acquired. */
export interface LockOptions extends WaitOptions {
  /**
   * How long others wait after the holder has died, in milliseconds. Keep it well above an election. Default 10 000.
   */
  readonly ttlMs?: number;
}

export interface SemaphoreOptions extends LockOptions {
  /** How many may hold it at once, 1 to 5 000. All contenders must give the same number. */
  readonly permits: number;
}

/** Waits for a lock, in the order of arrival. It is renewed until it is released. Not reentrant. */
export async function lock(kv: Kv, name: string, options: LockOptions = {}): Promise<Held> {
  checkKv(kv);
  const call = rules.lock.check(options, arguments[3]) ?? {};
  return acquire(kv, lineOf(prefixOf('lock', name), call), call, `the lock '${name}' was not acquired`);
}

/**
 * Runs `fn` under a lock, and releases the lock when it has returned or thrown. A stop of the node aborts `held.signal`
 * and waits for `fn`. If the lock may have been lost before `fn` returned, it rejects with `RAFT_LEASE_EXPIRED`, as
 * `indeterminate`. That undoes nothing: `fn` must follow the signal, or use the guard.
 *
 * @example
 * ```ts
 * import { withLock } from '@raft/coordination';
 *
 * await withLock(kv, 'migration', async ({ signal, guard }) => {
 *   await migrate(signal);
 *   const { ok } = await kv.txn({ if: [guard], then: [{ type: 'set', key: 'schema', value: 7 }] });
 *   if (!ok) throw new Error('the lock was lost during the migration');
 * });
 * ```
 */
export async function withLock<T>(
  kv: Kv,
  name: string,
  fn: (held: Held) => T | PromiseLike<T>,
  options: LockOptions = {},
): Promise<T> {
  checkKv(kv);
  if (typeof fn !== 'function') {
    throw invalidArgument('the third argument must be a function: withLock(kv, name, fn, options)');
  }
  const call = rules.withLock.check(options, arguments[4]) ?? {};
  const held = await acquire(kv, lineOf(prefixOf('lock', name), call), call, `the lock '${name}' was not acquired`);
  try {
    using _running = held.inUse();
    const result = await fn(held);
    if (!held.mayBeLost()) return result;
    const message = `the lock '${name}' may have been lost while its function ran, so another holder may have run beside it. Check what the function has changed`;
    throw new RaftError('RAFT_LEASE_EXPIRED', message, { cause: held.signal.reason, indeterminate: true });
  } finally {
    // A failed release must not hide the result of `fn`. The lock then expires.
    await held.release().catch(() => {});
  }
}

/** Takes a lock if nobody holds it or waits for it; otherwise returns null. */
export async function tryLock(
  kv: Kv,
  name: string,
  options: Omit<LockOptions, 'timeoutMs'> = {},
): Promise<Held | null> {
  checkKv(kv);
  const call = rules.tryLock.check(options, arguments[3]) ?? {};
  try {
    return await enter(kv, lineOf(prefixOf('lock', name), call), false, call.signal ?? undefined);
  } catch (error) {
    kv.holdings.stopping.throwIfAborted();
    throw error;
  }
}

/** Waits for one of `permits`, in the order of arrival. */
export async function semaphore(kv: Kv, name: string, options: SemaphoreOptions): Promise<Held> {
  checkKv(kv);
  const { permits, ...call } = rules.semaphore.required(options, arguments[3]);
  const prefix = prefixOf('semaphore', name);
  const line = { ...lineOf(prefix, call), permits, markers: `${prefixOf('semaphore-permits', name)}${permits}/` };
  return acquire(kv, line, call, `no permit of the semaphore '${name}' was acquired`);
}

export function lineOf(prefix: string, { ttlMs = defaultTtlMs }: LockOptions): Line {
  return { prefix, permits: 1, ttlMs, value: thisProcess() };
}

/** A contender that loses its lease while it waits goes to the end of the line. */
export function acquire(kv: Kv, line: Line, options: WaitOptions, failure: string): Promise<Held> {
  return persist(kv, options, failure, async (signal) => (await enter(kv, line, true, signal))!);
}
