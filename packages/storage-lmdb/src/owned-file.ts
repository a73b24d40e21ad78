import { closeSync, constants, fstatSync, openSync, statSync } from 'node:fs';
import { type Claim, claim, type StoreErrors } from '@raft/core/storage';
import { tryLock } from 'fs-native-extensions';

/**
 * Locks a file, which is created unless it is there, and gives the function that ends this. The lock belongs to the
 * descriptor, so that the kernel releases it when this process ends, and nothing else that happens to the file in this
 * process does.
 */
export function lockFile(path: string, errors: StoreErrors): () => void {
  let descriptor: number | undefined;
  try {
    const locked = openSync(path, constants.O_RDWR | constants.O_CREAT, 0o600);
    descriptor = locked;
    // A store that is being compacted puts another file in the place of this one, and lets go of the lock then.
    if (tryLock(locked) && fstatSync(locked).ino === statSync(path).ino) return () => closeSync(locked);
    throw errors.inUse();
  } catch (error) {
    if (descriptor !== undefined) closeSync(descriptor);
    throw errors.system(error);
  }
}

/**
 * Creates a data file unless it is there, and claims it. It is locked too, because the first release knows no other lock;
 * but not on Windows, where a lock would keep LMDB itself from the file.
 */
export function ownFile(path: string, errors: StoreErrors): Claim {
  const claimed = claim(path, 'file', errors);
  if (process.platform === 'win32') return claimed;
  try {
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
