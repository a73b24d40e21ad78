import type { Clock } from '@raft/base';
import { rejectedOutcome, succeededOutcome } from '../../disk/outcome-list.js';
import { TimeBudget } from '../../util/time-budget.js';
import { mix, outcomeOf } from './result-hash.js';

/** The number of recent entries whose outcomes are kept. It must be a power of two. */
const capacity = 65_536;
const notApplied = 0;

/**
 * What the state machine did with each recent entry: nothing, a rejection, or a result, which is kept as a hash.
 *
 * Invariant: outcomes are known from `first` to the applied index.
 */
export class Outcomes {
  private readonly ring = new Int32Array(capacity);
  private readonly budget: TimeBudget;
  private start = 1;
  private last = 0;

  constructor(clock: Pick<Clock, 'now'>) {
    this.budget = new TimeBudget(clock);
  }

  get first(): number {
    return Math.max(this.start, this.last - capacity + 1);
  }

  /** The outcomes up to `index` are unknown: a snapshot or an earlier process has applied those entries. */
  startAfter(index: number): void {
    this.start = index + 1;
    this.last = index;
  }

  /** Call it for every entry, in log order. The entry counts as not applied until it gets a result or a rejection. */
  begin(index: number): void {
    this.last = index;
    this.ring[index % capacity] = notApplied;
  }

  /** Call it right after the apply: a later command may change an object that this command returned. */
  result(index: number, value: unknown): void {
    let outcome = succeededOutcome;
    if (value === undefined || typeof value === 'number') outcome = outcomeOf(value);
    else if (this.budget.hasTime) outcome = this.budget.spend(() => outcomeOf(value));
    this.ring[index % capacity] = outcome;
  }

  rejection(index: number): void {
    this.ring[index % capacity] = rejectedOutcome;
  }

  /** False for entries that never reach the state machine, rejected commands, and retries that a session answered. */
  tookEffect(index: number): boolean {
    return this.at(index) !== notApplied && this.at(index) !== rejectedOutcome;
  }

  at(index: number): number {
    return this.ring[index % capacity]!;
  }

  /** Null if there was no time to hash one of the results. */
  checksum(from: number, to: number): number | null {
    let sum = 0;
    for (let index = from; index <= to; index++) {
      if (this.at(index) === succeededOutcome) return null;
      sum = mix(sum, this.at(index));
    }
    return sum;
  }
}
