import type { Clock, Timer } from '@raft/base';

/** The least time between two writes of one job's progress. */
const intervalMs = 250;

/** Coalesces the progress of one delivery: the first value is written at once, and then the latest of each interval. */
export class ProgressWriter {
  /** The last value that was set. */
  latest: unknown;
  readonly #clock: Clock;
  readonly #write: (value: unknown) => Promise<boolean>;
  #pending: { readonly value: unknown } | undefined;
  #writing: Promise<boolean> | undefined;
  #timer: Timer | undefined;
  #nextAt = Number.NEGATIVE_INFINITY;

  /** `write` must not reject. */
  constructor(clock: Clock, write: (value: unknown) => Promise<boolean>) {
    this.#clock = clock;
    this.#write = write;
  }

  /**
   * Sets the job's progress. Resolves to true if the value was written at once, and to false if the write is postponed
   * or fails.
   */
  async set(value: unknown): Promise<boolean> {
    this.latest = value;
    this.#pending = { value };
    return this.#continue() ?? false;
  }

  /** Writes the latest value now. */
  async flush(): Promise<void> {
    await this.#writing;
    await (this.#pending === undefined ? this.#writing : this.#send());
  }

  #continue(): Promise<boolean> | undefined {
    if (this.#pending === undefined || this.#writing !== undefined) return undefined;
    const waitMs = this.#nextAt - this.#clock.now();
    if (waitMs <= 0) return this.#send();
    this.#timer ??= this.#clock.setTimer(() => void this.#send(), waitMs);
    return undefined;
  }

  #send(): Promise<boolean> {
    const { value } = this.#pending!;
    this.#timer?.cancel();
    this.#timer = this.#pending = undefined;
    this.#writing = this.#write(value).finally(() => {
      this.#writing = undefined;
      this.#nextAt = this.#clock.now() + intervalMs;
      void this.#continue();
    });
    return this.#writing;
  }
}
