import type { Clock, RaftError } from '@raft/base';
import { fenced } from '../loop/error-factories.js';
import type { Calls } from '../loop/pending-calls.js';
import type { ApplyCall } from './apply-call.js';
import type { WorkLimit } from './work-limit/work-window.js';

export interface QueueLimits {
  readonly replicationBatchSize: number;
  readonly maxBatchDelayMs: number;
}

/** The most commands in one batch: the limit of the wire protocol for a forwarded one. */
const maxCommands = 65_536;

/** A command's size in a message, including its fields. */
function carriedBytes<R>({ data, trace }: ApplyCall<R>): number {
  return data.length + trace.length + 16;
}

/**
 * Calls whose commands are in no log yet. They wait for a leader, or for earlier commands.
 *
 * Invariant: they leave in the order of the calls, also those that were put back.
 */
export class ProposalQueue<R> {
  /** The size of the queued commands, including those whose calls have timed out. */
  bytes = 0;
  private waiting: ApplyCall<R>[] = [];
  /**
   * True if retried calls were added after newer ones. They return one by one, so the queue is sorted only once, before
   * the next batch.
   */
  private isOutOfOrder = false;
  /** The number of calls at the front that were already checked for `mayForward`. */
  private checked = 0;
  /** True while a timer is set to end the wait for more proposals. */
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

  get first(): ApplyCall<R> | undefined {
    return this.waiting.find((call) => !call.settled);
  }

  /** Whether the calls up to this position have left. */
  hasPassed(position: number): boolean {
    return (this.first?.position ?? Number.POSITIVE_INFINITY) > position;
  }

  /** The highest position among the calls that begin within the first `bytes` of the queue; 0 if there is none. */
  lastPositionWithin(bytes: number): number {
    let leftBytes = bytes;
    let last = 0;
    for (const call of this.waiting) {
      if (leftBytes <= 0) break;
      leftBytes -= call.bytes;
      last = Math.max(last, call.position);
    }
    return last;
  }

  /** Adds a new call, or puts one back at its place. */
  add(call: ApplyCall<R>): void {
    if (call.position < (this.waiting.at(-1)?.position ?? 0)) this.isOutOfOrder = true;
    this.waiting.push(call);
    this.bytes += call.bytes;
  }

  /** Drops the settled calls. */
  sweep(): void {
    this.waiting = this.waiting.filter((call) => !call.settled);
    if (this.isOutOfOrder) this.waiting.sort((one, other) => one.position - other.position);
    this.isOutOfOrder = false;
    this.bytes = this.waiting.reduce((sum, call) => sum + call.bytes, 0);
    this.checked = 0;
  }

  /** This node is not the leader: rejects the calls that may not be forwarded. */
  rejectLocal(notLeader: () => RaftError): void {
    let error: RaftError | undefined;
    for (; this.checked < this.waiting.length; this.checked++) {
      const call = this.waiting[this.checked]!;
      if (call.mayForward) continue;
      error ??= notLeader();
      this.calls.reject(call, error);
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
   * Takes the next batch for `term`: at least one command, and no more than fit into `maxBytes` and `work`. A non-leader
   * leaves it to the leader to reject commands that are fenced to a later term.
   */
  take(term: number, leads: boolean, maxBytes: number, work?: WorkLimit): readonly ApplyCall<R>[] {
    if (this.isOutOfOrder) this.sweep();
    const { waiting } = this;
    const end = this.batchEnd(term, maxBytes, work);
    const taken = end === waiting.length ? waiting : waiting.slice(0, end);
    this.waiting = taken === waiting ? [] : waiting.slice(end);
    this.checked = Math.max(0, this.checked - end);
    for (const call of taken) this.bytes -= call.bytes;
    const isWanted = (call: ApplyCall<R>): boolean => {
      if (call.settled) return false;
      if (call.fence === undefined || call.fence === term || (!leads && call.fence > term)) return true;
      this.calls.reject(call, call.errorFor(fenced(call.fence, term)));
      return false;
    };
    return taken.every(isWanted) ? taken : taken.filter(isWanted);
  }

  /**
   * Where the next batch ends. A forwarded batch can require only one term, so it ends before a command that requires
   * another.
   */
  private batchEnd(term: number, maxBytes: number, work: WorkLimit | undefined): number {
    const { waiting } = this;
    const most = Math.min(waiting.length, this.limits.replicationBatchSize, maxCommands);
    const fence = waiting[0]?.fence ?? term;
    let bytes = 0;
    let roomMs = work?.maxMs ?? Number.POSITIVE_INFINITY;
    for (let end = 0; end < most; end++) {
      const call = waiting[end]!;
      bytes += carriedBytes(call);
      if (end > 0 && (bytes > maxBytes || (call.fence ?? term) !== fence)) return end;
      if (work !== undefined && call.cost !== null && !call.settled) roomMs -= work.msOf(call.cost);
      if (roomMs <= 0) return end + 1;
    }
    return most;
  }
}
