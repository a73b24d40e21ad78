import assert from 'node:assert/strict';
import { StorageProcess } from '../child-process.js';
import { bytes, type CaseBody, contents, rejection } from '../fixture.js';
import type { ChildScript } from '../subject.js';

/** Only one process at a time can open a location, and its lock ends with the process. */
export function processCases<Place>(
  test: (name: string, run: CaseBody<Place>) => void,
  child: (place: Place) => ChildScript,
): void {
  test('another process cannot open a store that is open here', async ({ store, place }) => {
    await store.set(bytes('a'), bytes('1'), { sync: true });
    const other = new StorageProcess(child(place), 'hold');
    try {
      assert.match(await other.firstLine(), /^refused RAFT_STORAGE_UNAVAILABLE /);
    } finally {
      await other.kill();
    }
    await store.set(bytes('b'), bytes('2'), { sync: true });
    assert.deepEqual(await contents(store), ['a=1', 'b=2']);
  });

  test('a store that is open in another process cannot be opened until that process is killed', async ({
    store,
    place,
  }) => {
    await store.close();
    const holder = new StorageProcess(child(place), 'hold');
    try {
      assert.equal(await holder.firstLine(), 'open');
      await rejection(store.open(), 'RAFT_STORAGE_UNAVAILABLE');
    } finally {
      await holder.kill();
    }
    await store.open();
    await store.set(bytes('a'), bytes('1'), { sync: true });
  });
}
