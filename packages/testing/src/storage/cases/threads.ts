import assert from 'node:assert/strict';
import { StorageProcess } from '../child-process.js';
import { StorageThread } from '../child-thread.js';
import { bytes, type CaseBody, contents, rejection } from '../fixture.js';
import type { ChildScript } from '../subject.js';

const refused = /^refused RAFT_STORAGE_UNAVAILABLE /;

/** A store's lock belongs to its thread: no other thread can take or drop it, and it ends with the thread. */
export function threadCases<Place>(
  define: (name: string, run: CaseBody<Place>) => void,
  child: (place: Place) => ChildScript,
): void {
  async function assertLocked(place: Place): Promise<void> {
    const other = new StorageProcess(child(place), 'hold');
    try {
      assert.match(await other.firstLine(), refused);
    } finally {
      await other.kill();
    }
  }

  define(
    'a store stays locked after other threads were refused, and ended or were terminated',
    async ({ store, place }) => {
      await store.set(bytes('a'), bytes('1'), { sync: true });
      for (const how of ['end', 'terminate'] as const) {
        const thread = new StorageThread(child(place), 'hold');
        assert.match(await thread.firstLine.finally(() => thread[how]()), refused);
      }
      await assertLocked(place);
      await store.set(bytes('b'), bytes('2'), { sync: true });
      assert.deepEqual(await contents(store), ['a=1', 'b=2']);
    },
  );

  define('a store in a worker thread stays locked after this thread was refused', async ({ store, place }) => {
    await store.close();
    const owner = new StorageThread(child(place), 'hold');
    try {
      assert.equal(await owner.firstLine, 'open');
      await rejection(store.open(), 'RAFT_STORAGE_UNAVAILABLE');
      await assertLocked(place);
    } finally {
      await owner.end();
    }
    await store.open();
  });

  define('of threads that open a store together, one succeeds', async ({ store, place }) => {
    await store.close();
    const threads = Array.from({ length: 3 }, () => new StorageThread(child(place), 'hold'));
    try {
      const lines = await Promise.all(threads.map(({ firstLine }) => firstLine));
      const owners = lines.filter((line) => !refused.test(line));
      assert.deepEqual(owners, ['open']);
      await assertLocked(place);
    } finally {
      await Promise.all(threads.map((thread) => thread.end()));
    }
  });

  for (const [task, how] of [
    ['leave', 'exited'],
    ['hold', 'was terminated'],
  ] as const) {
    define(`a store opens again after its thread ${how} without closing it`, async ({ store, place }) => {
      await store.set(bytes('a'), bytes('1'), { sync: true });
      await store.close();
      const owner = new StorageThread(child(place), task);
      try {
        assert.equal(await owner.firstLine, 'open');
      } finally {
        await (task === 'leave' ? owner.ended : owner.terminate());
      }
      await store.open();
      await store.set(bytes('c'), bytes('3'), { sync: true });
      assert.deepEqual(await contents(store), task === 'leave' ? ['a=1', 'b=2', 'c=3'] : ['a=1', 'c=3']);
      await assertLocked(place);
    });
  }
}
