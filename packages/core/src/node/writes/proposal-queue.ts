import type { Clock } from '../../contracts/clock.js';
import type { RaftError } from '../../contracts/errors.js';
import { fenced } from '../loop/error-factories.js';
import type { Calls } from '../loop/pending-calls.js';
import type { ApplyCall } from './proposal.js';

export interface QueueLimits {
  readonly replicationBatchSize: number;
  readonly maxBatchDelayMs: number;
  /** Commands of more than this together are not proposed at once. */
  readonly maxUncommittedBytes: number;
}

/** Calls whose commands are in nobody's log: they wait for a leader, or for the write before theirs. */
export class ProposalQueue<R> {
  private waiting: ApplyCall<R>[] = [];
  /** So many at the front may go to another node; the others were not looked at yet. */
  private sorted = 0;
  /** A timer ends the wait for more proposals. */
  private gathering = false;

  constructor(
    private readonly calls: Calls,
    private readonly clock: Clock,
    private readonly limits: QueueLimits,
    private readonly wake: () => void,
  ) {}

  /** Calls that have settled by their deadline are among them until the next `sweep`. */
  get all(): readonly ApplyCall<R>[] {
    return this.waiting;
  }

  add(call: ApplyCall<R>): void {
    this.waiting.push(call);
  }

  /** They come first again. */
  putBack(calls: readonly ApplyCall<R>[]): void {
    this.waiting = [...calls.filter((call) => !call.settled), ...this.waiting];
    this.sorted = 0;
  }

  /** Lets go of what has settled. */
  sweep(): void {
    this.waiting = this.waiting.filter((call) => !call.settled);
    this.sorted = 0;
  }

  /** This node does not lead: refuses the calls that are meant for it alone. */
  refuseLocal(notLeader: () => RaftError): void {
    for (; this.sorted < this.waiting.length; this.sorted++) {
      const call = this.waiting[this.sorted]!;
      if (!call.mayForward) this.calls.reject(call, notLeader());
    }
  }

  /** Whether more proposals are waited for, because none of those here has waited for long. */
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

  /** The next batch, in `term`. A node that does not lead leaves it to the leader to refuse terms that are still to come. */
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
