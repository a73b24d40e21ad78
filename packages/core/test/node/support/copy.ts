import { memoryStorage, type Storage } from '../../../src/index.js';

const everything = [new Uint8Array(0), Buffer.from([0xff])] as const;

/** Copies the records of an open storage, as an external backup tool would. */
export async function copyOf(storage: Storage): Promise<Storage> {
  const copy = memoryStorage();
  await copy.open();
  for (const { key, value } of await storage.getRange(...everything)) await copy.set(key, value);
  await copy.close();
  return copy;
}
