import { setImmediate as nextIteration } from 'node:timers/promises';
import { memoryStorage, RaftError, type Storage } from '@raft/core';
import { encryptedStorage, encryptionKeyId } from '@raft/security';
import { describe, expect, it, vi } from 'vitest';
import { lateStorage } from '../support/late-storage.js';
import { recordingLogger } from '../support/logger.js';
import { contentsOf, lastKey, text } from '../support/records.js';
import { watchedStorage } from '../support/watched-storage.js';

vi.setConfig({ testTimeout: 60_000 });

const [first, second, third] = ['01', '02', '03'].map((byte) => byte.repeat(32)) as [string, string, string];

async function filled(storage: Storage, records: number) {
  const store = encryptedStorage(storage, { key: first });
  await store.open();
  await store.batch(
    Array.from({ length: records }, (_, n) => ({ type: 'set', key: text(`old-${n}`), value: text(`${n}`) })),
  );
  return store;
}

describe('rekeying', () => {
  it('leaves a store that needs only the new key', async () => {
    const storage = memoryStorage();
    const store = await filled(storage, 1000);
    expect(await store.rekey({ key: second })).toEqual({ records: 1000 });
    expect(store.keyIds).toEqual([encryptionKeyId(second)]);
    const before = await contentsOf(store);
    await store.close();
    await expect(encryptedStorage(storage, { key: first }).open()).rejects.toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
    });
    const reopened = encryptedStorage(storage, { key: second });
    await reopened.open();
    expect(await contentsOf(reopened)).toEqual(before);
    await reopened.close();
    // The same object keeps its new key.
    await store.open();
    expect(await contentsOf(store)).toEqual(before);
  });

  it('finishes a rotation that began with a restart', async () => {
    const storage = memoryStorage();
    await (await filled(storage, 10)).close();
    const store = encryptedStorage(storage, { key: second, previousKeys: [first], rekeyOnOpen: false });
    await store.open();
    await store.set(text('new'), text('1'));
    expect(await store.rekey()).toEqual({ records: 10 });
    expect(await store.rekey()).toEqual({ records: 0 });
    expect(store.keyIds).toEqual([encryptionKeyId(second)]);
  });

  it('runs in the background after a restart with a new key, and is logged', async () => {
    const storage = memoryStorage();
    await (await filled(storage, 100)).close();
    const logger = recordingLogger();
    const options = { key: second, previousKeys: [first], logger };
    // Closed at once: the next opening goes on.
    const interrupted = encryptedStorage(storage, options);
    await interrupted.open();
    await interrupted.close();
    expect(logger.lines).toEqual([]);
    const store = encryptedStorage(storage, options);
    await store.open();
    await vi.waitFor(() => expect(store.keyIds).toEqual([encryptionKeyId(second)]), { timeout: 30_000 });
    await store.close();
    expect(logger.lines).toEqual([expect.stringContaining('previous keys are no longer needed')]);
    const reopened = encryptedStorage(storage, { key: second });
    await reopened.open();
    expect(Object.keys(await contentsOf(reopened))).toHaveLength(100);
  });

  it('in the background yields to an explicit call', async () => {
    const storage = memoryStorage();
    await (await filled(storage, 1000)).close();
    const store = encryptedStorage(storage, { key: second, previousKeys: [first] });
    await store.open();
    await store.rekey({ key: third });
    expect(store.keyIds).toEqual([encryptionKeyId(third)]);
  });

  it('in the background logs its failure, and the store keeps serving', async () => {
    const storage = memoryStorage();
    const store = await filled(storage, 3);
    await storage.set(text('old-1'), text('neither encrypted nor whole'));
    await store.close();
    const logger = recordingLogger();
    const damaged = encryptedStorage(storage, { key: second, previousKeys: [first], logger });
    await damaged.open();
    await vi.waitFor(() => expect(logger.lines).toHaveLength(1), { timeout: 30_000 });
    expect(logger.lines[0]).toContain('error: older records could not be encrypted');
    expect(await damaged.get(text('old-2'))).toEqual(Buffer.from('2'));
  });

  it('reads few records at a time, also when large ones follow small ones', async () => {
    const storage = memoryStorage();
    const store = await filled(storage, 200);
    const pages: number[] = [];
    const { getRange } = storage;
    vi.spyOn(storage, 'getRange').mockImplementation(async (...range) => {
      const page = await getRange.apply(storage, range);
      pages.push(page.length);
      return page;
    });
    await store.rekey({ key: second });
    // One more than 16, because the last may be only metadata.
    expect(Math.max(...pages)).toBe(17);
  });

  it('encrypts what was written without encryption', async () => {
    const storage = memoryStorage();
    await storage.open();
    // One begins like a record under the key, and one is empty under the last key.
    const deceptive = Buffer.from(encryptionKeyId(first), 'hex').toString('latin1').padEnd(50, 'x');
    await storage.set(text('a'), Buffer.from(deceptive, 'latin1'));
    await storage.set(text('b'), text('2'));
    await storage.set(lastKey, text(''));
    await storage.close();
    const options = { key: first, previousKeys: ['none'], rekeyOnOpen: false };
    const store = encryptedStorage(storage, options);
    await store.open();
    expect(store.keyIds).toEqual([encryptionKeyId(first), 'none']);
    await store.set(text('c'), text('3'));
    const before = await contentsOf(store);
    expect(before).toMatchObject({ b: '2', c: '3', last: '' });
    await store.close();
    // Unfinished: 'none' is still required.
    await expect(encryptedStorage(storage, { key: first }).open()).rejects.toThrow('records without encryption');
    await store.open();
    expect(await store.rekey()).toEqual({ records: 3 });
    await store.close();
    const reopened = encryptedStorage(storage, { key: first });
    await reopened.open();
    expect(await contentsOf(reopened)).toEqual(before);
  });

  it('neither loses nor resurrects concurrent writes', async () => {
    // Many writes fit between reading a page and its result.
    const storage = lateStorage(memoryStorage());
    const store = await filled(storage, 1000);
    const expected = new Map(Object.entries(await contentsOf(store)));
    let isDone = false;
    const rekeyed = store.rekey({ key: second }).finally(() => {
      isDone = true;
    });
    let writes = 0;
    const results: Promise<void>[] = [];
    while (!isDone) {
      const n = (writes * 379) % 997;
      const changed = `old-${n}`;
      const removed = `old-${n + 1}`;
      const inRange = `old-${n + 2}`;
      const value = `new ${writes++}`;
      results.push(
        store.set(text(changed), text(value)),
        store.delete(text(removed)),
        store.batch([{ type: 'deleteRange', start: text(inRange), end: text(`${inRange}\0`) }]),
        store.set(lastKey, text(value)),
      );
      expected.set(changed, value).set('last', value);
      expected.delete(removed);
      expected.delete(inRange);
      await nextIteration();
    }
    await Promise.all([rekeyed, ...results]);
    expect(writes).toBeGreaterThan(10);
    expect(await contentsOf(store)).toEqual(Object.fromEntries(expected));
    await store.close();
    const reopened = encryptedStorage(storage, { key: second });
    await reopened.open();
    expect(await contentsOf(reopened)).toEqual(Object.fromEntries(expected));
  });

  it('does not skip a record whose concurrent write was rejected', async () => {
    const storage = lateStorage(memoryStorage());
    let isFull = false;
    const rejection = new RaftError('RAFT_STORAGE_UNAVAILABLE', 'the disk is full');
    const filling: Storage = {
      ...storage,
      batch: (ops, options) => (isFull ? Promise.reject(rejection) : storage.batch(ops, options)),
    };
    const store = await filled(filling, 100);
    const before = await contentsOf(store);
    const rekeyed = store.rekey({ key: second });
    for (let n = 0; n < 100; n++) {
      isFull = true;
      const refused = store.set(text(`old-${n}`), text('lost'));
      isFull = false;
      await expect(refused).rejects.toBe(rejection);
      await nextIteration();
    }
    await rekeyed;
    await store.close();
    const reopened = encryptedStorage(filling, { key: second });
    await reopened.open();
    expect(await contentsOf(reopened)).toEqual(before);
  });

  it('can be aborted and resumed', async () => {
    const store = await filled(memoryStorage(), 1000);
    const controller = new AbortController();
    const rekeyed = store.rekey({ key: second, signal: controller.signal });
    await expect(store.rekey()).rejects.toMatchObject({ message: expect.stringContaining('already running') });
    controller.abort();
    await expect(rekeyed).rejects.toMatchObject({ name: 'AbortError' });
    expect(store.keyIds).toEqual([second, first].map(encryptionKeyId));
    await store.rekey();
    expect(store.keyIds).toEqual([encryptionKeyId(second)]);
  });
});

describe('a crash between two writes', () => {
  /** Opens, writes and changes the key twice. Returns the acknowledged records, and whether it finished. */
  async function live(storage: Storage): Promise<{ acknowledged: Record<string, string>; isDone: boolean }> {
    const acknowledged: Record<string, string> = {};
    const store = encryptedStorage(storage, { key: first });
    const put = async (name: string, value: string): Promise<void> => {
      await store.set(name === 'last' ? lastKey : text(name), text(value), { sync: true });
      acknowledged[name] = value;
    };
    try {
      await store.open();
      for (const name of ['a', 'b', 'last']) await put(name, 'before');
      await store.rekey({ key: second });
      await put('b', 'between');
      await store.rekey({ key: first });
      await put('last', 'after');
      return { acknowledged, isDone: true };
    } catch {
      return { acknowledged, isDone: false };
    }
  }

  it('leaves every acknowledged record readable, at any crash point', async () => {
    for (let writes = 0; ; writes++) {
      const storage = memoryStorage();
      const { acknowledged, isDone } = await live(watchedStorage(storage, writes));
      await storage.close();
      const store = encryptedStorage(storage, { key: second, previousKeys: [first] });
      await store.open();
      expect(await contentsOf(store), `after ${writes} writes`).toEqual(acknowledged);
      if (!isDone) continue;
      expect(writes).toBeGreaterThan(10);
      return;
    }
  });
});

it('a logger that is false counts as none', () => {
  expect(() => encryptedStorage(memoryStorage(), { key: first, logger: false })).not.toThrow();
});
