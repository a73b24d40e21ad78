import type { Storage } from '@raft/base';
import { isMethod } from '@raft/base/internal';
import { ignoringFailure } from '../util/release.js';
import { checkReadable } from './readable.js';
import { isCorruption } from './record.js';

export interface OpenedStorage {
  /** The store has lost synced writes, and shows an earlier state. It reports this again until `acceptLoss`. */
  readonly lostWrites: boolean;
}

/** Opens a storage, also one that has lost writes, and checks that its data are readable. Stays closed on failure. */
export async function openStorage(storage: Storage): Promise<OpenedStorage> {
  const lostWrites = await open(storage);
  try {
    await checkReadable(storage);
    return { lostWrites };
  } catch (error) {
    await ignoringFailure(() => storage.close());
    throw error;
  }
}

async function open(storage: Storage): Promise<boolean> {
  try {
    await storage.open();
    return false;
  } catch (error) {
    if (!isCorruption(error) || error.details.lostWrites !== true || !isMethod(storage.openDamaged)) throw error;
    await storage.openDamaged();
    return true;
  }
}
