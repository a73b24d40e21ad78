import assert from 'node:assert/strict';
import { bytes, contents, type DefineCase, set, whileOpen } from '../fixture.js';

/** The optional methods. */
export function maintenanceCases(test: DefineCase): void {
  test('compact, if there is one, keeps the writes before, during and after it', async ({ store, another }) => {
    await store.batch(['a', 'gone'].map((key) => set(bytes(key), bytes('1'))));
    await store.delete(bytes('gone'));
    await Promise.all([store.compact?.(), store.set(bytes('b'), bytes('2'))]);
    await store.set(bytes('c'), bytes('3'), { sync: true });
    await store.close();
    assert.deepEqual(await whileOpen(another(), contents), ['a=1', 'b=2', 'c=3']);
  });

  test('diskSpace and allocatedBytes, if there are any, give numbers of bytes', async ({ store }) => {
    const { freeBytes, totalBytes } = (await store.diskSpace?.()) ?? { freeBytes: 0, totalBytes: 0 };
    const allocatedBytes = (await store.allocatedBytes?.()) ?? 0;
    for (const [name, size] of Object.entries({ freeBytes, totalBytes, allocatedBytes })) {
      assert.ok(typeof size === 'number' && size >= 0, `${name} is the ${typeof size} ${size}`);
    }
    assert.ok(freeBytes <= totalBytes, 'freeBytes exceeds totalBytes');
  });

  test('openDamaged, if there is one, opens an intact store with all its records', async ({ store }) => {
    await store.set(bytes('a'), bytes('1'), { sync: true });
    await store.close();
    await (store.openDamaged?.() ?? store.open());
    assert.deepEqual(await contents(store), ['a=1']);
  });
}
