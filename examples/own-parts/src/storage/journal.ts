import * as fs from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { StoreErrors } from '@raft/core/storage';
import { bodiesIn, headerBytes, toFrame } from './frames.js';

// Node has no file locks. This package has them, but no types.
const require = createRequire(import.meta.url);
const { tryLock }: { tryLock(descriptor: number): boolean } = require('fs-native-extensions');

/**
 * An append-only file, `journal`, of which `synced` records the durable length. A bad frame beyond that length is a write that a
 * crash has torn. One within it is corruption.
 */
export class Journal {
  readonly #descriptors: number[] = [];
  readonly #journal: number;
  readonly #synced: number;
  #length = 0;

  /** Passes each stored body to `replay`. If it throws, nothing stays open. */
  constructor(directory: string, errors: StoreErrors, replay: (body: Buffer) => void) {
    try {
      makeDirectory(directory);
      this.#journal = this.#open(join(directory, 'journal'));
      // The kernel releases this lock when the process dies. A file that holds a process id would outlast a crash.
      if (!tryLock(this.#journal)) throw errors.inUse();
      this.#synced = this.#open(join(directory, 'synced'));
      syncDirectory(directory);
      this.#recover(errors, replay);
    } catch (error) {
      this.close();
      throw errors.system(error);
    }
  }

  append(body: Buffer): void {
    const frame = toFrame(body);
    writeAt(this.#journal, frame, this.#length);
    this.#length += frame.length;
  }

  sync(): void {
    fs.fdatasyncSync(this.#journal);
    // Only after that sync, so that it never claims too much.
    writeAt(this.#synced, toFrame(Buffer.from(String(this.#length))), 0);
    fs.fdatasyncSync(this.#synced);
  }

  close(): void {
    for (const descriptor of this.#descriptors.splice(0)) fs.closeSync(descriptor);
  }

  #open(file: string): number {
    const descriptor = fs.openSync(file, fs.constants.O_RDWR | fs.constants.O_CREAT, 0o600);
    this.#descriptors.push(descriptor);
    return descriptor;
  }

  #recover(errors: StoreErrors, replay: (body: Buffer) => void): void {
    for (const body of bodiesIn(fs.readFileSync(this.#journal))) {
      replay(body);
      this.#length += headerBytes + body.length;
    }
    const [syncedLength = 0] = bodiesIn(fs.readFileSync(this.#synced));
    if (this.#length < Number(syncedLength)) {
      throw errors.corrupt(`only ${this.#length} of ${syncedLength} synced bytes are intact`);
    }
    // Cut a torn end off for good, or what is left of it could follow a later frame.
    fs.ftruncateSync(this.#journal, this.#length);
    fs.fsyncSync(this.#journal);
  }
}

/** One call may write only a part, as on a disk that is nearly full. */
function writeAt(descriptor: number, bytes: Buffer, position: number): void {
  let done = 0;
  while (done < bytes.length) done += fs.writeSync(descriptor, bytes, done, bytes.length - done, position + done);
}

function makeDirectory(directory: string): void {
  const parent = dirname(directory);
  if (fs.existsSync(directory) || parent === directory) return;
  makeDirectory(parent);
  fs.mkdirSync(directory, { recursive: true, mode: 0o700 });
  syncDirectory(parent);
}

/** A new name survives a power cut only once its directory is synced. Windows cannot do that. */
function syncDirectory(directory: string): void {
  if (process.platform === 'win32') return;
  const handle = fs.openSync(directory, 'r');
  try {
    fs.fsyncSync(handle);
  } finally {
    fs.closeSync(handle);
  }
}
