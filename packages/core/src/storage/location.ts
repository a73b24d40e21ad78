import { realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { StoreErrors } from './errors.js';

interface OpenFile {
  readonly path: string;
  readonly realPath: string;
  readonly id: string;
}

/** Device and inode. Null if there is no such file, and undefined if the system does not say. */
function idOf(path: string): string | null | undefined {
  try {
    const { dev, ino } = statSync(path, { bigint: true });
    return `${dev}:${ino}`;
  } catch (error) {
    return ['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '') ? null : undefined;
  }
}

function isInPlace({ path, realPath, id }: OpenFile): boolean {
  let found = idOf(path);
  // The path may go through a symbolic link that a deploy has removed. That is harmless if the real path still has the
  // file.
  if (found === null) found = idOf(realPath);
  return found === undefined || found === id;
}

/**
 * Notices that the files of an open store were removed, moved or replaced. The system lets a process write to such
 * files, but the next start would not find the writes, and another process can open a second store at the same path.
 */
export class StoreLocation {
  #files: readonly OpenFile[];

  constructor(
    private readonly path: string,
    private readonly errors: StoreErrors,
  ) {
    this.#files = this.#find();
  }

  /** Throws `RAFT_STORAGE_FAILED`, with `details.removed` set, if a file of the store is no longer at its path. */
  check(): void {
    if (this.#files.every(isInPlace)) return;
    const message =
      'its files were removed or replaced while it was open. If they were moved, put them back before the next ' +
      'start. Keep the data directory outside of what a deploy or a cleanup replaces';
    throw this.errors.make('RAFT_STORAGE_FAILED', message, { details: { removed: true } });
  }

  /** Runs work in which the store may replace its own files. */
  async whileReplacing(work: () => Promise<void>): Promise<void> {
    const before = this.#files;
    this.#files = [];
    try {
      await work();
    } finally {
      const after = this.#find();
      this.#files = after.length < before.length ? before : after;
    }
  }

  /** Lists the files that the library keeps open. While they are open, no new file can reuse their inodes. */
  #find(): OpenFile[] {
    return [this.path, `${this.path}-wal`, join(this.path, 'LOCK')].flatMap((path) => {
      const id = idOf(path);
      return typeof id === 'string' ? [{ path, realPath: realpathSync(path), id }] : [];
    });
  }
}
