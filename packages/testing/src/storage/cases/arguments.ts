import assert from 'node:assert/strict';
import { bytes, contents, type DefineCase, everything, refusal } from '../fixture.js';

/** Invalid calls are rejected and change nothing. */
export function argumentCases(test: DefineCase): void {
  for (const limit of [0, -1, 1.5, Number.NaN, Number.POSITIVE_INFINITY]) {
    test(`a limit of ${limit} is rejected`, async ({ store }) => {
      await refusal(store.getRange(...everything, { limit }));
    });
  }

  test('an empty key is rejected by every operation', async ({ store }) => {
    // Not every backend can hold one (LMDB), so none may.
    const empty = new Uint8Array(0);
    await refusal(store.get(empty));
    await refusal(store.set(empty, bytes('1')));
    await refusal(store.delete(empty));
    await refusal(store.batch([{ type: 'delete', key: empty }]));
    assert.deepEqual(await contents(store), []);
  });

  test('a key of 1,024 bytes is accepted, and a longer one is rejected', async ({ store }) => {
    await store.set(new Uint8Array(1024).fill(0xff), bytes('1'));
    await refusal(store.set(new Uint8Array(1025), bytes('1')));
    assert.equal((await store.getRange(...everything)).length, 1);
  });

  test('a key or value that is not bytes is rejected', async ({ store }) => {
    // Deliberately not what the types say.
    const text = 'text' as unknown as Uint8Array;
    await refusal(store.get(text));
    await refusal(store.set(text, bytes('1')));
    await refusal(store.set(bytes('a'), text));
    await refusal(store.getRange(text, bytes('z')));
    assert.deepEqual(await contents(store), []);
  });
}
