import type { RaftError } from '../../contracts/errors.js';
import { RecentErrors } from '../../util/recent-errors.js';
import { overloaded } from '../loop/error-factories.js';
import { isTooLate, lateCheckMs, neededMs } from '../loop/too-late.js';
import type { ContextWith } from '../shared/shared-parts.js';
import type { ApplyCall } from './apply-call.js';
import { Backlog } from './backlog.js';
import { BlockedTime } from './blocked-time.js';
import type { ProposalQueue } from './proposal-queue.js';
import { QueueGrowth } from './queue-growth.js';
import type { WorkWindow } from './work-window.js';

/**
 * A new call is rejected if its expected wait behind queued bytes exceeds both `ms` and this `share` of its timeout, or
 * exceeds the whole timeout.
 */
const longWait = { ms: 5_000, share: 1 / 6 };

/** Rejects the ordinary commands that could not finish in time, before they enter the log. */
export class LoadShedder<R> {
  readonly backlog = new Backlog();
  readonly growth = new QueueGrowth();
  readonly #blocked = new BlockedTime();
  readonly #errors: RecentErrors;
  #checkAt = 0;

  constructor(
    private readonly parts: ContextWith<'calls'>,
    private readonly queue: ProposalQueue<R>,
    private readonly window: WorkWindow,
  ) {
    this.#errors = new RecentErrors(parts.clock);
  }

  /** Why a new call may not join the queue; null if it may. The log has room for `roomBytes` of the queue. */
  rejection(timeoutMs: number, roomBytes: number): RaftError | null {
    const waitMs = this.backlog.waitMs(Math.max(0, this.queue.bytes - roomBytes));
    if (waitMs <= Math.min(timeoutMs, Math.max(longWait.ms, timeoutMs * longWait.share))) return null;
    return this.#errors.of('wait', () => tooLate(waitMs));
  }

  /** The rejection of a new call at one of the node's limits. */
  noRoom(why: string): RaftError {
    return this.#errors.of(why, () => overloaded(why, this.parts.options.heartbeatIntervalMs));
  }

  /** Call it at each flush while commands are queued. */
  beginTurn(now: number): void {
    const { first } = this.queue;
    const { heartbeatIntervalMs } = this.parts.options;
    if (first !== undefined) this.#blocked.flushed(now, this.window.busyMs, heartbeatIntervalMs, first.deadline);
  }

  /** Updates `backlog`, on a time that leaves out the blocks. `appliedBytes` is null while it shows no true rate. */
  sampleRate(now: number, appliedBytes: number | null, leastBytes: number): void {
    if (appliedBytes === null || this.queue.all.length === 0) this.backlog.reset();
    else this.backlog.sample(now - this.#blocked.totalMs, appliedBytes, leastBytes);
  }

  /** A flush has passed on all the commands that it could. */
  endTurn(now: number): void {
    const isEmpty = this.queue.all.length === 0;
    this.growth.endTurn(now, isEmpty);
    if (isEmpty) this.#blocked.queueEmptied();
  }

  /** Checks the calls that leave the queue next, and now and then all of them. */
  shed(now: number, roomBytes: number): void {
    const { queue, window } = this;
    const checksAll = now >= this.#checkAt;
    if (!checksAll && this.#isFarFromLate(now, roomBytes)) return;
    const needsMs = neededMs(window.trip.ms ?? 0);
    // A cluster that applies nothing is stalled and not overloaded. Its calls wait until their deadlines.
    const isServing = (window.trip.ms !== null || window.isFull) && now - window.progressAt <= needsMs;
    // A call that waits only for the write in flight is no sign of overload, however slow that write is.
    const isOverloaded = isServing && (window.isInUse || queue.bytes > roomBytes);
    const mustYield = (call: ApplyCall<R>): boolean =>
      isTooLate(call, now, needsMs) && (this.#helpsNewest(call, now, needsMs) || this.#isHopeless(call, now));
    let bytesAhead = -roomBytes;
    let hasSettled = false;
    let error: RaftError | undefined;
    for (const call of queue.all) {
      if (!call.settled && !call.isInDoubt) {
        const waitMs = this.backlog.waitMs(bytesAhead);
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

  /** Whether the rejection of a late call makes room for a newer one that needs it, and can still finish. */
  #helpsNewest({ burst, timeoutMs }: ApplyCall<R>, now: number, needsMs: number): boolean {
    const newest = this.queue.all.at(-1)!;
    if (newest.settled || isTooLate(newest, now, needsMs)) return false;
    return this.growth.isFloodedSince(burst, timeoutMs);
  }

  /**
   * Whether a call is about to time out behind a full work window, of which at least half is yet to be applied. A remote
   * client would take that timeout for an unknown outcome, so the call is rejected at the last checks before it.
   */
  #isHopeless({ deadline }: ApplyCall<R>, now: number): boolean {
    const { isFull, trip } = this.window;
    return isFull && deadline - now < Math.min((trip.ms ?? Number.POSITIVE_INFINITY) / 2, 2 * lateCheckMs);
  }

  /** The usual case, in which the next call needs no estimate. */
  #isFarFromLate(now: number, roomBytes: number): boolean {
    const { first } = this.queue;
    return first === undefined || (roomBytes > 0 && !isTooLate(first, now, Number.POSITIVE_INFINITY));
  }
}

function tooLate(waitMs: number): RaftError {
  const why = `commands arrive faster than the cluster applies them, and it would wait for ${Math.round(waitMs)} ms`;
  return overloaded(why, Math.min(longWait.ms, Math.ceil(waitMs / 4)));
}
