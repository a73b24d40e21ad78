import { closeSync, constants, existsSync, fstatSync, openSync, statSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { type Claim, claim } from './claim.js';
import { descriptorsOf } from './descriptors.js';
import type { StoreErrors } from './errors.js';

/** The part of `fs-native-extensions` that is used. Core has no dependencies, so each store loads it. */
interface FileLocks {
  /** Takes an exclusive lock that belongs to the descriptor. `false` when another descriptor holds it. */
  tryLock(descriptor: number): boolean;
}

export interface Ownership extends Claim {
  /**
   * Call this instead of `release` if the store could not be opened. It unlocks the owner file, and deletes it only if
   * this attempt created it.
   */
  readonly abandon: () => void;
}

/**
 * Claims `path` against all threads and processes, by a lock on an empty file: `PATH-owner`, or `OWNER` in a directory.
 *
 * The POSIX locks of SQLite, LevelDB and RocksDB belong to the process, which loses them when any thread closes any descriptor
 * of the file. So a second store must be rejected before it touches the library's files. This lock belongs to its descriptor,
 * which Node closes when the thread ends. The library's lock still excludes releases that have no owner file.
 */
export async function own(
  path: string,
  kind: 'file' | 'directory',
  errors: StoreErrors,
  importModule: (name: string) => Promise<unknown>,
): Promise<Ownership> {
  const locks = await loadLocks(importModule);
  const claimed = claim(path, kind, errors);
  const file = kind === 'file' ? `${claimed.path}-owner` : join(claimed.path, 'OWNER');
  const isNew = !existsSync(file);
  try {
    const descriptor = lock(file, locks, errors);
    const end = (removes: boolean): void => {
      if (removes) remove(file, descriptor);
      closeSync(descriptor);
      claimed.release();
    };
    return { path: claimed.path, release: () => end(true), abandon: () => end(isNew) };
  } catch (error) {
    claimed.release();
    throw errors.system(error);
  }
}

/**
 * Loads the native addon for file locks. Returns undefined if it is missing, as with musl or in a bundle, and on Bun
 * and Deno, which lack the libuv functions that it calls.
 */
async function loadLocks(importModule: (name: string) => Promise<unknown>): Promise<FileLocks | undefined> {
  if ('bun' in process.versions || 'deno' in process.versions) return undefined;
  return (await importModule('fs-native-extensions').catch(() => undefined)) as FileLocks | undefined;
}

function lock(file: string, locks: FileLocks | undefined, errors: StoreErrors): number {
  const descriptor = openSync(file, constants.O_RDWR | constants.O_CREAT, 0o600);
  try {
    // An owner deletes the file before it unlocks it, so check that the path still refers to the file that was just
    // locked.
    if (!(isAlone(file, descriptor, locks) && hasName(descriptor, file))) throw errors.inUse();
    return descriptor;
  } catch (error) {
    closeSync(descriptor);
    throw error;
  }
}

/**
 * Tries to lock the owner file, and returns whether this store has it to itself. Without native locks, it checks that
 * no other descriptor in this process has the file open, and leaves other processes to the library's own lock. Two
 * threads that start together may then both be rejected, but never both admitted.
 */
function isAlone(file: string, descriptor: number, locks: FileLocks | undefined): boolean {
  try {
    if (locks !== undefined) return locks.tryLock(descriptor);
  } catch {
    // The kernel or the file system has no such locks.
  }
  return descriptorsOf(file).every((other) => other === descriptor);
}

function hasName(descriptor: number, file: string): boolean {
  return fstatSync(descriptor).ino === statSync(file, { throwIfNoEntry: false })?.ino;
}

function remove(file: string, descriptor: number): void {
  try {
    // Delete the owner file only if it is still the one that was locked. If the directory was replaced, the path
    // belongs to another store.
    if (hasName(descriptor, file)) unlinkSync(file);
  } catch {
    // A leftover owner file is harmless: a crash leaves one too.
  }
}
