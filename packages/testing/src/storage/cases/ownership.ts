import assert from 'node:assert/strict';
import { assertSameBytes, bytes, contents, type DefineCase, everything, set, whileOpen } from '../fixture.js';

/** Buffer ownership: when the caller and the store may modify an array. */
export function ownershipCases(test: DefineCase): void {
  test('arguments may be modified once the promise has settled', async ({ store, another }) => {
    const key = bytes('key');
    const value = bytes('value');
    const ops = [set(key, value)];
    await store.batch(ops);
    await store.set(bytes('other'), value);
    key.fill(0);
    value.fill(0);
    ops.length = 0;
    assert.deepEqual(await contents(store), ['key=value', 'other=value']);
    assertSameBytes(await store.get(bytes('other')), bytes('value'), 'get');
    await store.close();
    assert.deepEqual(await whileOpen(another(), contents), ['key=value', 'other=value']);
  });

  test('the ends of a range may be changed once the promise has settled', async ({ store }) => {
    await store.set(bytes('a'), bytes('1'));
    await store.set(bytes('c'), bytes('1'));
    const start = bytes('a');
    const end = bytes('b');
    await store.batch([{ type: 'deleteRange', start, end }]);
    start.fill(0);
    end.fill(0xff);
    assert.deepEqual(await contents(store), ['c=1']);
  });

  test('modifying a result of get does not affect the store', async ({ store }) => {
    await store.set(bytes('a'), bytes('value'));
    (await store.get(bytes('a')))?.fill(0);
    assertSameBytes(await store.get(bytes('a')), bytes('value'), 'the next get');
    assert.deepEqual(await contents(store), ['a=value']);
  });

  test('modifying a result of getRange does not affect the store', async ({ store }) => {
    await store.batch([set(bytes('a'), bytes('1')), set(bytes('b'), bytes('2'))]);
    for (const { key, value } of await store.getRange(...everything)) {
      key.fill(0);
      value.fill(0);
    }
    assert.deepEqual(await contents(store), ['a=1', 'b=2']);
  });

  test('a result is not changed by later writes and reads', async ({ store }) => {
    await store.set(bytes('a'), bytes('first'));
    const value = await store.get(bytes('a'));
    const [pair] = await store.getRange(...everything);
    await store.set(bytes('a'), bytes('other'), { sync: true });
    await store.batch([{ type: 'delete', key: bytes('a') }, set(bytes('a'), bytes('third'))]);
    await store.get(bytes('a'));
    await store.getRange(...everything);
    assert.equal(String(Buffer.from(value!)), 'first');
    assert.equal(String(Buffer.from(pair!.key)), 'a');
    assert.equal(String(Buffer.from(pair!.value)), 'first');
  });
}
