import {
  accessSync,
  type BigIntStats,
  chmodSync,
  closeSync,
  constants,
  fsyncSync,
  mkdirSync,
  openSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { dirname, resolve } from 'node:path';
import { storeTypesIn } from '@raft/base/internal';
import type { StoreErrors } from './errors.js';
import { otherStoreType, storeTypeOfFile } from './store-type.js';

/**
 * The files and directories that stores of this thread have open, by device and inode.
 *
 * Libraries use POSIX locks, which exclude other processes but not a second copy of a library in the same process.
 * Worse, a process that closes any descriptor of a file loses its locks on it, so a second store must be rejected
 * before it touches the file. Other threads and other copies of this module have sets of their own: see `own`.
 */
const claimed = new Set<string>();

/** Makes the names in a directory durable. Windows neither needs it nor can open a directory. */
export function syncDirectory(directory: string): void {
  if (process.platform === 'win32') return;
  const descriptor = openSync(directory, 'r');
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/** Makes the content and the name of a file durable. */
export function syncFile(path: string): void {
  const descriptor = openSync(path, 'r+');
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
  syncDirectory(dirname(path));
}

/** The directories that have gained a name by a recursive `mkdir` of `directory`, which returned `firstCreated`. */
export function* parentsOfCreated(directory: string, firstCreated: string | undefined): Generator<string> {
  if (firstCreated === undefined) return;
  const oldest = resolve(dirname(firstCreated));
  for (let parent = dirname(directory); ; parent = dirname(parent)) {
    yield parent;
    if (resolve(parent) === oldest || parent === dirname(parent)) return;
  }
}

/** Creates the directory with its parents, and makes each new one survive a power cut. */
function createDirectory(directory: string): void {
  const firstCreated = mkdirSync(directory, { recursive: true, mode: 0o700 });
  for (const parent of parentsOfCreated(directory, firstCreated)) syncDirectory(parent);
}

/** Creates an empty file unless there is one; an existing one is not opened, which would drop this process's locks. */
function createFile(path: string): void {
  createDirectory(dirname(path));
  try {
    closeSync(openSync(path, 'wx', 0o600));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
}

/**
 * Closes an existing file or directory that all users may open. LevelDB creates its files as the umask says, so only
 * their directory protects them. A directory with the sticky bit, such as `/tmp`, is not the store's alone.
 */
function keepOthersOut(path: string, { mode, uid }: BigIntStats): void {
  const isOpenToAll = (mode & 0o007n) !== 0n;
  const isShared = (mode & 0o1000n) !== 0n;
  if (!isOpenToAll || isShared || Number(uid) !== process.getuid?.()) return;
  try {
    chmodSync(path, Number(mode & 0o6700n));
  } catch {
    // Some mounts give all files one mode, and refuse to set it.
  }
}

/** A file where a directory is expected, or the reverse, may be the data of another type of store. */
function rejectOtherShape(path: string, kind: 'file' | 'directory', errors: StoreErrors): void {
  const found = statSync(path, { bigint: true, throwIfNoEntry: false });
  if (found === undefined || found.isDirectory() === (kind === 'directory')) return;
  if (claimed.has(`${found.dev}:${found.ino}`)) throw errors.inUse();
  const type = found.isDirectory() ? storeTypesIn(path)[0] : found.isFile() ? storeTypeOfFile(path) : undefined;
  if (type !== undefined) throw otherStoreType(type, errors);
}

/** A store's right to its file or directory, in this thread. */
export interface Claim {
  /** The real path, with links resolved. */
  readonly path: string;
  readonly release: () => void;
}

/** Claims a location that is not a file, by a unique name. Returns a function that releases it. */
export function claimName(name: string, errors: StoreErrors): () => void {
  if (claimed.has(name)) throw errors.inUse();
  claimed.add(name);
  return () => claimed.delete(name);
}

/** Creates what is missing of `path` and claims it. Throws `RAFT_STORAGE_UNAVAILABLE` when that cannot be done. */
export function claim(path: string, kind: 'file' | 'directory', errors: StoreErrors): Claim {
  try {
    rejectOtherShape(path, kind, errors);
    if (kind === 'file') createFile(path);
    else createDirectory(path);
    const found = statSync(path, { bigint: true });
    if (found.isDirectory() !== (kind === 'directory')) {
      throw errors.refused(`this is not a ${kind}. Choose another path`);
    }
    accessSync(path, constants.R_OK | constants.W_OK);
    keepOthersOut(path, found);
    const release = claimName(`${found.dev}:${found.ino}`, errors);
    return { path: realpathSync(path), release };
  } catch (error) {
    throw errors.system(error);
  }
}
