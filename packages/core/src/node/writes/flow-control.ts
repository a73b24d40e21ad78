import type { RaftError } from '@raft/base';
import { BlockedTime, isTooLate, lateCheckMs, neededMs, QueueGrowth, RecentErrors } from '@raft/base/internal';
import { memoryIsShort, overloaded } from '../loop/error-factories.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { TripTimer } from '../telemetry/trip-timer.js';
import type { AppendedProposals } from './appended-proposals.js';
import type { ApplyCall } from './apply-call.js';
import { ApplyRate } from './apply-rate.js';
import type { Lanes } from './lanes.js';
import type { WorkWindow } from './work-limit/work-window.js';

export type FlowControlParts = ContextWith<'calls' | 'memory'>;

/** What the applier has measured, in milliseconds. */
export interface ApplyTimes {
  /** When the last entry ended. */
  readonly now: number;
  /** How long synchronous commands have blocked the event loop since the node's start. */
  readonly totalBusyMs: number;
}

/** Urgent calls may exceed `maxPendingProposals` by this factor. */
export const urgentReserve = 1.1;

/**
 * A new call is rejected if its expected wait behind queued bytes exceeds both `ms` and this `share` of its timeout, or
 * exceeds the whole timeout.
 */
const longWait = { ms: 5_000, share: 1 / 6 };

/**
 * Decides which of this node's calls are rejected for load: a new call in `rejection`, and a queued call in `beginFlush`.
 * A rejected command has entered no log.
 */
export class FlowControl<R> {
  readonly #rate = new ApplyRate();
  readonly #growth = new QueueGrowth();
  readonly #blocked = new BlockedTime();
  #blockedMs = 0;
  /** The deadline of the queue's first command. A queue that outlasts it holds a flood, whose blocks are likely to recur. */
  #burstEndsAt: number | null = null;
  /** The time that a command takes from the queue to its result. */
  readonly #trip = new TripTimer(8);
  readonly #errors: RecentErrors;
  /** When an entry was last applied. */
  #progressAt = Number.NEGATIVE_INFINITY;
  #busyMs = 0;
  /** An upper bound of the pending calls that have left their queue. They are counted exactly only at the limit. */
  #inFlight = 0;
  /** When settled calls are next dropped. */
  #sweepAt = 0;
  /** When the whole queue is next checked for late calls. */
  #checkAt = 0;

  constructor(
    private readonly parts: FlowControlParts,
    private readonly lanes: Lanes<R>,
    private readonly logged: AppendedProposals<R>,
    private readonly window: Pick<WorkWindow, 'isInUse' | 'isFull' | 'hasHeldBack' | 'entries'>,
  ) {
    this.#errors = new RecentErrors(parts.clock);
  }

  /**
   * The most bytes of this node's commands that are on their way to being applied. The rest waits in the queue, where
   * it delays neither heartbeats nor urgent commands, and can still be rejected. The limit is a fraction of the
   * leader's in-flight window, which several nodes share.
   */
  get #windowBytes(): number {
    return this.parts.options.maxInflightBytes / 4;
  }

  /** How many more bytes of ordinary commands may leave the queue now. */
  get roomBytes(): number {
    return Math.max(0, this.#windowBytes - this.logged.bytes);
  }

  /** Why there is no room for a new call; null if there is room. The `gated` calls of `VersionGate` count as pending. */
  rejection({ bytes, isUrgent, isRetry }: ApplyCall<R>, timeoutMs: number, gated: number): RaftError | null {
    const { memory, options } = this.parts;
    const { maxPendingProposals } = options;
    if (this.#hasReached(maxPendingProposals * (isUrgent ? urgentReserve : 1) - gated)) {
      return this.#noRoom(`${maxPendingProposals} commands of this node are pending`);
    }
    if (!memory.admits(bytes, isUrgent)) return this.#noRoom(memoryIsShort);
    if (isUrgent || isRetry) return null;
    const waitMs = this.#rate.waitMs(Math.max(0, this.lanes.ordinary.queue.bytes - this.roomBytes));
    if (waitMs <= Math.min(timeoutMs, Math.max(longWait.ms, timeoutMs * longWait.share))) return null;
    return this.#errors.of('wait', () => tooLate(waitMs));
  }

  /** A new ordinary call was accepted. */
  joined(call: ApplyCall<R>, timeoutMs: number): void {
    call.burst = this.#growth.joined(call.deadline, timeoutMs);
  }

  /** A batch has left its queue. */
  taken(calls: readonly ApplyCall<R>[]): void {
    this.#inFlight += calls.length;
    if (calls[0]?.isUrgent === false) this.#growth.served(calls.length);
  }

  /** This node's commands up to `index`, which left the queue at `takenAt`, are in the leader's log. */
  appended(index: number, takenAt: number): void {
    this.#trip.start(index, takenAt);
  }

  /** The entries up to `index` are applied. */
  applied(index: number, { now, totalBusyMs }: ApplyTimes): void {
    this.#progressAt = now;
    this.#busyMs = totalBusyMs;
    this.#trip.reached(index, now);
  }

  /** The new leader has another speed, and the entry that is being timed may never commit. */
  leaderChanged(): void {
    this.#rate.reset();
    this.#trip.cancel();
  }

  /** Rejects the queued calls that are too late. Call it in a flush with queued commands, before any batch is taken. */
  beginFlush(now: number): void {
    const { first } = this.lanes.ordinary.queue;
    if (first !== undefined) this.#measureBlocks(now, first.deadline);
    if (this.parts.replica.leader !== null) this.#shed(now);
  }

  /**
   * Adds up the time in which something other than a command blocked the event loop while a burst was queued. A node
   * flushes at least once per heartbeat, so a longer gap between two flushes shows such a block.
   */
  #measureBlocks(now: number, firstDeadline: number): void {
    this.#burstEndsAt ??= firstDeadline;
    if (now >= this.#burstEndsAt) return;
    const at = now - this.#busyMs;
    this.#blockedMs = this.#blocked.arrived(at);
    this.#blocked.expectAt(at + this.parts.options.heartbeatIntervalMs);
  }

  /** Updates the estimates. Call it after `beginFlush`, once the flush has passed on all the commands that it could. */
  endFlush(now: number): void {
    const { lanes, logged } = this;
    this.noteQueue(now);
    // Overdue batches take time and count no bytes, so they would make the rate seem too low.
    const hasRate = this.parts.replica.leader !== null && !logged.isOverdue(now);
    if (!hasRate || lanes.ordinary.queue.all.length === 0) this.#rate.reset();
    else this.#rate.sample(now - this.#blockedMs, logged.appliedBytes, this.#windowBytes);
    if (this.#rate.waitMs(1) > 0) this.#sweep();
  }

  /** Ends a burst or a flood that is over. Call it in a flush without queued commands, in place of the two above. */
  noteQueue(now: number): void {
    const isEmpty = this.lanes.ordinary.queue.all.length === 0;
    this.#growth.endTurn(now, isEmpty, this.window.hasHeldBack ? this.window.entries : 0);
    if (!isEmpty) return;
    this.#blocked.expectAt();
    this.#burstEndsAt = null;
  }

  #noRoom(why: string): RaftError {
    return this.#errors.of(why, () => overloaded(why, this.parts.options.heartbeatIntervalMs));
  }

  /** Whether `limit` calls are pending. */
  #hasReached(limit: number): boolean {
    const { lanes, logged } = this;
    if (lanes.queued + this.#inFlight < limit) return false;
    this.#sweep();
    const counted = logged.batches.filter(({ hasNoCallers, isSetAside }) => !hasNoCallers && !isSetAside);
    this.#inFlight = [...counted, ...lanes.forwarded].reduce((sum, { calls }) => sum + calls.length, 0);
    return lanes.queued + this.#inFlight >= limit;
  }

  /** Drops the calls that have timed out, at most once per heartbeat. */
  #sweep(): void {
    const { clock, options } = this.parts;
    const now = clock.now();
    if (now < this.#sweepAt) return;
    this.#sweepAt = now + options.heartbeatIntervalMs;
    for (const { queue } of this.lanes.both) queue.sweep();
    this.logged.sweep(this.window.isInUse);
  }

  /** Rejects late ordinary calls: at every flush those at the front of the queue, and every `lateCheckMs` all of them. */
  #shed(now: number): void {
    const { window, roomBytes } = this;
    const { queue } = this.lanes.ordinary;
    const checksAll = now >= this.#checkAt;
    if (!checksAll && this.#isFarFromLate(now, roomBytes)) return;
    const needsMs = neededMs(this.#trip.ms ?? 0);
    // A cluster that applies nothing is stalled and not overloaded. Its calls wait until their deadlines.
    const isServing = (this.#trip.ms !== null || window.isFull) && now - this.#progressAt <= needsMs;
    // A call that waits only for the write in flight is no sign of overload, however slow that write is.
    const isOverloaded = isServing && (window.hasHeldBack || queue.bytes > roomBytes);
    const mustYield = (call: ApplyCall<R>): boolean =>
      isTooLate(call.deadline - now, call.timeoutMs, needsMs) &&
      (this.#helpsNewest(call, now, needsMs) || this.#isHopeless(call, now));
    let bytesAhead = -roomBytes;
    let hasSettled = false;
    let error: RaftError | undefined;
    for (const call of queue.all) {
      if (!call.settled && !call.isInDoubt) {
        const waitMs = this.#rate.waitMs(bytesAhead);
        if ((waitMs > 0 && now + waitMs > call.deadline) || (isOverloaded && mustYield(call))) {
          error ??= tooLate(now - call.openedAt! + Math.max(waitMs, needsMs));
          this.parts.calls.reject(call, error);
        }
      }
      if (call.settled) hasSettled = true;
      else if (checksAll) bytesAhead += call.bytes;
      else break;
    }
    if (!checksAll) return;
    this.#checkAt = now + lateCheckMs;
    if (hasSettled) queue.sweep();
  }

  /** Whether the rejection of a late call makes room for a newer call that needs the room, and can still finish. */
  #helpsNewest({ burst, timeoutMs }: ApplyCall<R>, now: number, needsMs: number): boolean {
    const newest = this.lanes.ordinary.queue.all.at(-1)!;
    if (newest.settled || isTooLate(newest.deadline - now, newest.timeoutMs, needsMs)) return false;
    return this.#growth.isFloodedSince(burst, timeoutMs);
  }

  /**
   * Whether a call is about to time out behind a full work window, of which at least half is yet to be applied. A remote
   * client would take that timeout for an unknown outcome, so the call is rejected at the last checks before it.
   */
  #isHopeless({ deadline }: ApplyCall<R>, now: number): boolean {
    return (
      this.window.isFull && deadline - now < Math.min((this.#trip.ms ?? Number.POSITIVE_INFINITY) / 2, 2 * lateCheckMs)
    );
  }

  /** Whether the first call of the queue is so far from its deadline that it needs no estimate, as is usual. */
  #isFarFromLate(now: number, roomBytes: number): boolean {
    const { first } = this.lanes.ordinary.queue;
    return (
      first === undefined ||
      (roomBytes > 0 && !isTooLate(first.deadline - now, first.timeoutMs, Number.POSITIVE_INFINITY))
    );
  }
}

function tooLate(waitMs: number): RaftError {
  const why = `commands arrive faster than the cluster applies them, and it would wait for ${Math.round(waitMs)} ms`;
  return overloaded(why, Math.min(longWait.ms, Math.ceil(waitMs / 4)));
}
