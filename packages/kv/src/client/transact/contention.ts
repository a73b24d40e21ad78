/**
 * Reduces conflicts on a hot key. Each conflict wastes a log entry, and one caller could lose every time.
 *
 * Within a process, transactions on the same key take turns in the order of their calls, so each process has one
 * contender. Between processes, one that commits many times in a row pauses briefly. If another process commits during
 * that gap, the first backs off for about as long as its streak has lasted.
 */
import type { Clock } from '@raft/core';

/** A function that runs for longer loses its turn, because it may hang, or wait for another transaction. */
const turnMs = 1_000;
const maxPauseMs = 250;
/** A process leaves a gap after this many commits without one, and then after twice as many, up to the last number. */
const commitsPerGap = { first: 16, last: 1_024 };
/** A gap lasts this share of the time since the one before. */
const gapShare = 1 / 6;
const rememberedKeys = 1_000;

/** What this process knows of one key. */
interface KeyState {
  /** Resolves when every call that has joined the line so far has finished its turn. */
  last: Promise<void> | undefined;
  /** The revision of this process's last commit that wrote the key. */
  revision: number;
  /**
   * The current run of consecutive commits: their number, when the run began and ended, and when it last left a gap and
   * will leave the next.
   */
  streak: { count: number; readonly since: number; until: number; gapAt: number; gapAfter: number } | undefined;
}

/** By node and complete key. */
const states = new WeakMap<object, Map<string, KeyState>>();

function stateOf(node: object, key: string): KeyState {
  const known = states.get(node) ?? new Map<string, KeyState>();
  states.set(node, known);
  const state = known.get(key) ?? { last: undefined, revision: 0, streak: undefined };
  // A Map keeps its order, so the first key is the one that was used longest ago.
  known.delete(key);
  known.set(key, state);
  if (known.size > rememberedKeys) known.delete(known.keys().next().value!);
  return state;
}

/** One call's place in the lines of some keys. It joins all of them at once, so no two calls wait for each other. */
export class Turn {
  /** Resolves when those ahead have finished. */
  readonly ready: Promise<unknown>;
  readonly #states: readonly KeyState[];
  readonly #clock: Clock;
  #release = (): void => {};
  #conflicts = 0;

  constructor(node: object, keys: readonly string[], clock: Clock) {
    this.#clock = clock;
    this.#states = keys.map((key) => stateOf(node, key));
    this.ready = Promise.all(this.#states.map(({ last }) => last));
    const released = new Promise<void>((resolve) => {
      this.#release = resolve;
    });
    // A call that gives up while it waits must not let the next one overtake those ahead.
    const finished = this.ready.then(() => released);
    for (const state of this.#states) state.last = finished;
  }

  /** Whether this process has written one of the keys since `revision`, so that a commit would fail. */
  isStale(revision: number): boolean {
    return this.#states.some((state) => state.revision > revision);
  }

  /** Keeps the turn while the function runs again. */
  async during<T>(work: Promise<T>): Promise<T> {
    const timer = this.#clock.setTimer(this.#release, turnMs);
    return work.finally(() => timer.cancel());
  }

  /** How long to wait before a commit. The reads are done, so the commit fails if another process uses the gap. */
  gapMs(startedAt: number): number {
    const [state, now] = [this.#states[0], this.#clock.now()];
    if (state?.streak === undefined) return 0;
    const { streak } = state;
    // The key has been idle for longer than a run takes.
    if (startedAt - streak.until > (streak.until - streak.since) / streak.count) state.streak = undefined;
    if (state.streak === undefined || streak.count < streak.gapAfter) return 0;
    const ms = Math.min(maxPauseMs, gapShare * (now - streak.gapAt));
    streak.gapAt = now + ms;
    streak.gapAfter += Math.min(streak.gapAfter, commitsPerGap.last);
    return ms;
  }

  committed(revision: number, startedAt: number): void {
    for (const state of this.#states) state.revision = revision;
    const [state] = this.#states;
    if (state === undefined) return;
    state.streak ??= { count: 0, since: startedAt, until: 0, gapAt: startedAt, gapAfter: commitsPerGap.first };
    state.streak.count++;
    state.streak.until = this.#clock.now();
  }

  /** Returns how long to wait after a conflict. In virtual time a commit takes none, and so nothing waits. */
  conflictMs(commitMs: number): number {
    const [state] = this.#states;
    const hadMs = state?.streak === undefined ? 0 : state.streak.until - state.streak.since;
    if (state !== undefined) state.streak = undefined;
    const backoffMs = Math.random() * commitMs * Math.min(2 ** ++this.#conflicts, 16);
    return commitMs === 0 ? 0 : Math.min(maxPauseMs, hadMs + backoffMs);
  }

  end(): void {
    this.#release();
  }
}
