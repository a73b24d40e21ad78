import { RaftError } from '@raft/core';
import { realNow } from '@raft/wire/client';
import { BlockedTime } from './blocked-time.js';
import type { RequestChannel } from './channel.js';
import type { Call } from './pending.js';
import type { CallQueue } from './queue.js';

/** How often the whole queue is checked. */
const checkMs = 100;
const maxMarginMs = 1_000;
/**
 * Above this timeout, a node lets a command queue for a sixth of it, and no longer for a fixed time. A shortened one
 * would make it reject the later part of an import that fits.
 */
const maxShortenedMs = 30_000;

/** The state of a queue after the turn in which a call joined it. The calls of a burst share one, so none follows another. */
export interface QueueMark {
  surplus: number;
  /** The total time in which the event loop had been blocked. */
  blockedMs: number;
}

/**
 * Rejects late calls that wait behind a full window, to make room for later ones. The rules are the node's:
 *
 * - A call is late if it has waited for half of its timeout, and has less time left than responses take, with a margin.
 * - The queue is flooded once more calls have arrived than were answered while a late one waited, and until it is empty.
 */
export class LoadShedder {
  /** The shorter of the last two response times, so that one pause does not count. */
  #tripMs = 0;
  #lastTripMs = 0;
  /** The attempt that is being timed; 0 if there is none. */
  #timedId = 0;
  #timedSince = 0;
  #isFull = false;
  #hasProgress = false;
  #checkAt = 0;
  /** The calls that have joined the queue, less the responses. */
  #surplus = 0;
  #mark: QueueMark | null = null;
  #isFlooded = false;
  /** A block of this process counts neither as a call's wait nor as response time, because the node was not the cause. */
  readonly #blocked = new BlockedTime(() => this.#queue.first !== undefined);
  readonly #channel: RequestChannel;
  readonly #queue: CallQueue<Call>;

  constructor(channel: RequestChannel, queue: CallQueue<Call>) {
    this.#channel = channel;
    this.#queue = queue;
  }

  /** The timeout to send. For a call that has waited, the node must know how little time is left. */
  timeoutOf(call: Call, now: number): number {
    const hasWaited = this.#isFull || call.isInDoubt;
    return hasWaited && call.timeoutMs <= maxShortenedMs ? call.leftMsAt(now) : call.timeoutMs;
  }

  joined(call: Call): void {
    this.#surplus++;
    this.#mark ??= { surplus: Number.POSITIVE_INFINITY, blockedMs: Number.POSITIVE_INFINITY };
    call.mark = this.#mark;
  }

  /** The window has taken all that it can. `lastId` is the last attempt that it took now, or 0. */
  sent(lastId: number, now: number): void {
    this.#isFull = this.#queue.first !== undefined;
    if (this.#isFull) this.#blocked.measure(now);
    else this.#isFlooded = false;
    const blockedMs = this.#blocked.totalMsAt(now);
    if (this.#mark !== null) {
      this.#mark.surplus = this.#surplus;
      this.#mark.blockedMs = blockedMs;
      this.#mark = null;
    }
    if (this.#timedId !== 0) return;
    this.#timedId = lastId;
    this.#timedSince = now - blockedMs;
  }

  answered(id: number): void {
    this.#hasProgress = true;
    this.#surplus--;
    if (id !== this.#timedId) return;
    const now = realNow();
    const ms = now - this.#blocked.totalMsAt(now) - this.#timedSince;
    this.#tripMs = Math.min(ms, this.#lastTripMs);
    this.#lastTripMs = ms;
    this.#timedId = 0;
  }

  /** The attempts in flight were given up. */
  rewound(): void {
    this.#timedId = 0;
    this.#isFull = false;
  }

  /** Checks the calls that are sent next, and now and then all of them. A node that responds to nothing is not overloaded. */
  shed(now: number): void {
    if (!this.#isFull || !this.#hasProgress) return;
    this.#hasProgress = false;
    const needsMs = this.#tripMs + Math.min(this.#tripMs, maxMarginMs) + checkMs;
    const isShortOfTime = (call: Call): boolean => call.deadline.real - now < Math.min(needsMs, call.timeoutMs / 2);
    const { last } = this.#queue;
    // If even the newest call cannot finish, a rejection helps nobody.
    if (last === undefined || isShortOfTime(last)) return;
    let error: RaftError | undefined;
    const rejects = (call: Call | undefined): boolean => {
      if (call === undefined || !isShortOfTime(call) || !this.#mustYield(call, now)) return false;
      error ??= tooLate(Math.ceil(Math.min(needsMs, 5_000)));
      this.#channel.pending.reject(call, error);
      return true;
    };
    while (rejects(this.#queue.first)) {
      // A rejected call leaves the queue.
    }
    if (now < this.#checkAt) return;
    this.#checkAt = now + checkMs;
    for (const call of this.#queue.all) rejects(call);
  }

  /** Whether a call that is short of time has to give way to later ones. */
  #mustYield({ mark, deadline, timeoutMs, isInDoubt, isUrgent, isExtended }: Call, now: number): boolean {
    if (mark === null || isInDoubt || isUrgent || isExtended) return false;
    const leftMs = deadline.real - now;
    const blockedMs = Math.max(0, this.#blocked.totalMsAt(now) - mark.blockedMs);
    // A deadline that has passed is about to end the call, or to be extended because of a block.
    if (leftMs <= 0 || leftMs + blockedMs >= timeoutMs / 2) return false;
    this.#isFlooded ||= this.#surplus > mark.surplus;
    return this.#isFlooded;
  }
}

function tooLate(retryAfterMs: number): RaftError {
  const why = 'calls arrive faster than the cluster serves them, and this one could not finish in time';
  const message = `${why}; nothing happened, try again after ${retryAfterMs} ms`;
  return new RaftError('RAFT_OVERLOADED', message, { details: { retryAfterMs } });
}
