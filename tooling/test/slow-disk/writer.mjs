/** A store in a process of its own, whose disk a test controls. */
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { partOf, storages } from '../../bench/cluster/parts.mjs';
import { loaderOf } from '../../compat/checkout.mjs';
import { serve } from '../../processes/serve.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

/** @type {import('@raft/core').Storage} */
let store;

const methods = {
  /** @param {string} name @param {string} folder */
  async open(name, folder) {
    store = await partOf(storages, name)(loaderOf(root), { folder: join(folder, 'store'), schema: '', dsn: undefined });
    await store.open();
  },
  /** Resolves to `written`, or the code of the error. @param {string} key @param {number} bytes */
  set: (key, bytes = 1) =>
    store.set(Buffer.from(key), Buffer.alloc(bytes, 1), { sync: true }).then(
      () => 'written',
      (error) => String(error.code),
    ),
  /** @param {string} key */
  has: async (key) => (await store.get(Buffer.from(key))) !== undefined,
  /** Ends the process while a write is under way. */
  async exitWhileWriting() {
    void methods.set('last');
    await nextTurn();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    process.exit();
  },
  ping: () => {},
  compact: () => store.compact?.(),
  close: () => store.close(),
};

/** @typedef {typeof methods} WriterMethods */

serve(methods);
