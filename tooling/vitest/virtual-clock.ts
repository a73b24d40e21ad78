import { performance } from 'node:perf_hooks';
import type { Clock, Timer } from '@raft/core';

interface Armed {
  readonly at: number;
  /** `isUnref`: it stands for a timer of Node that does not keep the process alive. */
  readonly callback: (() => void) & { readonly isUnref?: boolean };
}

/** Idle event-loop iterations before time advances. */
const quietTurns = 3;

/**
 * Virtual time that jumps to the next timer once all pending work is done. Test results do not depend on the machine's
 * load.
 */
class VirtualClock implements Clock {
  time = 0;
  private quiet = 0;
  timers: Armed[] = [];
  private turning = false;
  /** Time stands still while one of these is true. */
  readonly holds = new Set<() => boolean>();

  now(): number {
    return this.time;
  }

  wallNow(): number {
    return 1_700_000_000_000 + this.time;
  }

  setTimer(callback: () => void, delayMs: number): Timer {
    const armed = { at: this.time + Math.max(0, delayMs), callback };
    const behind = this.timers.findIndex(({ at }) => at > armed.at);
    this.timers.splice(behind === -1 ? this.timers.length : behind, 0, armed);
    this.turn();
    return {
      cancel: () => {
        this.timers = this.timers.filter((timer) => timer !== armed);
      },
    };
  }

  defer(callback: () => void): void {
    setImmediate(() => {
      this.quiet = 0;
      callback();
    });
  }

  private turn(): void {
    if (this.turning || this.timers.length === 0) return;
    this.turning = true;
    setImmediate(() => {
      this.turning = false;
      this.quiet = this.holds.size > 0 && [...this.holds].some((holds) => holds()) ? 0 : this.quiet + 1;
      if (this.quiet > quietTurns) this.fireNext();
      this.turn();
    });
  }

  private fireNext(): void {
    const next = this.timers.shift();
    if (next === undefined) return;
    this.quiet = 0;
    this.time = Math.max(this.time, next.at);
    next.callback();
  }
}

const virtual = new VirtualClock();

/** The time of all nodes of a test file. */
export const clock: Clock = virtual;

/** For real I/O, which takes no virtual time. Returns the function that removes the condition. */
export function holdTimeWhile(condition: () => boolean): () => void {
  virtual.holds.add(condition);
  return () => virtual.holds.delete(condition);
}

export function whileTimeStands<T>(work: Promise<T>): Promise<T> {
  return work.finally(holdTimeWhile(() => true));
}

/** Lets time pass without firing timers, as synchronous work does. */
export function block(ms: number): void {
  virtual.time += ms;
}

export function timersThatKeepAlive(): readonly unknown[] {
  return virtual.timers.filter(({ callback }) => callback.isUnref !== true);
}

export function dropTimers(): void {
  virtual.timers = [];
  // Differences of whole numbers are exact.
  virtual.time = Math.ceil(virtual.time);
}

export interface UntilOptions {
  /** What is awaited, for the message. Default: the source text of the check. */
  readonly what?: string;
  /** In the nodes' time. Default two minutes. */
  readonly withinMs?: number;
  /**
   * In real time, for when no timer is armed and virtual time cannot advance. Default: shortly before the test's
   * timeout.
   */
  readonly withinRealMs?: number;
  /** Runs between two checks. Default: one iteration of the event loop. */
  readonly step?: () => Promise<unknown>;
}

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Polls until `check` holds. Rejects at the deadline, and says what was awaited. */
export async function until(check: () => boolean, options: UntilOptions = {}): Promise<void> {
  const { what, withinMs = 120_000, withinRealMs = 50_000, step = nextTurn } = options;
  const start = clock.now();
  const realStart = performance.now();
  for (let steps = 1; !check(); steps++) {
    const ms = clock.now() - start;
    const realMs = performance.now() - realStart;
    if (ms > withinMs || realMs > withinRealMs) {
      throw new Error(
        `still false after ${Math.round(ms)} virtual ms (${Math.round(realMs)} real ms): ${what ?? check}`,
      );
    }
    await step();
    // In a long wait, checks would cost more than the nodes' work.
    if (steps > 2_000 && step === nextTurn) for (let turn = 0; turn < 15; turn++) await step();
  }
}

/** Resolves after `delayMs` of the nodes' time. */
export function after(delayMs: number): Promise<void> {
  return new Promise((resolve) => clock.setTimer(resolve, delayMs));
}
