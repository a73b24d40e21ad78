import { stat } from 'node:fs/promises';

export interface FileWatchOptions {
  readonly paths: readonly string[];
  /** Polling interval in milliseconds. */
  readonly intervalMs: number;
  /** Called when the files have changed. Resolves to false to be called again at the next poll. Never rejects. */
  readonly onChange: () => Promise<boolean>;
}

/** Changes whenever the file is written or replaced, also through a symbolic link. */
async function stampOf(path: string): Promise<string> {
  try {
    const { ino, size, mtimeNs, ctimeNs } = await stat(path, { bigint: true });
    return [ino, size, mtimeNs, ctimeNs].join();
  } catch {
    return 'not there';
  }
}

/**
 * Polls files, because change notifications are unreliable for mounted secrets, network file systems and replaced
 * files. A change is reported once two polls agree, so that a file is not read while it is being written.
 */
export class FileWatch {
  readonly #options: FileWatchOptions;
  #timer: NodeJS.Timeout | undefined;
  #seen = '';
  #handled = '';

  constructor(options: FileWatchOptions) {
    this.#options = options;
    this.#timer = this.#schedulePoll();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** The timer does not keep the process alive. */
  #schedulePoll(): NodeJS.Timeout {
    return setTimeout(() => void this.#poll(), this.#options.intervalMs).unref();
  }

  async #poll(): Promise<void> {
    const stamp = (await Promise.all(this.#options.paths.map(stampOf))).join(' ');
    const isSettled = stamp === this.#seen;
    this.#seen = stamp;
    if (isSettled && stamp !== this.#handled && this.#timer !== undefined && (await this.#options.onChange())) {
      this.#handled = stamp;
    }
    if (this.#timer !== undefined) this.#timer = this.#schedulePoll();
  }
}
