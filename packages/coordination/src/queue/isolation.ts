import type { Holdings } from '@raft/core/internal';
import type { KvQueueResult } from '@raft/kv';
import type { Kv } from '../keys.js';

/**
 * How long a worker drains its other jobs before it takes a stalled job, and how long that job then runs alone. Each
 * further stall multiplies the time alone by ten. Without these limits, one long job could idle a worker for hours.
 */
const limitMs = 60_000;
/** How often a worker that cannot take a stalled job checks whether another worker has. */
const recheckMs = 1_000;

/**
 * For each process: the worker that is running or claiming a stalled job, and until when no other worker may take one.
 */
const turns = new WeakMap<Holdings, { readonly owner: Isolation; readonly until: number }>();

/**
 * A job that has stalled may have crashed its process. It next runs with no other job in its worker and no other
 * stalled job in its process, so that a second crash counts against the culprit only.
 */
export class Isolation {
  readonly #kv: Kv;
  /** When this worker first and last found a stalled job at the head of the queue. */
  #found: { readonly since: number; readonly at: number } | undefined;
  #running: object | undefined;

  constructor(kv: Kv) {
    this.#kv = kv;
  }

  get isPending(): boolean {
    return this.#found !== undefined;
  }

  /** For how long a worker with so many running jobs must claim nothing. */
  pauseMs(running: number): number {
    if (this.#running === undefined && this.#found === undefined) return 0;
    const now = this.#kv.clock.now();
    const turn = turns.get(this.#kv.holdings);
    if (this.#running !== undefined && turn?.owner === this && turn.until > now) return turn.until - now;
    return this.#found === undefined || this.#mayTake(running) ? 0 : Math.max(0, this.#found.at + recheckMs - now);
  }

  /** What the next claim does at a stalled job. After `alone`, call `begin` or `end`. */
  nextClaim(running: number): 'stop' | 'alone' {
    if (!this.#mayTake(running)) return 'stop';
    this.#running = undefined;
    turns.set(this.#kv.holdings, { owner: this, until: Number.POSITIVE_INFINITY });
    return 'alone';
  }

  /** Stalled jobs in a row share one wait. Otherwise a long job would hold up the queue for a minute before each. */
  claimed({ isStalledNext, jobs }: KvQueueResult): void {
    if (isStalledNext !== true && jobs?.[0]?.stalls === undefined) this.#found = undefined;
    else this.#found = { since: this.#found?.since ?? this.#kv.clock.now(), at: this.#kv.clock.now() };
  }

  begin(execution: object, stalls: number): void {
    this.#running = execution;
    const until = this.#kv.clock.now() + limitMs * 10 ** Math.min(stalls - 1, 4);
    turns.set(this.#kv.holdings, { owner: this, until });
  }

  /**
   * Call when any execution ends. Call without an argument after an `alone` claim, in case it started no stalled job.
   */
  end(execution?: object): void {
    if (execution !== this.#running) return;
    this.#running = undefined;
    if (turns.get(this.#kv.holdings)?.owner === this) turns.delete(this.#kv.holdings);
  }

  #mayTake(running: number): boolean {
    if (this.#found === undefined) return false;
    const now = this.#kv.clock.now();
    const turn = turns.get(this.#kv.holdings);
    return (running === 0 || now - this.#found.since >= limitMs) && (turn === undefined || turn.until <= now);
  }
}
