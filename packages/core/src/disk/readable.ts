import { RaftError, type Storage } from '@raft/base';
import { newerFormat } from '@raft/base/internal';
import {
  capabilitiesKey,
  formationKey,
  hardStateKey,
  identityKey,
  logStartKey,
  logTailKey,
  snapshotKey,
  stickinessKey,
} from './keys.js';
import { isCorruption, readRecord, unframe } from './record.js';

/** The version of all JSON records of a node. It is stored in the identity record; without one there it is 1. */
export const recordFormat = 1;

/** `encryptedStorage` keeps its key list under the last possible key, and hides it from its callers. */
const keyListKey = new Uint8Array(1024).fill(0xff);
const keyListMagic = Buffer.from('RNTE');

/** The records that every node writes at its first start. */
const firstKeys = [identityKey, hardStateKey, logTailKey];
/** If one of these records is intact, the storage belongs to a node, even if all of `firstKeys` are corrupt. */
const laterKeys = [formationKey, snapshotKey, logStartKey, capabilitiesKey, stickinessKey];

/**
 * Rejects an open storage that holds data which this node cannot read although they may be intact: encrypted data, the
 * data of another program, or a newer format. Called before anything is written, since repair would overwrite them.
 */
export async function checkReadable(storage: Storage): Promise<void> {
  const keyList = await valueAt(storage, keyListKey);
  if (keyList !== undefined && keyListMagic.equals(keyList.subarray(0, keyListMagic.length))) {
    const next =
      'Supply the key: encryptedStorage(storage, { key }), or security.enable_encryption and security.encryption_key in the configuration';
    throw notOurs(storage, 'the data are encrypted, and no encryption key was given', next);
  }
  const identity = await readRecord<{ readonly format?: number }>(storage, identityKey);
  if (identity === null && (await isOpaque(storage))) {
    const next =
      'If they were written through encryption or another wrapper, use it again; otherwise check the storage path';
    throw notOurs(storage, 'no record has the format of a Raft node', next);
  }
  if ((identity?.format ?? recordFormat) > recordFormat) {
    throw newerFormat(`the node's records have version ${identity!.format}`);
  }
}

/** Whether the storage returns every basic record without an error, and none has a valid checksum. */
async function isOpaque(storage: Storage): Promise<boolean> {
  for (const key of firstKeys) {
    const value = await valueAt(storage, key);
    if (value === undefined || unframe(value) !== null) return false;
  }
  for (const key of laterKeys) if ((await readRecord(storage, key)) != null) return false;
  return true;
}

async function valueAt(storage: Storage, key: Uint8Array): Promise<Uint8Array | undefined> {
  try {
    return await storage.get(key);
  } catch (error) {
    if (isCorruption(error)) return undefined;
    throw error;
  }
}

function notOurs(storage: Storage, what: string, next: string): RaftError {
  const store = storage.name ?? "this node's storage";
  return new RaftError('RAFT_INVALID_CONFIG', `${store}: ${what}. Nothing was changed. ${next}`, {
    details: { store },
  });
}
