/** The database as a file: its lock, its copies, and its atomic replacement. */
import * as fs from 'node:fs';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { type Connection, connect } from './connection.js';

const chunkBytes = 1024 * 1024;
const sizeOf = (path: string): number => fs.statSync(path, { throwIfNoEntry: false })?.size ?? 0;

export class DatabaseFile {
  db!: Connection;
  /** The time of the entry, while one is applied. */
  time: number | undefined;
  /** Where a restore or a migration prepares the next database. */
  readonly #draft: string;
  /** For copies. It stays open, because closing any descriptor of the file would release SQLite's lock. */
  #descriptor: number | undefined;
  /** Identifies the snapshot for which the file is kept unchanged. */
  #reader: symbol | undefined;

  constructor(readonly path: string) {
    this.#draft = `${path}.restoring`;
  }

  open(): void {
    // SQLite would create a database and delete that WAL, which may hold the latest data of a file that was moved.
    if (sizeOf(this.path) === 0 && sizeOf(`${this.path}-wal`) > 0) {
      throw new Error('it is missing, but its -wal file is there. Put the database back, or move that file with it');
    }
    // SQLite would let all users read a new database. It gives the WAL the mode of the file.
    if (!fs.existsSync(this.path)) fs.writeFileSync(this.path, '', { mode: 0o600 });
    this.db = connect(this.path, { now: () => this.time ?? Date.now() });
    this.db.exec('PRAGMA locking_mode = EXCLUSIVE');
    if (this.db.sql("SELECT max(name = '_raft') AS isAdopted FROM sqlite_schema")[0]!.isAdopted === 0) {
      throw new Error('it has data that the other members would never get. Move it elsewhere, and adopt it');
    }
    this.db.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA journal_size_limit = 8388608');
    // After a kill or a failed sync, the WAL may be only in the system's cache. This writes its pages again.
    this.db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
    this.removeDraft();
    this.#descriptor = fs.openSync(this.path, 'r');
  }

  /** Streams the file itself. While SQLite's own checkpoints are off, later writes change only its WAL. */
  async *stream(): AsyncGenerator<Uint8Array> {
    const reader = Symbol();
    this.#reader = reader;
    try {
      this.db.exec('PRAGMA wal_checkpoint(TRUNCATE); PRAGMA wal_autocheckpoint = 0');
      const buffer = Buffer.allocUnsafe(chunkBytes);
      for (let position = 0; this.#reader === reader;) {
        const { bytesRead } = await promisify(fs.read)(this.#descriptor!, buffer, 0, buffer.length, position);
        if (bytesRead === 0 && this.#reader === reader) return;
        position += bytesRead;
        yield buffer.subarray(0, bytesRead);
      }
      throw new Error('the database was closed, replaced or captured again during the snapshot');
    } finally {
      if (this.#reader === reader) this.db.exec('PRAGMA wal_autocheckpoint = 1000');
    }
  }

  async writeDraft(bytes: AsyncIterable<Uint8Array>): Promise<void> {
    // This sync leaves little to do for the later one, which blocks the event loop.
    const draft = fs.createWriteStream(this.#draft, { mode: 0o600, flush: true });
    // A pipeline can fail while its file is still being opened, which would create the draft after its removal.
    await pipeline(bytes, draft).finally(() => new Promise((closed) => draft.close(closed)));
  }

  /** Copies the database to the draft, and gives each change a new connection to that. */
  changeDraft(changes: ((db: Connection) => void)[]): void {
    const buffer = Buffer.allocUnsafe(chunkBytes);
    for (let position = 0, bytes = 1; bytes > 0; position += bytes) {
      bytes = fs.readSync(this.#descriptor!, buffer, 0, buffer.length, position);
      fs.appendFileSync(this.#draft, buffer.subarray(0, bytes), { mode: 0o600 });
    }
    // Moving the WAL into the file instead would spoil a running snapshot.
    fs.copyFileSync(`${this.path}-wal`, `${this.#draft}-wal`);
    for (const change of changes) {
      const copy = connect(this.#draft, { now: () => this.time ?? Date.now() });
      try {
        // This leaves nothing in a WAL, which the rename would not move.
        copy.exec('PRAGMA synchronous = OFF; PRAGMA journal_mode = DELETE');
        change(copy);
        if (copy.inTransaction()) throw new Error('a script has BEGIN without COMMIT');
      } finally {
        copy.close();
      }
    }
  }

  /** A crash leaves the old database or the new one. */
  replaceByDraft(): void {
    const { mode } = fs.fstatSync(this.#descriptor!);
    // Some mounts give all files one mode, and refuse to set it.
    if (fs.statSync(this.#draft).mode !== mode) fs.chmodSync(this.#draft, mode);
    sync(this.#draft);
    // The old WAL must be gone for good before the rename: SQLite would apply it to the new file.
    this.db.exec('PRAGMA journal_mode = DELETE');
    this.close();
    sync(dirname(this.path));
    fs.renameSync(this.#draft, this.path);
    sync(dirname(this.path));
    this.open();
  }

  removeDraft(): void {
    for (const suffix of ['', '-journal', '-wal', '-shm']) fs.rmSync(this.#draft + suffix, { force: true });
  }

  close(): void {
    this.db?.close();
    if (this.#descriptor !== undefined) fs.closeSync(this.#descriptor);
    this.#descriptor = this.#reader = undefined;
  }
}

/** Makes a file, or the names in a directory, survive a power cut. */
export function sync(path: string): void {
  const isDirectory = fs.statSync(path).isDirectory();
  if (isDirectory && process.platform === 'win32') return;
  const descriptor = fs.openSync(path, isDirectory ? 'r' : 'r+');
  try {
    fs.fsyncSync(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}
