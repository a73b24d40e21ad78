import { randomBytes } from 'node:crypto';
import { readdirSync, rmSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { levelStorage } from '@raft/storage-level';
import { ClassicLevel } from 'classic-level';
import { expect, it, onTestFinished, vi } from 'vitest';
import { SmallDisk, whyNoMount } from '../../testing/src/storage/mounts.js';
import { levelSubject } from './support/subject.js';

const mebibyte = 2 ** 20;
const writeBufferBytes = mebibyte / 2;
const value = randomBytes(mebibyte / 8);
const keyOf = (kind, cycle, part = 0) => Buffer.of(kind.charCodeAt(0), cycle, part);

async function newPath() {
  const subject = levelSubject('leveldb');
  const path = await subject.setup();
  onTestFinished(() => subject.teardown(path));
  return path;
}

async function opened(options) {
  const store = levelStorage({ writeBufferBytes, ...options });
  await store.open();
  onTestFinished(() => store.close());
  return store;
}

/** Writes half a mebibyte each of a log and of a snapshot. */
async function write(store, cycle) {
  for (const kind of ['l', 'd']) {
    const ops = [0, 1, 2, 3].map((part) => ({ type: 'set', key: keyOf(kind, cycle, part), value }));
    await store.batch([...ops, { type: 'set', key: Buffer.from('m'), value: Buffer.of(cycle) }]);
  }
}

/** As a node does it: the log is cut from its start, and each snapshot has a range of its own. */
function remove(store, cycle) {
  return store.batch([
    { type: 'deleteRange', start: Buffer.from('l'), end: keyOf('l', cycle + 1) },
    { type: 'deleteRange', start: keyOf('d', cycle), end: keyOf('d', cycle, 255) },
  ]);
}

/** Leaves one live mebibyte of 30. The others lie in deep tables when they are deleted. */
async function age(store, afterRemoval = async () => {}) {
  for (let cycle = 0; cycle < 30; cycle++) await write(store, cycle);
  await store.compact();
  for (let cycle = 0; cycle < 29; cycle++) {
    await remove(store, cycle);
    await afterRemoval();
  }
}

function mebibytesIn(path) {
  const sizes = readdirSync(path).map((name) => statSync(join(path, name), { throwIfNoEntry: false })?.size ?? 0);
  return sizes.reduce((sum, size) => sum + size) / mebibyte;
}

async function expectToShrink(store, path) {
  await expect.poll(() => mebibytesIn(path), { timeout: 30_000 }).toBeLessThan(4);
  const records = await store.getRange(Buffer.from('a'), Buffer.from('m'));
  expect(records.map((record) => value.equals(record.value))).toEqual(Array(8).fill(true));
}

async function growWithoutSweeps(path) {
  const store = await opened({ database: Object.assign(new ClassicLevel(path), { approximateSize: undefined }) });
  await age(store);
  await store.close();
  expect(mebibytesIn(path)).toBeGreaterThan(25);
}

it.each([
  ['a directory', (path) => ({ path })],
  ["a user's database", (path) => ({ database: new ClassicLevel(path) })],
  [
    'a sublevel',
    (path) => {
      const root = new ClassicLevel(path);
      onTestFinished(() => root.close());
      return { database: root.sublevel('app').sublevel('raft') };
    },
  ],
])('%s frees the space of a cut log and of old snapshots', async (_, optionsFor) => {
  const path = await newPath();
  const store = await opened(optionsFor(path));
  await age(store);
  await expectToShrink(store, path);
});

it('a store that restarts after each small deletion frees their space', async () => {
  const path = await newPath();
  const store = await opened({ path });
  await age(store, () => store.close().then(() => store.open()));
  await expectToShrink(store, path);
});

it('a directory that has grown without sweeps shrinks without a write', async () => {
  const path = await newPath();
  await growWithoutSweeps(path);
  await expectToShrink(await opened({ path }), path);
});

it('writes continue during a sweep, close ends it early, and the next run completes it', async () => {
  const path = await newPath();
  await growWithoutSweeps(path);
  const database = new ClassicLevel(path);
  let proceed: () => void;
  const compactRange = vi.spyOn(database, 'compactRange').mockImplementation(async (...args) => {
    await new Promise((resolve) => (proceed = resolve));
    await ClassicLevel.prototype.compactRange.apply(database, args);
  });
  const store = await opened({ database });
  await vi.waitUntil(() => proceed, { timeout: 30_000 });
  await store.set(Buffer.from('z'), value);
  const closing = store.close();
  proceed();
  await closing;
  expect(compactRange.mock.settledResults).toEqual([{ type: 'fulfilled', value: undefined }]);
  await expectToShrink(await opened({ path }), path);
});

it.skipIf(whyNoMount())('a sweep waits for room on a nearly full disk, where it would fail the store', async () => {
  const disk = new SmallDisk(48 * mebibyte);
  onTestFinished(() => disk.remove());
  const path = join(disk.path, 'store');
  const store = await opened({ path, writeBufferBytes: 4 * mebibyte });
  for (let cycle = 0; cycle < 10; cycle++) await write(store, cycle);
  await store.compact();
  await write(store, 10);
  const { bavail, bsize } = statfsSync(path);
  const filler = join(disk.path, 'filler');
  writeFileSync(filler, Buffer.alloc(bavail * bsize - mebibyte / 2));
  for (let cycle = 0; cycle < 10; cycle++) await remove(store, cycle);
  for (let count = 0; count < 200; count++) await store.set(Buffer.from('z'), Buffer.of(count));
  rmSync(filler);
  await expectToShrink(store, path);
});
