import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Logger, silentLogger } from '@raft/core';
import { describe, expect, it } from 'vitest';
import { openStore, text } from './support/place.js';
import { sqliteError, watchedDriver } from './support/watched-driver.js';
import { bound, logBytes, writeMuch } from './support/write-much.js';

const checkpoint = 'PRAGMA wal_checkpoint(PASSIVE)';
/** The first write to an empty log checkpoints one page. */
const leaveLogNotice = (store) => store.set(text('first'), text('1'));

describe('the write-ahead log', () => {
  it('stays bounded when the writer never yields to the event loop', async () => {
    const store = await openStore({ walCheckpointBytes: bound });
    expect(await writeMuch(store, () => Promise.resolve())).toBeLessThan(3 * bound);
  });

  it('stays bounded when small records in no order touch many pages', async () => {
    const store = await openStore({ walCheckpointBytes: bound });
    const key = (n: number): Uint8Array => text(`${(n * 7919) % 100_003}`.padStart(200, '0'));
    let largest = 0;
    for (let n = 0; n < 4000; n += 40) {
      await store.batch(Array.from({ length: 40 }, (_, row) => ({ type: 'set', key: key(n + row), value: text('v') })));
      await nextTurn();
      largest = Math.max(largest, logBytes(store));
    }
    expect(largest).toBeLessThan(8 * bound);
    await store.batch([{ type: 'deleteRange', start: text('0'), end: text('1') }]);
    await nextTurn();
    await store.set(text('a'), text('1'));
    expect(logBytes(store)).toBeLessThanOrEqual(2 * bound + 8240);
  });

  it('is checkpointed in a separate event-loop iteration, not inside a write', async () => {
    const driver = await watchedDriver();
    const store = await openStore({ driver, walCheckpointBytes: bound });
    await leaveLogNotice(store);
    driver.log.length = 0;
    await store.set(text('a'), new Uint8Array(bound), { sync: true });
    expect(driver.log).not.toContain(checkpoint);
    await nextTurn();
    expect(driver.log.at(-1)).toBe(checkpoint);
  });

  it('keeps growing when the disk is too full for a checkpoint, and that is logged', async () => {
    const driver = await watchedDriver();
    const warnings: unknown[] = [];
    const logger: Logger = { ...silentLogger, warn: (fields) => warnings.push(fields.err) };
    const store = await openStore({ driver, walCheckpointBytes: bound, logger });
    await leaveLogNotice(store);
    driver.before = (sql) => {
      if (sql === checkpoint) throw sqliteError('SQLITE_FULL');
    };
    await store.set(text('a'), new Uint8Array(bound), { sync: true });
    await nextTurn();
    expect(warnings).toEqual([expect.objectContaining({ code: 'RAFT_STORAGE_UNAVAILABLE' })]);
    await store.set(text('b'), text('1'), { sync: true });
    expect(Buffer.from(await store.get(text('b')))).toEqual(Buffer.from('1'));
  });

  it('poisons the store when a checkpoint fails for another reason', async () => {
    const driver = await watchedDriver();
    const store = await openStore({ driver, walCheckpointBytes: bound });
    await leaveLogNotice(store);
    driver.before = (sql) => {
      if (sql === checkpoint) throw sqliteError('SQLITE_IOERR_FSYNC');
    };
    await store.set(text('a'), new Uint8Array(bound), { sync: true });
    await nextTurn();
    await expect(store.set(text('b'), text('1'))).rejects.toMatchObject({ code: 'RAFT_STORAGE_FAILED' });
  });
});
