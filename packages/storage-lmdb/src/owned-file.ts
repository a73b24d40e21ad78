import { closeSync, constants, fstatSync, openSync, statSync } from 'node:fs';
import { type Claim, claim, otherStoreType, type StoreErrors, storeTypeOfFile } from '@raft/core/storage';
import { tryLock } from 'fs-native-extensions';

/**
 * Locks a file, creating it if needed, and returns the unlock function. The lock belongs to the descriptor: the kernel
 * releases it when the process exits, and other uses of the file in this process do not.
 */
export function lockFile(path: string, errors: StoreErrors): () => void {
  let descriptor: number | undefined;
  try {
    const locked = openSync(path, constants.O_RDWR | constants.O_CREAT, 0o600);
    descriptor = locked;
    // A compacting store replaces the file and then releases the lock, so check that it is still the same file.
    if (tryLock(locked) && fstatSync(locked).ino === statSync(path).ino) return () => closeSync(locked);
    throw errors.inUse();
  } catch (error) {
    if (descriptor !== undefined) closeSync(descriptor);
    throw errors.system(error);
  }
}

/**
 * Creates the data file if needed, and claims it. The data file is locked too, because the first release checks no
 * other lock. Not on Windows, where the lock would block LMDB itself.
 */
export function ownFile(path: string, errors: StoreErrors): Claim {
  const claimed = claim(path, 'file', errors);
  try {
    // Before the file is opened for the lock: closing it again would drop that of a SQLite store in another thread.
    if (storeTypeOfFile(claimed.path) === 'sqlite') throw otherStoreType('sqlite', errors);
    if (process.platform === 'win32') return claimed;
    const unlock = lockFile(claimed.path, errors);
    return {
      path: claimed.path,
      release() {
        unlock();
        claimed.release();
      },
    };
  } catch (error) {
    claimed.release();
    throw error;
  }
}
