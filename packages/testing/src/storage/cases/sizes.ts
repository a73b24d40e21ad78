import assert from 'node:assert/strict';
import type { KeyValue, RangeOptions, Storage } from '@raft/core';
import { assertSameBytes, bytes, contents, type DefineCase, everything, numbered, set, whileOpen } from '../fixture.js';

/** Reads all of `written`, and most of it, in both directions. */
async function assertRanges(store: Storage, written: readonly KeyValue[]): Promise<void> {
  const limit = written.length - 3;
  const reads: readonly RangeOptions[] = [{}, { limit }, { reverse: true }, { limit, reverse: true }];
  for (const options of reads) {
    const expected = (options.reverse === true ? written.toReversed() : written).slice(0, options.limit);
    const found = await store.getRange(...everything, options);
    const what = `getRange with ${JSON.stringify(options)}`;
    const count = `${what} gave ${found.length} of ${expected.length} pairs`;
    assert.ok(found.length === expected.length, `${count}: a node takes a short result for the end of its log`);
    for (const [at, { key, value }] of expected.entries()) {
      assertSameBytes(found[at]?.key, key, `${what}, key ${at}`);
      assertSameBytes(found[at]?.value, value, `${what}, value ${at}`);
    }
  }
}

/** More than a server takes in one request, or returns in one page. */
export function sizeCases(test: DefineCase): void {
  for (const [size, count, valueBytes] of [
    ['10,000 pairs', 10_016, 4],
    ['16 MiB', 68, 256 * 1024],
  ] as const) {
    test(`a range of over ${size} is written, read after reopening, and deleted completely`, async ({
      store,
      another,
    }) => {
      const written = Array.from({ length: count }, (_, n) => ({
        key: numbered('n', n),
        value: new Uint8Array(valueBytes).fill(n % 251),
      }));
      for (const half of [written.slice(0, count / 2), written.slice(count / 2)]) {
        await store.batch(half.map(({ key, value }) => set(key, value)));
      }
      await store.close();
      await whileOpen(another(), async (reopened) => {
        await assertRanges(reopened, written);
        await reopened.batch([{ type: 'deleteRange', start: numbered('n', 1), end: bytes('o') }]);
        const last = await reopened.getRange(...everything, { limit: 1, reverse: true });
        assertSameBytes(last[0]?.key, numbered('n', 0), 'the last key after deleteRange');
      });
    });
  }

  test('a large value is one pair, and leaves nothing behind when it is replaced or deleted', async ({ store }) => {
    const large = new Uint8Array(1_100_000).fill(7);
    await store.batch([set(bytes('a'), large), set(bytes('b'), large)]);
    for (const reverse of [false, true]) {
      const [pair] = await store.getRange(...everything, { limit: 1, reverse });
      assertSameBytes(pair?.value, large, 'a range with a limit of 1');
    }
    await store.set(bytes('a'), bytes('1'));
    await store.delete(bytes('b'));
    assertSameBytes(await store.get(bytes('a')), bytes('1'), 'the replaced value');
    assert.ok((await contents(store)).join() === 'a=1', 'a part of an old value is left');
  });
}
