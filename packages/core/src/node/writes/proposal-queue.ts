import type { Clock } from '../../contracts/clock.js';
import type { RaftError } from '../../contracts/errors.js';
import { fenced } from '../loop/error-factories.js';
import type { Calls } from '../loop/pending-calls.js';
import type { ApplyCall } from './proposal.js';

export interface QueueLimits {
  readonly replicationBatchSize: number;
  readonly maxBatchDelayMs: number;
  /** Maximum bytes of one batch. */
  readonly maxUncommittedBytes: number;
}

/** Calls whose commands are in no log yet. They wait for a leader, or for the previous write. */
export class ProposalQueue<R> {
  private waiting: ApplyCall<R>[] = [];
  /** The number of calls at the front that were already checked for `mayForward`. */
  private sorted = 0;
  /** A timer ends the wait for more proposals. */
  private gathering = false;

  constructor(
    private readonly calls: Calls,
    private readonly clock: Clock,
    private readonly limits: QueueLimits,
    private readonly wake: () => void,
  ) {}

  /** Includes calls that have timed out, until the next `sweep`. */
  get all(): readonly ApplyCall<R>[] {
    return this.waiting;
  }

  add(call: ApplyCall<R>): void {
    this.waiting.push(call);
  }

  /** Puts calls back at the front. */
  putBack(calls: readonly ApplyCall<R>[]): void {
    this.waiting = [...calls.filter((call) => !call.settled), ...this.waiting];
    this.sorted = 0;
  }

  /** Drops the settled calls. */
  sweep(): void {
    this.waiting = this.waiting.filter((call) => !call.settled);
    this.sorted = 0;
  }

  /** This node is not the leader: rejects the calls that may not be forwarded. */
  rejectLocal(notLeader: () => RaftError): void {
    for (; this.sorted < this.waiting.length; this.sorted++) {
      const call = this.waiting[this.sorted]!;
      if (!call.mayForward) this.calls.reject(call, notLeader());
    }
  }

  /** Whether to wait for more proposals, because the oldest has waited less than `maxBatchDelayMs`. */
  gathers(now: number): boolean {
    const { maxBatchDelayMs, replicationBatchSize } = this.limits;
    if (maxBatchDelayMs === 0 || this.waiting.length >= replicationBatchSize) return false;
    const waitMs = (this.waiting[0]?.openedAt ?? 0) + maxBatchDelayMs - now;
    if (waitMs > 0 && !this.gathering) {
      this.gathering = true;
      this.clock.setTimer(() => {
        this.gathering = false;
        this.wake();
      }, waitMs);
    }
    return waitMs > 0;
  }

  /**
   * Takes the next batch for `term`. A non-leader leaves it to the leader to reject commands fenced to a later term.
   */
  take(term: number, leads: boolean): readonly ApplyCall<R>[] {
    const { waiting } = this;
    const end = this.batchEnd();
    const taken = end === waiting.length ? waiting : waiting.slice(0, end);
    this.waiting = taken === waiting ? [] : waiting.slice(end);
    this.sorted = Math.max(0, this.sorted - end);
    const isWanted = (call: ApplyCall<R>): boolean => {
      if (call.settled) return false;
      if (call.fence === undefined || call.fence === term || (!leads && call.fence > term)) return true;
      this.calls.reject(call, fenced(call.fence, term));
      return false;
    };
    return taken.every(isWanted) ? taken : taken.filter(isWanted);
  }

  private batchEnd(): number {
    const { waiting } = this;
    const { replicationBatchSize, maxUncommittedBytes } = this.limits;
    const most = Math.min(waiting.length, replicationBatchSize);
    let bytes = 0;
    for (let end = 0; end < most; end++) {
      bytes += waiting[end]!.data.length;
      if (end > 0 && bytes > maxUncommittedBytes) return end;
    }
    return most;
  }
}
