import type { Clock } from '@raft/base';
import { setRealTimer } from '@raft/base/internal';

const sliceMs = 2;
/**
 * The length of a pause, as a multiple of the preceding slice of work. A write needs several event-loop iterations and
 * a disk sync, so yielding for one iteration would not let it through.
 */
const restPerSlice = 3;
/**
 * The longest pause. A very long step was probably waiting, for example for a slow reader, and did not block other
 * work.
 */
const maxRestMs = 50;
/** A node counts as idle once it has applied no entry for this long. */
const idleAfterMs = 100;

/**
 * Await this between two steps of background work. Within a time slice it returns undefined, because a promise for each
 * tiny step would be costly.
 */
export type Pause = () => Promise<void> | undefined;

/**
 * Runs background work, such as a snapshot, in short slices that take a quarter of the time. An idle node only yields
 * to the event loop between slices. So does a node in virtual time, where a test would wait forever for a pause to end.
 */
export class TimeSlicer {
  readonly #clock: Clock;
  readonly #resting = new Set<() => void>();
  #busyUntil = Number.NEGATIVE_INFINITY;
  #isHurried = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Marks the node as busy for `idleAfterMs`, during which background work pauses between its slices. Call it when
   * entries were applied.
   */
  markBusy(): void {
    this.#busyUntil = this.#clock.now() + idleAfterMs;
  }

  /** Call when the node is stopping. Ends the current pauses, and prevents further ones. */
  hurry(): void {
    this.#isHurried = true;
    for (const resume of this.#resting) resume();
  }

  /** Starts the first time slice of a background task. The task does not pause while `isLate` returns true. */
  begin(isLate: () => boolean = () => false): Pause {
    let resumedAt = this.#clock.now();
    const beginSlice = (): undefined => {
      resumedAt = this.#clock.now();
    };
    return () => {
      const workedMs = this.#clock.now() - resumedAt;
      if (workedMs < sliceMs) return undefined;
      if (this.#isHurried || isLate()) return beginSlice();
      return this.#rest(Math.min(maxRestMs, restPerSlice * workedMs)).then(beginSlice);
    };
  }

  /** Like `begin`, for a task that commands wait for. It only yields to the event loop between its slices. */
  beginWithoutRests(): Pause {
    let resumedAt = this.#clock.now();
    return () => {
      if (this.#clock.now() - resumedAt < sliceMs) return undefined;
      return new Promise<void>((resolve) => this.#clock.defer(resolve)).then(() => {
        resumedAt = this.#clock.now();
      });
    };
  }

  #rest(restMs: number): Promise<void> {
    return new Promise((resolve) => {
      const resume = (): void => {
        timer?.cancel();
        this.#resting.delete(resume);
        resolve();
      };
      const timer = this.#clock.now() < this.#busyUntil ? setRealTimer(this.#clock, resume, restMs) : undefined;
      if (timer === undefined) this.#clock.defer(resolve);
      else this.#resting.add(resume);
    });
  }
}
