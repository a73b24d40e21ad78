import type { Clock } from '../contracts/clock.js';
import type { RaftError } from '../contracts/errors.js';
import { Runs } from './runs.js';

/** Something that this process holds in the cluster, such as a lease or a job. */
export interface Holding {
  /** Asks the code that uses the lease or job to finish. The lease or job stays valid meanwhile. */
  interrupt(reason: RaftError): void;
  /** Whether the holder is known to have finished, so that a stop may release the holding. Default: not known. */
  isUnused?(): boolean;
  /** Releases the holding, within `timeoutMs`. */
  release(timeoutMs: number): Promise<unknown>;
  /** The cluster can no longer be reached through this node: cancels all timers, and leaves the holding to expire. */
  abandon(reason: RaftError): void;
}

export interface WindDownOptions {
  readonly timeoutMs: number;
  /**
   * If set, a stop also releases holdings that may still be in use, after this many milliseconds: see `StopOptions`.
   */
  readonly releaseAfterMs?: number | undefined;
}

/**
 * How long a stop waits for leases and jobs to be released. It allows for an election, but lets a process that cannot
 * reach the cluster exit soon.
 */
const releaseTimeoutMs = 2_000;

/**
 * When a stop aborts the runs' own signals. One of more than a day has no real limit, and would hang beside a handler that
 * runs until its signal aborts. A run that does not read that signal still gets all of the time.
 */
const abortRunsAfterMs = (timeoutMs: number): number => (timeoutMs > 86_400_000 ? 5_000 : timeoutMs);

function isOverloaded(outcome: PromiseSettledResult<unknown>): boolean {
  return outcome.status === 'rejected' && Object(outcome.reason).code === 'RAFT_OVERLOADED';
}

/**
 * Tracks the leases, jobs and tasks that a process has through one node or connection, so that a graceful stop can wait
 * for them.
 */
export class Holdings {
  readonly runs: Runs = new Runs();
  readonly #stopping = new AbortController();
  readonly #abortingRuns = new AbortController();
  readonly #holdings = new Set<Holding>();
  readonly #tasks = new Set<{ readonly holding: Holding | undefined }>();
  #onChange: (() => void) | undefined;
  #isGraceful = false;
  #hasEnded = false;

  /** Aborts with `RAFT_STOPPED` when a stop begins, or the node fails. No new work is taken from then on. */
  get stopping(): AbortSignal {
    return this.#stopping.signal;
  }

  /** Aborts the signals of jobs and cron runs: after the timeout of a graceful stop, and when the node ends. */
  get abortingRuns(): AbortSignal {
    return this.#abortingRuns.signal;
  }

  /** Whether the program has asked for the stop, so that its loops should end without an error. */
  get isGraceful(): boolean {
    return this.#isGraceful;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /**
   * Registers a holding. Returns the function to call once it is released or lost. A holding that is added during a
   * stop is interrupted at once.
   */
  add(holding: Holding): () => void {
    if (this.#hasEnded) holding.abandon(this.stopping.reason);
    else this.#holdings.add(holding);
    if (!this.#hasEnded && this.stopping.aborted) holding.interrupt(this.stopping.reason);
    return () => {
      if (this.#holdings.delete(holding)) this.#onChange?.();
    };
  }

  /** Makes a stop wait until the result is disposed. Until then, `holding` is not released, even after the stop's timeout. */
  task(holding?: Holding): Disposable {
    const task = { holding };
    this.#tasks.add(task);
    return {
      [Symbol.dispose]: () => {
        if (this.#tasks.delete(task)) this.#onChange?.();
      },
    };
  }

  /**
   * Interrupts the holders and waits for them. A holding that may still be in use afterwards is left to expire, because
   * its holder may be in a step that cannot be interrupted. Returns nothing if there is nothing to wait for. The node
   * must take calls until the result has resolved. Call it once, and `end` afterwards.
   */
  windDown(reason: RaftError, clock: Clock, options: WindDownOptions): Promise<void> | undefined {
    if (this.stopping.aborted) return undefined;
    this.#isGraceful = true;
    this.#stopping.abort(reason);
    for (const holding of this.#holdings) holding.interrupt(reason);
    if (options.timeoutMs <= 0) this.#expireRuns(reason);
    if (this.#isEmpty()) return undefined;
    const timers = [
      clock.setTimer(() => this.#expireRuns(reason), options.timeoutMs),
      clock.setTimer(() => this.#abortingRuns.abort(reason), abortRunsAfterMs(options.timeoutMs)),
    ];
    return this.#handOver(clock, options).finally(() => {
      for (const timer of timers) timer.cancel();
    });
  }

  /**
   * Abandons all remaining leases and jobs, which then expire in the cluster. Call it when the node accepts no more
   * calls.
   */
  end(reason: RaftError): void {
    this.#hasEnded = true;
    this.#stopping.abort(reason);
    for (const holding of this.#holdings) holding.abandon(reason);
    this.#expireRuns(reason);
    this.#holdings.clear();
    this.#tasks.clear();
    this.#onChange?.();
  }

  /**
   * Like `end`, for a node that has failed. Loops that wait for work then end with `reason` as an error, even if a
   * graceful stop had begun.
   */
  fail(reason: RaftError): void {
    this.#isGraceful = false;
    this.end(reason);
  }

  #expireRuns(reason: RaftError): void {
    this.#abortingRuns.abort(reason);
    this.runs.expire();
  }

  async #handOver(clock: Clock, { timeoutMs, releaseAfterMs }: WindDownOptions): Promise<void> {
    const startedAt = clock.now();
    if (this.runs.delaysLeases) await this.runs.over();
    // The holders are told only now, and need time to react even if the runs have used up the timeout.
    const deadline = Math.max(startedAt + timeoutMs, clock.now() + timeoutMs / 2);
    await this.#until(() => this.#isEmpty(), clock, releaseAfterMs ?? deadline - clock.now());
    // A running task may use a lock that it took itself, so nothing is released until the tasks finish or time runs
    // out.
    await this.#until(() => this.#tasks.size === 0, clock, deadline - clock.now());
    const inUse = new Set([...this.#tasks].map(({ holding }) => holding));
    const mayRelease = (holding: Holding): boolean =>
      holding.isUnused?.() === true || (typeof releaseAfterMs === 'number' && !inUse.has(holding));
    const unused = [...this.#holdings].filter(mayRelease);
    let isReleased = false;
    void Promise.allSettled(unused.map((holding) => holding.release(releaseTimeoutMs))).then((outcomes) => {
      // After such a rejection, the holder's own release may still be in the queue.
      isReleased = !outcomes.some(isOverloaded);
      this.#onChange?.();
    });
    await this.#until(() => isReleased || this.#hasEnded, clock, releaseTimeoutMs);
  }

  #isEmpty(): boolean {
    return this.#holdings.size + this.#tasks.size === 0;
  }

  #until(isDone: () => boolean, clock: Clock, limitMs: number): Promise<void> {
    if (isDone()) return Promise.resolve();
    // Even with a time limit of 0, holders get one iteration of the event loop to react to their signals.
    if (limitMs <= 0) return new Promise((resolve) => clock.defer(resolve));
    return new Promise((resolve) => {
      const finish = (): void => {
        timer.cancel();
        this.#onChange = undefined;
        resolve();
      };
      const timer = clock.setTimer(finish, limitMs);
      this.#onChange = () => {
        if (isDone()) finish();
      };
    });
  }
}
