import { unwatchFile, watchFile } from 'node:fs';
import { maxTimerMs } from '../schema/value-type.js';

/**
 * Polls files, which also works for replaced files and mounted volumes. A change is reported after one more interval
 * without changes, because the file may still be being written.
 */
export class ConfigWatch {
  #settling: NodeJS.Timeout | undefined;
  #retry: NodeJS.Timeout | undefined;
  #isStopped = false;
  readonly #files: readonly string[];
  readonly #intervalMs: number;
  readonly #onChange: () => void;

  constructor(files: readonly string[], intervalMs: number, onChange: () => void) {
    this.#files = files;
    this.#intervalMs = intervalMs;
    this.#onChange = onChange;
    // The watch must not keep the process alive.
    for (const file of files) watchFile(file, { interval: intervalMs, persistent: false }, this.#changed);
    // The files may have changed before the first poll.
    this.#changed();
  }

  /** Reports a change again after `intervals` polling intervals, unless a change is reported earlier. */
  repeat(intervals = 1): void {
    clearTimeout(this.#retry);
    const delayMs = Math.min(intervals * this.#intervalMs, maxTimerMs);
    if (!this.#isStopped) this.#retry = setTimeout(() => this.report(), delayMs).unref();
  }

  /** Reports a change now. If a file may still be being written, its own report follows instead. */
  report(): void {
    clearTimeout(this.#retry);
    if (this.#settling === undefined) this.#onChange();
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#retry);
    clearTimeout(this.#settling);
    for (const file of this.#files) unwatchFile(file, this.#changed);
  }

  readonly #changed = (): void => {
    clearTimeout(this.#settling);
    this.#settling = setTimeout(() => {
      this.#settling = undefined;
      this.report();
    }, this.#intervalMs).unref();
  };
}
