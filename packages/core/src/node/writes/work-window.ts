import type { ContextWith } from '../shared/shared-parts.js';
import { ApplyCost, ApplyCosts } from './apply-cost.js';
import type { WorkLimit } from './proposal-queue.js';
import { TripTimer } from './trip-timer.js';

/** The work that one node keeps in the log. All nodes together keep less than twice as much. */
const windowMs = 400;
/** For a caller with a short timeout the window is smaller, because its command waits behind all of it. */
const timeoutShare = 1 / 5;
/** On a slow network or disk the window lasts for this many commits, so that the state machine is never idle. */
const leastCommits = 4;
/** The window takes this many commands of a kind that was not measured yet. */
const firstCommands = 40;
/** If a commit takes longer, a first burst does not wait for that measurement, which would delay it noticeably. */
const fastCommitMs = 50;

export interface WorkWindowParts extends ContextWith<'driver'> {
  /** How long a commit takes by the network and the disk, for a node that has yet to time its own. */
  expectedCommitMs(): number;
}

/**
 * Bounds the time that the state machine needs for the commands in the log, because reads, urgent commands and
 * membership changes wait behind them. Further commands stay in the queue, where they can still be rejected.
 */
export class WorkWindow {
  readonly costs = new ApplyCosts();
  /** From the queue to the result. */
  readonly trip = new TripTimer();
  /** Whether the last request for room had to wait. */
  isFull = false;
  /** When an entry was last applied. */
  progressAt = Number.NEGATIVE_INFINITY;
  /** From the queue until the entry may be applied here. */
  readonly #commit = new TripTimer();
  /** The mean of the entries of all members. */
  readonly #anyEntry = new ApplyCost();
  #appliedIndex = Number.POSITIVE_INFINITY;
  #assumedMs = 0;
  readonly #parts: WorkWindowParts;

  constructor(parts: WorkWindowParts) {
    this.#parts = parts;
  }

  readonly #msOf = ({ isKnown, ms }: ApplyCost): number => (isKnown ? ms : Math.max(ms, this.#assumedMs));

  /** How much work this node may add for a caller with this timeout; null if it has to wait. */
  room(timeoutMs: number): WorkLimit | null {
    const commitMs = this.#commit.ms ?? this.#parts.expectedCommitMs();
    const fullMs = Math.max(Math.min(windowMs, timeoutShare * timeoutMs), leastCommits * commitMs);
    this.#assumedMs = commitMs < fastCommitMs ? fullMs / firstCommands : this.#anyEntry.ms;
    let entries = 0;
    let ownMs = 0;
    for (const cost of this.costs.all) {
      entries += cost.unapplied;
      ownMs += cost.unapplied * this.#msOf(cost);
    }
    const limitMs = this.#shareOf(fullMs, entries);
    // Waiting until half is free keeps the batches large, and each costs a sync. However slow the commands are, one more is
    // committed while the last is applied.
    this.isFull = ownMs > limitMs / 2 && entries > 1;
    return this.isFull ? null : { maxMs: limitMs - ownMs, msOf: this.#msOf };
  }

  /** This node's window shrinks by half of the work that the other members have in the log. */
  #shareOf(fullMs: number, ownEntries: number): number {
    const { log, configuration } = this.#parts.replica;
    const othersMs = Math.max(0, log.lastIndex - this.#appliedIndex - ownEntries) * this.#anyEntry.ms;
    // A member of an older release has no window. The others still get their share of the log that it fills.
    const loggedMs = Math.max(fullMs, Math.min(othersMs, this.trip.lastMs ?? 0));
    return Math.max(fullMs - othersMs / 2, loggedMs / Math.max(1, configuration.members.length));
  }

  /** This node's commands up to `index` are in the leader's log. */
  appended(index: number, takenAt: number): void {
    if (index <= this.#parts.replica.commit) return;
    this.#commit.start(index, takenAt);
    this.trip.start(index, takenAt);
  }

  /** The entries up to `index` may be applied. */
  committed(index: number): void {
    this.#commit.reached(index, this.#parts.clock.now());
  }

  /** The entries up to `index` are applied, and took these times. */
  applied(index: number, durationsMs: readonly number[], now: number): void {
    for (const ms of durationsMs) this.#anyEntry.add(ms);
    this.#appliedIndex = index;
    this.progressAt = now;
    this.trip.reached(index, now);
    if (this.isFull) this.#parts.driver.wake();
  }

  /** The timed entries may never commit. */
  leaderChanged(): void {
    this.#commit.cancel();
    this.trip.cancel();
  }
}
