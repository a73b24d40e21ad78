import { sqliteStorage } from '@raft/storage-sqlite';
import { describe, expect, it, vi } from 'vitest';
import { driverCases } from './support/driver-cases.js';
import { newPath, openStore, text } from './support/place.js';
import { watchedDriver } from './support/watched-driver.js';

driverCases('node:sqlite');

describe('the driver', () => {
  it('is picked when none is named', async () => {
    const store = sqliteStorage({ path: newPath() });
    await store.open();
    expect(store.driver).toBe('node:sqlite');
    await store.close();
  });

  it('that cannot be loaded is an error that says what to do', async () => {
    const original = process.getBuiltinModule;
    using _ = vi
      .spyOn(process, 'getBuiltinModule')
      .mockImplementation((id) => (id === 'node:sqlite' ? undefined : original(id)));
    const store = sqliteStorage({ path: newPath(), driver: 'node:sqlite' });
    await expect(store.open()).rejects.toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
      message: expect.stringContaining('without --no-experimental-sqlite'),
    });
  });

  it('can be an object', async () => {
    const store = await openStore({ driver: await watchedDriver() });
    await store.set(text('a'), text('1'), { sync: true });
    expect(store.driver).toBe('watched');
    expect(Buffer.from(await store.get(text('a')))).toEqual(Buffer.from('1'));
  });

  it('that is synchronous has written when the call returns, and settles in the same event-loop iteration', async () => {
    const driver = await watchedDriver();
    const store = await openStore({ driver });
    let turned = false;
    setImmediate(() => {
      turned = true;
    });
    const written = store.set(text('a'), text('1'), { sync: true });
    expect(driver.log.at(-1)).toMatch(/^INSERT/);
    await written;
    await store.get(text('a'));
    expect(turned).toBe(false);
  });

  it('gets one statement for a batch of records, and a transaction only around several', async () => {
    const driver = await watchedDriver();
    const store = await openStore({ driver });
    // The first write also raises the epoch.
    await store.delete(text('k'));
    driver.log.length = 0;
    const sets = Array.from(
      { length: 128 },
      (_, n) => ({ type: 'set', key: text(`k${n}`), value: text('too much to buffer') }) as const,
    );
    await store.batch(sets, { sync: true });
    expect(driver.log).toHaveLength(1);
    driver.log.length = 0;
    await store.batch([{ type: 'deleteRange', start: text('k'), end: text('l') }, ...sets.slice(0, 3)], { sync: true });
    expect(driver.log.map((sql) => sql.split(' ')[0])).toEqual(['BEGIN', 'DELETE', 'INSERT', 'INSERT', 'COMMIT']);
  });
});
