import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';

export interface FileWatchOptions {
  readonly paths: readonly string[];
  /** Polling interval in milliseconds. */
  readonly intervalMs: number;
  /**
   * Called when the files have changed. Resolves to false to be called again at the next poll. Never rejects.
   * @param isEdited whether their content differs from that at the last call
   */
  readonly onChange: (isEdited: boolean) => Promise<boolean>;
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
  /** Like `#handled`, but `repeat` leaves it. */
  #reported = '';
  /** By path: the digest of the content that had this stamp. */
  readonly #digests = new Map<string, { readonly stamp: string; readonly digest: string }>();

  constructor(options: FileWatchOptions) {
    this.#options = options;
    this.#timer = this.#schedulePoll();
  }

  /** Reports a change at the next poll, even if there is none. */
  repeat(): void {
    this.#handled = '';
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** The timer does not keep the process alive. */
  #schedulePoll(): NodeJS.Timeout {
    return setTimeout(() => void this.#poll(), this.#options.intervalMs).unref();
  }

  /** By its stamp alone, a file that is written again and again with the same content would never settle. */
  async #digestOf(path: string): Promise<string> {
    const stamp = await stampOf(path);
    const known = this.#digests.get(path);
    if (known?.stamp === stamp) return known.digest;
    try {
      const digest = createHash('sha256')
        .update(await readFile(path))
        .digest('hex');
      this.#digests.set(path, { stamp, digest });
      return digest;
    } catch {
      return 'unreadable';
    }
  }

  /** Whether a file has been written since the poll. It may then have been read in part, although it ends up the same. */
  async #wasWritten(): Promise<boolean> {
    const { paths } = this.#options;
    const stamps = await Promise.all(paths.map(stampOf));
    return paths.some((path, i) => stamps[i] !== this.#digests.get(path)?.stamp);
  }

  async #poll(): Promise<void> {
    const stamp = (await Promise.all(this.#options.paths.map((path) => this.#digestOf(path)))).join(' ');
    const isSettled = stamp === this.#seen;
    this.#seen = stamp;
    if (isSettled && stamp !== this.#handled && this.#timer !== undefined) {
      const isEdited = stamp !== this.#reported;
      this.#handled = stamp;
      this.#reported = stamp;
      if (!(await this.#options.onChange(isEdited)) || (await this.#wasWritten())) this.repeat();
    }
    if (this.#timer !== undefined) this.#timer = this.#schedulePoll();
  }
}
