/** A LevelDB store that frees the space of deleted ranges, while it is written to and while it is closed. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { levelStorage } from '@raft/storage-level';
import { until } from '../../../processes/until.mjs';

/** @typedef {{ step: string, deleted: number, written: number }} State The records between the two are live. */

const valueBytes = 48 * 1024;
/** A sweep is due at four times this size. */
const writeBufferBytes = 64 * 1024;
const recordsPerCycle = 10;

const keyOf = (/** @type {number} */ n) => Buffer.of('l'.charCodeAt(0), n);
const valueFor = (/** @type {number} */ n) =>
  createHash('shake256', { outputLength: valueBytes }).update(`${n}`).digest();

/** @param {string} path */
function bytesIn(path) {
  const sizes = readdirSync(path).map((name) => statSync(join(path, name), { throwIfNoEntry: false })?.size ?? 0);
  return sizes.reduce((sum, size) => sum + size, 0);
}

/** @type {import('../subject.mjs').Subject<State>} */
export const subject = {
  async record(disk, report) {
    const path = join(disk, 'store');
    const store = levelStorage({ path, writeBufferBytes });
    let written = 0;
    const write = async (/** @type {number} */ count) => {
      for (let left = count; left > 0; left--) {
        await store.set(keyOf(written), valueFor(written));
        report({ written: ++written });
      }
    };
    const cut = async () => {
      const deleted = written - 1;
      // The deletion may be durable before it is acknowledged.
      report({ deleted });
      await store.batch([{ type: 'deleteRange', start: keyOf(0), end: keyOf(deleted) }]);
    };
    const shrinks = () => until('the space is freed', () => bytesIn(path) < 6 * valueBytes);

    report({ step: 'writes during a sweep', deleted: 0, written });
    await store.open();
    await write(recordsPerCycle);
    await cut();
    await write(2);
    await shrinks();
    report({ step: 'a close during a sweep' });
    await write(recordsPerCycle);
    await cut();
    await store.close();
    await store.open();
    await shrinks();
    await store.close();
  },

  async check(disk, { deleted, written }) {
    const store = levelStorage({ path: join(disk, 'store'), writeBufferBytes });
    await store.open();
    try {
      const records = await store.getRange(keyOf(0), keyOf(written));
      const live = records.slice(records.length - (written - deleted));
      assert.equal(live.length, written - deleted, 'acknowledged writes are lost');
      for (const [at, { value }] of records.entries()) {
        assert.ok(valueFor(written - records.length + at).equals(value), 'a record is missing or has changed');
      }
    } finally {
      await store.close();
    }
  },
};
