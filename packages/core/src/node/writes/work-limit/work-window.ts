import type { ContextWith } from '../../shared/shared-parts.js';
import { TripTimer } from '../../telemetry/trip-timer.js';
import { ApplyCost, ApplyCosts } from './apply-cost.js';

/** The state machine's time for the commands that a node keeps in the log, if no other member writes. */
const windowMs = 400;
/**
 * If other members write too, a node fills the log up to a multiple of the window. The multiple grows from `first` for a
 * new call to `last` at the call's deadline: from 200 ms to 1 s.
 */
const level = { first: 0.5, last: 2.5 };
/** The part of the window that is divided equally between the members, so that none is shut out. */
const equalShare = 1 / 4;
/** For a caller with a short timeout the window is smaller, because its command waits behind all of it. */
const timeoutShare = 1 / 5;
/** On a slow network or disk the window lasts for this many commits, so that the state machine is never idle. */
const leastCommits = 4;
/** The window takes this many commands of a kind that was not measured yet. */
const firstCommands = 40;
/** If a commit takes longer than this, a first burst does not wait for its kind to be measured, which would delay the burst. */
const fastCommitMs = 50;
/** A past stall of the disk counts as a commit of at most this length, so that reads still wait about a second at most. */
const maxPastCommitMs = 350;
/** How long a full window may leave the state machine idle: 5 ms for each 100 ms of earlier work, up to `maxMs`. */
const idle = { share: 0.05, maxMs: 200 };

/** A limit of the time that the state machine needs for a batch. */
export interface WorkLimit {
  readonly maxMs: number;
  msOf(cost: ApplyCost): number;
}

export interface Room extends WorkLimit {
  /** The commands have waited for the state machine, and not only for a commit. */
  readonly hasWaited: boolean;
}

interface Sizes {
  /** The window of a single writer. */
  readonly fullMs: number;
  /** The smallest window that keeps the state machine busy. */
  readonly leastMs: number;
  /** The work of all members up to which this node may fill the log. */
  readonly levelMs: number;
}

export interface WorkWindowParts extends ContextWith<'driver'> {
  /** How long a commit takes by the network and the disk, for a node that has not timed a commit yet. */
  expectedCommitMs(): number;
  /** Whether another member has no window. This node's window would then protect nobody, and starve its own callers. */
  hasUnboundedWriter(): boolean;
}

/**
 * Bounds the time that the state machine needs for the commands in the log, because reads, urgent commands and
 * membership changes wait behind them. Further commands stay in the queue, where they can still be rejected.
 * A stop or an outage can fail a queued command that would have succeeded in the log, so `limitApplyBacklog` can turn it off.
 */
export class WorkWindow {
  readonly costs = new ApplyCosts();
  /** The time of a commit: from the queue until the entry may be applied here. */
  readonly #commit = new TripTimer(2);
  /** The time of a commit over the last eight commits, which shows a disk that stalls now and then. */
  readonly #slowCommit = new TripTimer(8);
  /** The time from an entry's commit until the entry is applied, for the entries of all members. */
  readonly #lag = new TripTimer(1);
  /** The mean cost of an entry, over the entries of all members. */
  readonly #anyEntry = new ApplyCost();
  #appliedIndex = Number.POSITIVE_INFINITY;
  #assumedMs = 0;
  /** Whether the last request for room had to wait. */
  #isFull = false;
  #hasHeldBack = false;
  #idleBudgetMs = 0;
  readonly #parts: WorkWindowParts;

  constructor(parts: WorkWindowParts) {
    this.#parts = parts;
  }

  readonly #msOf = ({ isKnown, ms }: ApplyCost): number => (isKnown ? ms : Math.max(ms, this.#assumedMs));

  /** How long an entry of any member takes. */
  readonly usualMs = (): number => this.#anyEntry.ms;

  get isFull(): boolean {
    return this.#isFull;
  }

  /** Whether the window has been full since the queue was last empty. */
  get hasHeldBack(): boolean {
    return this.#hasHeldBack && this.isInUse;
  }

  /** How many commands this node has in the log. */
  get entries(): number {
    return this.costs.all.reduce((sum, cost) => sum + cost.unapplied, 0);
  }

  /** Whether ordinary commands need `room`. */
  get isInUse(): boolean {
    return this.#parts.options.limitApplyBacklog === true && !this.#parts.hasUnboundedWriter();
  }

  /** How much work this node may add for a call that has used this share of its timeout; null if it has to wait. */
  room(timeoutMs: number, usedShare: number): Room | null {
    const { ownMs, limitMs, commitMs } = this.#usage(timeoutMs, usedShare);
    const wasFull = this.#isFull;
    // Waiting until half of the window is free keeps the batches large, and each batch costs a sync. However slow the
    // commands are, the next command is committed while the previous one is applied.
    this.#isFull = ownMs > limitMs / 2 && this.entries > 1;
    if (this.#isFull) {
      this.#hasHeldBack = true;
      if (!wasFull) for (const cost of this.costs.all) cost.mark();
      return null;
    }
    const workedMs = wasFull ? this.costs.all.reduce((sum, cost) => sum + cost.msSinceMark, 0) : 0;
    if (wasFull) this.#correctCosts(workedMs, commitMs);
    return { maxMs: limitMs - ownMs, msOf: this.#msOf, hasWaited: workedMs > commitMs };
  }

  /** Whether these queued commands can all enter the log without waiting for the state machine. */
  takesAll(calls: readonly { readonly cost: ApplyCost | null }[], timeoutMs: number): boolean {
    if (this.#hasHeldBack) return false;
    const { ownMs, limitMs } = this.#usage(timeoutMs, 0);
    let leftMs = limitMs / 2 - ownMs;
    return calls.every(({ cost }) => {
      if (cost !== null) leftMs -= this.#msOf(cost);
      return leftMs >= 0;
    });
  }

  /** The work that this node has in the log, and the most work that it may have there. */
  #usage(timeoutMs: number, usedShare: number): { ownMs: number; limitMs: number; commitMs: number } {
    const pastMs = Math.min(this.#slowCommit.ms ?? 0, maxPastCommitMs);
    const commitMs = Math.max(pastMs, this.#commit.ms ?? this.#parts.expectedCommitMs());
    const usualMs = Math.min(windowMs, timeoutShare * timeoutMs);
    const leastMs = leastCommits * commitMs;
    const fullMs = Math.max(usualMs, leastMs);
    this.#assumedMs = commitMs < fastCommitMs ? fullMs / firstCommands : this.#anyEntry.ms;
    const { entries } = this;
    const ownMs = this.costs.all.reduce((sum, cost) => sum + cost.unapplied * this.#msOf(cost), 0);
    const levelMs = usualMs * (level.first + (level.last - level.first) * usedShare);
    const othersMs = Math.max(0, this.#parts.replica.log.lastIndex - this.#appliedIndex - entries) * this.#anyEntry.ms;
    const limitMs = this.#shareOf({ fullMs, leastMs, levelMs }, othersMs);
    return { ownMs, limitMs, commitMs };
  }

  /**
   * If a full window held less work than a commit takes, the estimates are too high, or these commands are only a gap between
   * costly ones. So the estimates start again only once the idle time matters.
   */
  #correctCosts(workedMs: number, commitMs: number): void {
    const idleMs = Math.max(0, commitMs - workedMs);
    this.#idleBudgetMs = Math.min(idle.maxMs, this.#idleBudgetMs + idle.share * workedMs - idleMs);
    if (this.#idleBudgetMs > 0) return;
    this.#idleBudgetMs = 0;
    for (const cost of this.costs.all) cost.restartAtMark();
  }

  /**
   * This node gets what the other members leave below its level. That level rises as its first call waits, so the calls
   * that have used most of their timeouts go first, whichever member has them.
   */
  #shareOf({ fullMs, leastMs, levelMs }: Sizes, othersMs: number): number {
    const { replica, clock } = this.#parts;
    if (othersMs === 0) return fullMs;
    // The members' windows cannot explain a lag of two windows, so this member applies more slowly than the others. Each of
    // its batches waits for that whole lag, so it gets a larger share.
    const isBehind = this.#lag.latestMs(clock.now()) > 2 * Math.max(windowMs, fullMs);
    const sharedMs = isBehind ? Math.max(fullMs, othersMs) : Math.max(equalShare * fullMs, leastMs);
    // The second limit keeps the window small if the other entries are only a few renewals of leases.
    const leftMs = Math.min(Math.max(leastMs, levelMs) - othersMs, fullMs + othersMs);
    return Math.max(leftMs, sharedMs / Math.max(1, replica.configuration.members.length));
  }

  queueEmptied(): void {
    this.#isFull = false;
    this.#hasHeldBack = false;
    this.#idleBudgetMs = 0;
  }

  /** This node's commands up to `index` are in the leader's log. */
  appended(index: number, takenAt: number): void {
    this.#commit.start(index, takenAt);
    this.#slowCommit.start(index, takenAt);
  }

  /** The entries up to `index` may be applied. */
  committed(index: number): void {
    const now = this.#parts.clock.now();
    this.#commit.reached(index, now);
    this.#slowCommit.reached(index, now);
    this.#lag.start(index, now);
  }

  /** The entries up to `index` are applied, and took these times. */
  applied(index: number, durationsMs: readonly number[], now: number): void {
    let totalMs = 0;
    for (const ms of durationsMs) totalMs += ms;
    if (durationsMs.length > 0) this.#anyEntry.add(totalMs, durationsMs.length);
    this.#appliedIndex = index;
    this.#lag.reached(index, now);
    if (this.#isFull) this.#parts.driver.wake();
  }

  /** The timed entries may never commit. */
  leaderChanged(): void {
    this.#commit.cancel();
    this.#slowCommit.cancel();
  }
}
