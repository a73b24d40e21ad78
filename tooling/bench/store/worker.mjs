/** One store in a process of its own, which writes a record after the other. */
import { randomBytes } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { encryptedStorage } from '@raft/security';
import { sqliteStorage } from '@raft/storage-sqlite';
import { runLoad } from '../lib/load.mjs';
import { serve } from '../lib/worker.mjs';

/** Records that are there at a time, so that the file does not grow. */
const records = 256;

/** @type {import('@raft/core').Storage} */
let store;

const methods = {
  /** @param {{ path: string, isEncrypted: boolean }} plan */
  async start({ path, isEncrypted }) {
    const file = sqliteStorage({ path });
    store = isEncrypted ? encryptedStorage(file, { key: new Uint8Array(32).fill(7) }) : file;
    await store.open();
  },
  /** @param {import('../lib/load.mjs').Load & { bytes: number }} load */
  load(load) {
    // Vary the value, because SQLite skips a write of unchanged data.
    const noise = randomBytes(load.bytes + records);
    let written = 0;
    return runLoad(load, async () => {
      const key = Buffer.alloc(9);
      key.writeUInt32BE(written % records, 5);
      const from = Math.floor(written++ / records) % records;
      const value = noise.subarray(from, from + load.bytes);
      await store.batch([{ type: 'set', key, value }], { sync: true });
      // A synchronous driver never yields to the event loop by itself.
      await nextTurn();
    });
  },
};

/** @typedef {typeof methods} StoreMethods */

serve(methods);
