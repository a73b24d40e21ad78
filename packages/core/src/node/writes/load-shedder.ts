import type { RaftError } from '../../contracts/errors.js';
import { overloaded } from '../loop/error-factories.js';
import type { Calls } from '../loop/pending-calls.js';
import { isTooLate, lateCheckMs, neededMs } from '../loop/too-late.js';
import { Backlog } from './backlog.js';
import type { ProposalQueue } from './proposal-queue.js';
import type { WorkWindow } from './work-window.js';

/**
 * A new call is rejected if its expected wait behind queued bytes exceeds both `ms` and this `share` of its timeout, or
 * exceeds the whole timeout.
 */
const longWait = { ms: 5_000, share: 1 / 6 };

/** Rejects the ordinary commands that could not finish in time, before they enter the log. */
export class LoadShedder<R> {
  readonly backlog = new Backlog();
  #checkAt = 0;

  constructor(
    private readonly calls: Calls,
    private readonly queue: ProposalQueue<R>,
    private readonly window: WorkWindow,
  ) {}

  /** Why a new call may not join the queue; null if it may. The log has room for `roomBytes` of the queue. */
  rejection(timeoutMs: number, roomBytes: number): RaftError | null {
    const waitMs = this.backlog.waitMs(Math.max(0, this.queue.bytes - roomBytes));
    return waitMs > Math.min(timeoutMs, Math.max(longWait.ms, timeoutMs * longWait.share)) ? tooLate(waitMs) : null;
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
    let bytesAhead = -roomBytes;
    let hasSettled = false;
    let error: RaftError | undefined;
    for (const call of queue.all) {
      if (!call.settled && !call.isInDoubt) {
        const waitMs = this.backlog.waitMs(bytesAhead);
        if ((waitMs > 0 && now + waitMs > call.deadline) || (isOverloaded && isTooLate(call, now, needsMs))) {
          error ??= tooLate(now - call.openedAt! + Math.max(waitMs, needsMs));
          this.calls.reject(call, error);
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
