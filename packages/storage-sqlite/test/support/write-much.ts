import { statSync } from 'node:fs';
import type { SqliteStorage } from '@raft/storage-sqlite';
import { text } from './place.js';

export const bound = 256 * 1024;
export const logBytes = (store: SqliteStorage): number => statSync(`${store.path}-wal`).size;

/** Writes about eight times the bound, with a pause after each. */
export async function writeMuch(store: SqliteStorage, pause: () => Promise<void>): Promise<number> {
  let largest = 0;
  for (let n = 0; n < 64; n++) {
    await store.set(text(`k${n % 16}`), new Uint8Array(32 * 1024).fill(n), { sync: false });
    await pause();
    largest = Math.max(largest, logBytes(store));
  }
  return largest;
}
