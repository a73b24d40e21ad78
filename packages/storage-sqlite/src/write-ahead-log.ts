import { closeSync, constants, fdatasync, fdatasyncSync, openSync } from 'node:fs';
import { promisify } from 'node:util';

/** Read-write, because Windows syncs only such files. Without access times: each read after a write would update the inode. */
function openLog(path: string): number {
  try {
    return openSync(path, constants.O_RDWR | (constants.O_NOATIME ?? 0));
  } catch {
    // Only the owner of a file may use O_NOATIME.
    return openSync(path, 'r+');
  }
}

/**
 * SQLite's write-ahead log, opened a second time to sync commits. SQLite would use `fsync`, as the drivers build it, which
 * also waits for the time of the last change: where the file system has a journal, that is a second commit, of the journal.
 * `fdatasync` waits for the bytes and the length, which is all that a recovery reads. On macOS Node makes it `F_FULLFSYNC`.
 *
 * This sync is what `synchronous = FULL` adds to `NORMAL` (sqlite.org/pragma.html#pragma_synchronous): those around a
 * checkpoint stay with SQLite. The file is the same for as long as the connection is open, and SQLite has no lock on it
 * that a second descriptor could drop.
 */
export class WriteAheadLog {
  readonly path: string;
  readonly descriptor: number;

  /** @param database a file to which a connection is open */
  constructor(database: string) {
    this.path = `${database}-wal`;
    this.descriptor = openLog(this.path);
  }

  /** Makes every commit so far durable. */
  sync(): void {
    fdatasyncSync(this.descriptor);
  }

  /** As `sync`, while the event loop goes on. */
  syncInThread(): Promise<void> {
    return promisify(fdatasync)(this.descriptor);
  }

  close(): void {
    closeSync(this.descriptor);
  }
}
