import assert from 'node:assert/strict';
import type { Storage } from '@raft/core';
import { mustSettle } from '../../kit/waiting.js';
import { bytes, contents, type DefineCase, everything, refusal, rejection, set, whileOpen } from '../fixture.js';

/** Asserts that a store that is not open rejects every operation. */
async function assertRefusesAll(store: Storage): Promise<void> {
  await refusal(store.get(bytes('a')));
  await refusal(store.set(bytes('a'), bytes('1')));
  await refusal(store.delete(bytes('a')));
  await refusal(store.batch([set(bytes('a'))]));
  await refusal(store.batch([]));
  await refusal(store.getRange(...everything));
}

/** `open`, `close`, and what outlives them. */
export function lifecycleCases(test: DefineCase): void {
  test('what was written is there after reopening, synced or not', async ({ store, another }) => {
    await store.set(bytes('synced'), bytes('1'), { sync: true });
    await store.batch([set(bytes('unsynced'), bytes('2')), set(bytes('removed'), bytes('3'))]);
    await store.delete(bytes('removed'));
    await store.close();
    const reopened = another();
    await reopened.open();
    try {
      assert.deepEqual(await contents(reopened), ['synced=1', 'unsynced=2']);
    } finally {
      await reopened.close();
    }
  });

  test('a store can be closed and reopened repeatedly', async ({ store }) => {
    for (let n = 0; n < 10; n++) {
      await store.set(bytes('n'), bytes(String(n)), { sync: true });
      await store.close();
      await store.open();
      assert.deepEqual(await contents(store), [`n=${n}`]);
    }
  });

  test('close is idempotent, also when called concurrently', async ({ store }) => {
    await Promise.all([store.close(), store.close()]);
    await store.close();
    await store.open();
    await store.set(bytes('a'), bytes('1'));
    assert.deepEqual(await contents(store), ['a=1']);
  });

  test('closing a store that was never opened does nothing', async ({ another }) => {
    await another().close();
  });

  test('every operation of a closed store is rejected', async ({ store }) => {
    await store.set(bytes('a'), bytes('1'));
    await store.close();
    await assertRefusesAll(store);
    await store.open();
    assert.deepEqual(await contents(store), ['a=1']);
  });

  test('every operation is rejected as soon as close is called', async ({ store }) => {
    const closing = store.close();
    await assertRefusesAll(store);
    await closing;
  });

  test('a store that is closed while it opens is closed in the end', async ({ store }) => {
    await store.close();
    const [opened] = await Promise.allSettled([store.open(), store.close()]);
    assert.equal(opened.status, 'fulfilled');
    await assertRefusesAll(store);
  });

  test('opening an open store is rejected and does not affect it', async ({ store }) => {
    await store.set(bytes('a'), bytes('1'));
    await rejection(store.open(), 'RAFT_STORAGE_UNAVAILABLE');
    await store.set(bytes('b'), bytes('2'), { sync: true });
    assert.deepEqual(await contents(store), ['a=1', 'b=2']);
  });

  test('a second store on the same location is rejected, and opens once the first is closed', async ({
    store,
    another,
    patienceMs,
  }) => {
    await store.set(bytes('a'), bytes('1'), { sync: true });
    const second = another();
    const refused = rejection(second.open(), 'RAFT_STORAGE_UNAVAILABLE');
    await mustSettle(patienceMs, refused, 'open must reject a store that is in use, and not wait for its lock');
    await store.set(bytes('b'), bytes('2'), { sync: true });
    await store.close();
    await second.open();
    try {
      assert.deepEqual(await contents(second), ['a=1', 'b=2']);
    } finally {
      await second.close();
    }
  });

  test('of two stores opened at the same time, one is rejected', async ({ store, another, patienceMs }) => {
    await store.close();
    const second = another();
    const opening = Promise.allSettled([store.open(), second.open()]);
    const results = await mustSettle(patienceMs, opening, 'open must not wait for the lock');
    await second.close();
    assert.deepEqual(results.map(({ status }) => status).sort(), ['fulfilled', 'rejected']);
  });

  test('a store that was rejected and closed leaves the lock with its holder', async ({
    store,
    another,
    patienceMs,
  }) => {
    const second = another();
    const assertRejected = async (): Promise<void> => {
      await mustSettle(
        patienceMs,
        rejection(second.open(), 'RAFT_STORAGE_UNAVAILABLE'),
        'open must not wait for the lock',
      );
    };
    await assertRejected();
    await second.close();
    // Where both wrap one object in memory, that has closed the holder.
    const [read] = await Promise.allSettled([store.get(bytes('a'))]);
    if (read.status === 'fulfilled') await assertRejected().finally(() => second.close());
  });

  test('a reopened store sees what another has written meanwhile', async ({ store, another }) => {
    await store.batch(['a', 'b', 'c'].map((key) => set(bytes(key), bytes('1'))));
    await store.close();
    await whileOpen(another(), (other) =>
      other.batch([{ type: 'deleteRange', start: bytes('a'), end: bytes('c') }, set(bytes('b'))]),
    );
    await store.open();
    assert.equal(await store.get(bytes('a')), undefined);
    assert.deepEqual(await contents(store), ['b=', 'c=1']);
    await store.close();
    assert.deepEqual(await whileOpen(another(), contents), ['b=', 'c=1']);
  });
}
