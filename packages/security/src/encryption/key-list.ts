import type { StoreErrors } from '@raft/core/storage';
import { keyIdOf, noKey } from './key.js';
import type { Keyring } from './keyring.js';
import { aboveAllKeys, type MetadataStorage } from './metadata-storage.js';

const format = 1;

/** The metadata stored beside the records. It contains no secret. */
interface KeyList {
  readonly format: number;
  /** Fingerprints of all master keys that a record may need; includes `noKey` while some records are unencrypted. */
  readonly keys: readonly string[];
}

const named = (fingerprints: readonly string[]): string => fingerprints.map(keyIdOf).join(', ');

/** Records which master keys are needed. Durable once the promise resolves. */
export function writeKeyList(storage: MetadataStorage, keys: readonly string[]): Promise<void> {
  return storage.writeMetadata(Buffer.from(JSON.stringify({ format, keys } satisfies KeyList)));
}

async function readKeyList(storage: MetadataStorage, errors: StoreErrors): Promise<readonly string[]> {
  const metadata = await storage.readMetadata();
  if (metadata === 'damaged') throw errors.corrupt('the list of the keys in use is corrupt');
  if (metadata !== undefined) {
    // The checksum has been verified, so the shape can be trusted.
    const list = JSON.parse(metadata.toString()) as KeyList;
    if (list.format !== format) throw errors.tooNew(list.format);
    return list.keys;
  }
  const [record] = await storage.getRange(new Uint8Array(0), aboveAllKeys, { limit: 1 });
  return record === undefined ? [] : [noKey];
}

function checkGiven(needed: readonly string[], given: readonly string[], errors: StoreErrors): void {
  const missing = needed.filter((key) => !given.includes(key));
  if (missing.length === 0) return;
  const [what, next] = missing.includes(noKey)
    ? ['there are records without encryption', `Add '${noKey}' to previousKeys and call rekey() to encrypt them`]
    : [
        `records are encrypted with key ${named(missing)}, but given was ${named(given)}`,
        'Add the missing key to previousKeys; without it they cannot be read',
      ];
  throw errors.make('RAFT_INVALID_CONFIG', `${what}. Nothing was changed. ${next}`);
}

/**
 * Checks, before anything is written, that the keyring can read all records. Resolves to the fingerprints of the needed
 * keys, the current key first.
 */
export async function unlock(
  storage: MetadataStorage,
  keyring: Keyring,
  errors: StoreErrors,
): Promise<readonly string[]> {
  const needed = await readKeyList(storage, errors);
  checkGiven(needed, keyring.fingerprints, errors);
  const keys = [...new Set([keyring.current.fingerprint, ...needed])];
  if (keys.length > needed.length) await writeKeyList(storage, keys);
  return keys;
}
