import { unwatchFile, watchFile } from 'node:fs';

/**
 * Polls files, which also works for replaced files and mounted volumes. A change is reported after one more interval
 * without changes, because the file may still be being written.
 */
export class FileWatch {
  #settling: NodeJS.Timeout | undefined;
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

  /** Reports a change again after an interval. */
  repeat(): void {
    if (!this.#isStopped) this.#changed();
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#settling);
    for (const file of this.#files) unwatchFile(file, this.#changed);
  }

  readonly #changed = (): void => {
    clearTimeout(this.#settling);
    this.#settling = setTimeout(this.#onChange, this.#intervalMs).unref();
  };
}
