import { RaftError } from '../../contracts/errors.js';
import type { IndexWaiter } from '../loop/applied-index.js';
import type { Call } from '../loop/pending-calls.js';
import { isTooLate, lateCheckMs } from '../loop/too-late.js';
import type { ContextWith } from '../shared/shared-parts.js';

type Read = Call<never> & IndexWaiter;

/** How long queries in a row may block the event loop. */
const sliceMs = 20;
/** A query that begins this long after the last one has ended begins a new slice. */
const gapMs = 5;
/** How long a flood of reads keeps the applier waiting. Without that, they would get one slice per slow command. */
const holdMs = 300;

interface Hold {
  readonly until: number;
  /** The reads that keep the applier waiting even after that. */
  burst?: ReadonlySet<Read>;
  release(): void;
}

/**
 * Spreads synchronous queries over event-loop iterations. All reads that wait for one index are due together, and a flood
 * of them would otherwise hold up the heartbeats.
 */
export class QueryTurns {
  #spentMs = 0;
  #endedAt = 0;
  #waiting: Read[] = [];
  /** While it is set, the state does not change, as during an asynchronous query. */
  #hold: Hold | null = null;
  /** The last read that had to let the applier go first. While it is pending, reads arrive faster than they are served. */
  #overtaken: Read | undefined;

  constructor(private readonly parts: ContextWith<'calls' | 'applied'>) {}

  get isUsedUp(): boolean {
    return this.#spentMs >= sliceMs;
  }

  wait(read: Read): void {
    this.#waiting.push(read);
  }

  /** A query has returned. */
  ran(startedAt: number, endedAt: number): void {
    const { clock, applied } = this.parts;
    if (this.isUsedUp) return;
    if (startedAt - this.#endedAt > gapMs) this.#spentMs = 0;
    this.#endedAt = endedAt;
    this.#spentMs += this.#endedAt - startedAt;
    if (!this.isUsedUp) return;
    this.#hold ??= { until: this.#endedAt + holdMs, release: applied.beginQuery() };
    clock.defer(() => this.#nextSlice());
  }

  /** Continues the reads on the current state, which is at least as fresh. Those that get no turn come back in order. */
  #nextSlice(): void {
    const { clock, calls, applied } = this.parts;
    const waiting = this.#waiting;
    const now = clock.now();
    const needsMs = this.#spentMs + lateCheckMs;
    let error: RaftError | undefined;
    this.#waiting = [];
    this.#spentMs = 0;
    const isHeld = this.#holdsFor(waiting, now);
    if (!isHeld) {
      this.#overtaken = waiting.at(-1);
      this.#release();
    }
    for (const read of waiting) {
      if (read.settled) continue;
      if (isTooLate(read, now, needsMs)) {
        error ??= noTurn();
        calls.reject(read, error);
      } else if (isHeld) read.reached(applied.current);
      else applied.add(0, read);
    }
    if (!this.isUsedUp) this.#release();
  }

  /** A burst of reads that were due together precedes the next command, unless writes need protection from it. */
  #holdsFor(waiting: readonly Read[], now: number): boolean {
    const hold = this.#hold;
    if (hold === null) return false;
    const yields = this.#overtaken?.settled === false || this.parts.options.limitApplyBacklog === true;
    hold.burst ??= new Set(yields ? [] : waiting);
    return now < hold.until || (waiting[0] !== undefined && hold.burst.has(waiting[0]));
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
