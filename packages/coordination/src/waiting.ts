import { type Clock, isIndeterminate, isRetryable, RaftError, type Timer } from '@raft/base';
import { Backoff, onAbort, pause } from '@raft/base/helpers';
import type { KvEvent, KvWatchOptions } from '@raft/kv';
import { RetryDelays } from '@raft/kv/internal';
import type { Kv } from './keys.js';

/** A timer that is this late shows that the event loop was blocked. */
const stallMs = 50;
const maxExtensionMs = 1_000;

/** Whether a retry may succeed, as after an election. */
export function isTransient(error: unknown): boolean {
  if (!(error instanceof RaftError)) return false;
  const codes: readonly string[] = ['RAFT_TIMEOUT', 'RAFT_COMPACTED', 'RAFT_LEASE_EXPIRED', 'RAFT_NOT_STARTED'];
  return error.code !== 'RAFT_STOPPED' && (isRetryable(error) || isIndeterminate(error) || codes.includes(error.code));
}

/**
 * Aborts with the first of some signals, or at a deadline. Disposing it releases them, which `AbortSignal.any` cannot.
 */
export class Scope extends AbortController implements Disposable {
  #timer: Timer | undefined;
  readonly #stopFollowing: (() => void)[] = [];

  constructor(...parents: readonly (AbortSignal | undefined)[]) {
    super();
    for (const parent of parents) {
      if (!parent) continue;
      if (parent.aborted) this.abort(parent.reason);
      this.#stopFollowing.push(onAbort(parent, (reason) => this.abort(reason)));
    }
  }

  abortAfter(clock: Clock, delayMs: number, reason: () => unknown): void {
    this.#timer = clock.setTimer(() => this.abort(reason()), delayMs);
  }

  /**
   * Like `abortAfter`, but extends the deadline once if it passes while the event loop is blocked. A response may have
   * arrived in time and not been read yet.
   */
  timeOut(clock: Clock, timeoutMs: number, reason: () => unknown): void {
    const deadline = clock.now() + timeoutMs;
    this.#timer = clock.setTimer(() => {
      if (clock.now() - deadline < stallMs) clock.defer(() => this.#timer && this.abort(reason()));
      else this.abortAfter(clock, Math.min(timeoutMs, maxExtensionMs), reason);
    }, timeoutMs);
  }

  [Symbol.dispose](): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    for (const stop of this.#stopFollowing) stop();
  }
}

export interface WaitOptions {
  /** Aborts the wait with its reason. */
  readonly signal?: AbortSignal;
  /** Ends the wait with `RAFT_TIMEOUT`. Default: it has no limit, and outlasts elections and a lost quorum. */
  readonly timeoutMs?: number;
}

/**
 * Repeats `attempt` after transient errors, within the limits of `options`. Throws `RAFT_STOPPED` once the node begins
 * to stop.
 */
export async function persist<T>(
  { clock, holdings }: Kv,
  { signal, timeoutMs }: WaitOptions,
  what: string,
  attempt: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  // Create a combined signal only if the caller gave a signal or a timeout. Otherwise the node's stop signal is enough.
  using scope = signal || timeoutMs !== undefined ? new Scope(signal, holdings.stopping) : undefined;
  let cause: unknown;
  const late = (): RaftError =>
    new RaftError('RAFT_TIMEOUT', `${what} within ${timeoutMs} ms`, {
      cause,
      retryable: true,
      details: { waitedMs: timeoutMs },
    });
  if (timeoutMs !== undefined) scope!.timeOut(clock, timeoutMs, late);
  const limit = scope?.signal ?? holdings.stopping;
  const delays = new RetryDelays(clock);
  for (;;) {
    try {
      limit.throwIfAborted();
      return await attempt(limit);
    } catch (error) {
      limit.throwIfAborted();
      if (!isTransient(error)) throw error;
      cause = error;
    }
    await pause(delays.nextMs(cause), limit, clock);
  }
}

/**
 * Resolves to null if a graceful stop interrupts `step`, so that the calling loop can end without an error. Like a signal,
 * that waits for the jobs and cron runs: one that contains the loop would return, and seem to have finished.
 */
export async function unlessStopped<T>({ holdings }: Kv, step: Promise<T>): Promise<T | null> {
  try {
    return await step;
  } catch (error) {
    if (!holdings.isGraceful || !(error instanceof RaftError) || error.code !== 'RAFT_STOPPED') throw error;
    await holdings.runs.over();
    return null;
  }
}

/** Repeats background work until the signal aborts, ignoring errors. Backs off while the work keeps ending quickly. */
export async function repeatUntil(signal: AbortSignal, clock: Clock, work: () => Promise<unknown>): Promise<void> {
  const backoff = new Backoff(clock, { firstMs: 100, maxMs: 10_000 });
  for (let pauseMs = 0; !signal.aborted;) {
    const startedAt = clock.now();
    await work().catch(() => {});
    if (clock.now() - startedAt > 2 * pauseMs) backoff.reset();
    pauseMs = backoff.nextMs();
    await pause(pauseMs, signal, clock);
  }
}

/** Waits for an event that `matches`, and returns a revision that includes it. */
export async function nextEvent(
  kv: Kv,
  options: KvWatchOptions,
  matches: (event: KvEvent<unknown>) => boolean = () => true,
): Promise<number> {
  for await (const { events, index } of kv.watchBatches(options)) if (events.some(matches)) return index;
  throw new RaftError('RAFT_STOPPED', 'the connection to the cluster was closed');
}

export function withSignal(signal: AbortSignal | undefined): { readonly signal?: AbortSignal } {
  return signal ? { signal } : {};
}
