import { type Clock, RaftError, type Timer } from '@raft/core';
import { Handlers } from './handlers.js';
import { afterRealDelay, Turns } from './real-time.js';
import { TimerQueue } from './timer-queue.js';

/** A pending call of `advance` or `through`. Time advances only while there is one. */
interface Goal {
  /** The goal is reached at this time, or earlier if `isMet`. */
  readonly at: number;
  isMet(): boolean;
  resolve(): void;
  reject(error: unknown): void;
}

/**
 * After this many event-loop iterations at one virtual instant, an endless loop is assumed. A write takes about three.
 */
const maxBusyTurns = 300_000;

/** A clock that runs pending work by itself, and moves to its next timer only on request and once that work is done. */
export class VirtualTime implements Clock {
  readonly handlers: Handlers;
  readonly #timers = new TimerQueue();
  readonly #turns = new Turns(() => this.#turn());
  readonly #goals = new Set<Goal>();
  /**
   * The pending timers of `setDualTimer`. They can fire in real time, so the process is kept alive while there are any.
   */
  readonly #dualTimers = new Set<Timer>();
  #deferred: (() => void)[] = [];
  #now = 0;
  #wallOffset: number;
  #busyTurns = 0;
  #isClosed = false;

  constructor(wallNow: number, handlerWaitMs: number) {
    this.#wallOffset = wallNow;
    this.handlers = new Handlers(handlerWaitMs, () => this.#wake());
  }

  now(): number {
    return this.#now;
  }

  wallNow(): number {
    return Math.floor(this.#wallOffset + this.#now);
  }

  setWall(wallNow: number): void {
    this.#wallOffset = wallNow - this.#now;
  }

  setTimer(callback: () => void, delayMs: number): Timer {
    const isDue = !(delayMs > 0);
    if (isDue) this.#wake();
    return this.#timers.add(this.#now + (isDue ? 0 : delayMs), callback);
  }

  /** Fires after the delay in virtual or in real time, whichever passes first. */
  setDualTimer(callback: () => void, delayMs: number): Timer {
    const cancel = (): void => {
      virtual.cancel();
      cancelReal();
      this.#dualTimers.delete(virtual);
      this.#wake();
    };
    const fire = (): void => {
      cancel();
      callback();
    };
    const virtual = this.setTimer(fire, delayMs);
    const cancelReal = afterRealDelay(delayMs, fire);
    this.#dualTimers.add(virtual);
    this.#wake();
    return { cancel };
  }

  defer(callback: () => void): void {
    this.#deferred.push(callback);
    this.#wake();
  }

  /** Resolves at the later time, once everything that is due by then is done. */
  advance(delayMs: number): Promise<void> {
    return this.#pursue(this.#now + delayMs, () => false);
  }

  /** Advances as far as `work` needs. */
  async through<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    const settled = (): void => {
      isSettled = true;
    };
    work.then(settled, settled);
    await this.#pursue(Number.POSITIVE_INFINITY, () => isSettled);
    return work;
  }

  close(): void {
    this.#isClosed = true;
    this.handlers.giveUp();
    this.#turns.close();
    for (const goal of this.#takeGoals()) goal.resolve();
  }

  #pursue(at: number, isMet: () => boolean): Promise<void> {
    if (this.#isClosed) return Promise.resolve();
    this.#busyTurns = 0;
    this.#wake();
    return new Promise((resolve, reject) => this.#goals.add({ at, isMet, resolve, reject }));
  }

  #wake(): void {
    if (!this.#isClosed) this.#turns.request();
  }

  /** Runs one step per event-loop iteration, so that its promise callbacks finish before the next step. */
  #turn(): void {
    if (this.#isClosed) return;
    if (this.#deferred.length > 0 || this.#timers.nextAt <= this.#now) this.#work();
    else if (this.#goals.size === 0 && this.#dualTimers.size === 0) this.#turns.rest();
    else if (this.#goals.size > 0 && !this.handlers.holdTime()) this.#moveOn();
  }

  #work(): void {
    this.#wake();
    if (this.#goals.size > 0 && ++this.#busyTurns > maxBusyTurns) this.#rejectGoals();
    const deferred = this.#deferred;
    this.#deferred = [];
    if (deferred.length === 0) this.#timers.fireNext();
    for (const callback of deferred) callback();
  }

  #moveOn(): void {
    this.#wake();
    let next = this.#timers.nextAt;
    for (const goal of this.#goals) {
      if (goal.at > this.#now && !goal.isMet()) next = Math.min(next, goal.at);
      else {
        this.#goals.delete(goal);
        return goal.resolve();
      }
    }
    if (next === Number.POSITIVE_INFINITY) return;
    this.#now = next;
    this.#busyTurns = 0;
    if (this.#timers.nextAt <= next) this.#timers.fireNext();
  }

  #rejectGoals(): void {
    const message =
      'virtual time cannot advance, because the cluster never becomes idle. Look for a loop that calls it without ever waiting, or a job that is retried without a delay';
    for (const goal of this.#takeGoals()) goal.reject(new RaftError('RAFT_TIMEOUT', message));
  }

  #takeGoals(): Goal[] {
    const goals = [...this.#goals];
    this.#goals.clear();
    return goals;
  }
}
