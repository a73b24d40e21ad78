import type { Storage } from '@raft/core';
import { bytes, numbered, set } from './fixture.js';

interface SyncedWrite {
  readonly name: string;
  write(store: Storage, n: number): Promise<unknown>;
}

const synced = { sync: true };
const value = bytes('value');
const key = (n: number): Uint8Array => numbered('n', n);

/** Each way to ask for a sync. A removal follows the write of its key. */
const kinds: readonly SyncedWrite[] = [
  { name: 'a synced set', write: (store, n) => store.set(key(n), value, synced) },
  { name: 'a synced delete', write: (store, n) => store.delete(key(n - 1), synced) },
  {
    name: 'a synced batch',
    write: (store, n) => store.batch([set(key(n), value), set(bytes('head'), key(n))], synced),
  },
  {
    name: 'a synced deleteRange',
    write: (store, n) => store.batch([{ type: 'deleteRange', start: key(0), end: key(n) }], synced),
  },
  {
    name: 'a synced delete of a missing key, after an unsynced write',
    write: (store, n) => store.set(key(n), value).then(() => store.delete(bytes('not there'), synced)),
  },
  {
    name: 'a synced empty batch, after an unsynced write',
    write: (store, n) => store.set(key(n), value).then(() => store.batch([], synced)),
  },
  {
    name: 'a synced set among concurrent unsynced ones',
    write: (store, n) =>
      Promise.all([false, false, true, false].map((sync, at) => store.set(key(n), bytes(at), { sync }))),
  },
];

/** What the child writes under the trace. It acknowledges each. */
export const tracedWrites: readonly SyncedWrite[] = [...kinds, ...kinds, ...kinds, ...kinds];
