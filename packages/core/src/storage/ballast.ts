import { randomBytes } from 'node:crypto';
import { appendFile, readdir, rm, stat, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import type { DiskSpace } from '@raft/base';
import { diskSpaceAt } from './disk-space.js';

const KiB = 1024;
const MiB = 1024 * KiB;
/**
 * The base size of the ballast file, which is enough space to open an empty store. It is also the smallest step by
 * which the file grows.
 */
const minBytes = 512 * KiB;
const usualMaxBytes = 32 * MiB;
/** The most bytes that the file frees while the store is open. */
const reliefBytes = 2 * MiB;
/** With less free space than this, the next write may fail. */
const criticalBytes = 64 * KiB;

export interface BallastOptions {
  /** Whether the path of the store is a file or a directory. */
  readonly kind: 'file' | 'directory';
  /** The most bytes that the storage library writes when it opens a store after a crash. */
  readonly recoveryBytes: number;
}

async function sizeOf(file: string): Promise<number> {
  return (await stat(file).catch(() => undefined))?.size ?? 0;
}

/**
 * A placeholder file that reserves space, and frees it when the disk is full: every library needs free space to open
 * its files and to compact them. The file is twice the size of the store, up to 32 MiB or `recoveryBytes`, and never
 * takes more space than it leaves free.
 *
 * No method fails because of the file: a store works without it.
 */
export class Ballast {
  readonly #store: string;
  readonly #file: string;
  readonly #isDirectory: boolean;
  readonly #recoveryBytes: number;
  /** A promise chain that runs the changes of the ballast file one at a time. It never rejects. */
  #changes: Promise<void> = Promise.resolve();
  /**
   * Whether the file was already shrunk because the disk is full. That happens only once until space is free again, so
   * that the rest stays reserved for the next start.
   */
  #hasRelieved = false;
  #borrowers = 0;
  /** The free bytes when the file was last resized. */
  #fittedAtBytes = 0;

  constructor(store: string, { kind, recoveryBytes }: BallastOptions) {
    this.#recoveryBytes = recoveryBytes;
    this.#store = store;
    this.#isDirectory = kind === 'directory';
    this.#file = this.#isDirectory ? join(store, 'BALLAST') : `${store}-ballast`;
  }

  /** Resolves when no change of the file is under way. */
  get idle(): Promise<void> {
    return this.#changes;
  }

  /** Runs work that needs free space. If the disk may be too full, the ballast file is released for that time. */
  async lendTo<T>(work: () => Promise<T>): Promise<T> {
    this.#borrowers++;
    try {
      await this.#change(() => this.#releaseIfNeeded());
      return await work();
    } finally {
      this.#borrowers--;
      this.#fittedAtBytes = 0;
    }
  }

  /** Whether `adjust` can be skipped: the disk has room, and about as much as before, so the store has not grown. */
  isFittedTo({ freeBytes }: DiskSpace): boolean {
    return freeBytes > usualMaxBytes && Math.abs(freeBytes - this.#fittedAtBytes) < minBytes / 4;
  }

  /** Resizes the ballast file according to the store's size and the free space. */
  adjust(): Promise<void> {
    return this.#change(async () => {
      if (this.#borrowers === 0) await this.#fit(await diskSpaceAt(this.#store), await sizeOf(this.#file));
    });
  }

  #change(change: () => Promise<void>): Promise<void> {
    this.#changes = this.#changes.then(change).catch(() => {});
    return this.#changes;
  }

  async #releaseIfNeeded(): Promise<void> {
    const size = await sizeOf(this.#file);
    if (size === 0) return;
    const { freeBytes } = await diskSpaceAt(this.#store);
    if (freeBytes < size + 2 * (await this.#storeBytes())) await rm(this.#file);
  }

  async #fit({ freeBytes, totalBytes }: DiskSpace, size: number): Promise<void> {
    this.#fittedAtBytes = freeBytes;
    if (freeBytes < criticalBytes) {
      if (!this.#hasRelieved) await truncate(this.#file, size - Math.min(reliefBytes, Math.floor(size / 2)));
      this.#hasRelieved = true;
      return;
    }
    if (freeBytes > size + 2 * reliefBytes) this.#hasRelieved = false;
    const available = freeBytes + size;
    // The file may exceed an eighth of the disk only if that leaves a little more than a node's default reserve free.
    const spare = Math.max(totalBytes / 8, available - Math.min(160 * MiB, (5 * totalBytes) / 16));
    const limit = Math.min(Math.max(this.#recoveryBytes, usualMaxBytes), spare, available / 2);
    if (size > 0 && size + minBytes > limit) return;
    const wanted = Math.floor(Math.min(limit, minBytes + 2 * (await this.#storeBytes())));
    if (size > 0 && size + minBytes > wanted) return;
    // Random bytes, so that the file takes its full size on a compressing file system too.
    const chunk = randomBytes(minBytes);
    for (let missing = wanted - size; missing > 0; missing -= chunk.length) {
      await appendFile(this.#file, chunk.subarray(0, missing), { mode: 0o600 });
    }
  }

  async #storeBytes(): Promise<number> {
    const store = this.#store;
    const files = this.#isDirectory ? (await readdir(store)).map((name) => join(store, name)) : [store, `${store}-wal`];
    const sizes = await Promise.all(files.filter((file) => file !== this.#file).map(sizeOf));
    return sizes.reduce((sum, size) => sum + size, 0);
  }
}
