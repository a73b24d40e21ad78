import { RaftError } from '@raft/base';
import { BlockedTime, isTooLate, lateCheckMs, neededMs, QueueGrowth, realNow, setTimer } from '@raft/base/internal';
import type { RequestChannel } from './channel.js';
import type { Call } from './pending.js';
import type { CallQueue } from './queue.js';

/**
 * Above this timeout, a node lets a command queue for a sixth of it, and no longer for a fixed time. A shortened one
 * would make it reject the later part of an import that fits.
 */
const maxShortenedMs = 30_000;
const blockCheckMs = 100;

/** Rejects the late calls of a flood that waits behind a full window, to make room for later ones. */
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
  readonly #growth = new QueueGrowth();
  /** A block of this process does not count as response time, except in a flood, whose calls must allow for the next one. */
  readonly #blocked = new BlockedTime();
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
    call.burst = this.#growth.joined(call.deadline.real, call.timeoutMs);
  }

  /** The window has taken all that it can. `lastId` is the last attempt that it took now, or 0. */
  sent(lastId: number, now: number): void {
    this.#isFull = this.#queue.first !== undefined;
    this.#measureBlocks(now);
    this.#growth.endTurn(now, !this.#isFull);
    if (this.#timedId !== 0) return;
    this.#timedId = lastId;
    this.#timedSince = now - this.#blocked.totalMsAt(now);
  }

  answered(id: number): void {
    this.#hasProgress = true;
    this.#growth.served(1);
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
    const needsMs = neededMs(this.#tripMs);
    const isShortOfTime = (call: Call): boolean => isTooLate(call.deadline.real - now, call.timeoutMs, needsMs);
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
    this.#checkAt = now + lateCheckMs;
    for (const call of this.#queue.all) rejects(call);
  }

  #measureBlocks(now: number): void {
    if (this.#blocked.isMeasuring || this.#queue.first === undefined || this.#growth.isFlooded) return;
    this.#blocked.expectAt(now + blockCheckMs);
    setTimer(() => {
      const firedAt = realNow();
      this.#blocked.arrived(firedAt);
      this.#measureBlocks(firedAt);
    }, blockCheckMs);
  }

  /** Whether a call that is short of time has to give way to later ones. */
  #mustYield(call: Call, now: number): boolean {
    if (call.isInDoubt || call.isUrgent) return false;
    // A deadline that has passed is about to end the call, or to be extended because of a block.
    if (call.isExtended || call.deadline.real <= now) return false;
    return this.#growth.isFloodedSince(call.burst, call.timeoutMs);
  }
}

function tooLate(retryAfterMs: number): RaftError {
  const why = 'calls arrive faster than the cluster serves them, and this one could not finish in time';
  const message = `${why}; nothing happened, try again after ${retryAfterMs} ms`;
  return new RaftError('RAFT_OVERLOADED', message, { details: { retryAfterMs } });
}
