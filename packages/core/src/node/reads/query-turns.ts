import { RaftError } from '@raft/base';
import { isTooLate, lateCheckMs } from '@raft/base/internal';
import type { IndexWaiter } from '../loop/applied-index.js';
import type { Call } from '../loop/pending-calls.js';
import type { ContextWith } from '../shared/shared-parts.js';

type Read = Call<never> & IndexWaiter;

/** How long queries in a row may block the event loop. */
const sliceMs = 20;
/** A query that begins this long after the last one has ended begins a new slice. */
const gapMs = 5;
/**
 * How long the reads that were due together keep the applier waiting: a multiple of their own wait for it, within these
 * bounds. Without that, they would get one slice per slow command.
 */
const hold = { factor: 3, leastMs: 300, mostMs: 1_000 };

/**
 * Spreads synchronous queries over event-loop iterations. All reads that wait for one index are due together, and a flood
 * of them would otherwise hold up the heartbeats. Commands then overtake reads, and can take a quarter of their capacity, so
 * `limitApplyBacklog: false` turns it off.
 */
export class QueryTurns {
  #spentMs = 0;
  #endedAt = 0;
  /** How long the first read of this slice has waited while no query ran. */
  #waitedMs = 0;
  #waiting: Read[] = [];
  /** While it is set, the state does not change, as during an asynchronous query. */
  #hold: { readonly until: number; release(): void } | null = null;

  constructor(private readonly parts: ContextWith<'calls' | 'applied'>) {}

  get isUsedUp(): boolean {
    return this.#spentMs >= sliceMs;
  }

  wait(read: Read): void {
    this.#waiting.push(read);
  }

  /** A query has returned. */
  ran(calledAt: number, startedAt: number, endedAt: number): void {
    const { clock, applied, options } = this.parts;
    if (options.limitApplyBacklog !== true || this.isUsedUp) return;
    if (startedAt - this.#endedAt > gapMs) this.#spentMs = 0;
    if (this.#spentMs === 0) this.#waitedMs = startedAt - Math.max(this.#endedAt, calledAt);
    this.#endedAt = endedAt;
    this.#spentMs += this.#endedAt - startedAt;
    if (!this.isUsedUp) return;
    const holdMs = Math.min(hold.mostMs, Math.max(hold.leastMs, hold.factor * this.#waitedMs));
    this.#hold ??= { until: this.#endedAt + holdMs, release: applied.beginQuery(1 / hold.factor) };
    clock.defer(() => this.#nextSlice());
  }

  /** Continues the reads on the current state, which is at least as fresh. Those that get no turn come back in order. */
  #nextSlice(): void {
    const { clock, calls, applied } = this.parts;
    const waiting = this.#waiting;
    const now = clock.now();
    const needsMs = this.#spentMs + lateCheckMs;
    const newest = waiting.at(-1);
    // If even the newest read cannot finish, a rejection helps nobody.
    const helpsNewest = newest !== undefined && !isTooLate(newest.deadline - now, newest.timeoutMs, needsMs);
    let error: RaftError | undefined;
    this.#waiting = [];
    this.#spentMs = 0;
    const isHeld = this.#hold !== null && now < this.#hold.until;
    if (!isHeld) this.#release();
    for (const read of waiting) {
      if (read.settled) continue;
      if (helpsNewest && isTooLate(read.deadline - now, read.timeoutMs, needsMs)) {
        error ??= noTurn();
        calls.reject(read, error);
      } else if (isHeld) read.reached(applied.current);
      else applied.add(0, read);
    }
    if (!this.isUsedUp) this.#release();
  }

  #release(): void {
    this.#hold?.release();
    this.#hold = null;
  }
}

export function noTurn(): RaftError {
  const message = 'the read waited too long behind other queries or large answers; try again later';
  return new RaftError('RAFT_OVERLOADED', message, { details: { retryAfterMs: 1_000 } });
}
