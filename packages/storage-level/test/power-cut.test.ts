// @module-tag variant

import {
  fstatSync,
  fsyncSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { levelStorage } from '@raft/storage-level';
import { expect, it, onTestFinished, vi } from 'vitest';
import { maskedCrc32c } from '../src/crc32c.js';

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  return {
    ...fs,
    fsyncSync: vi.fn(fs.fsyncSync),
    writeSync: vi.fn(fs.writeSync),
    rmSync: vi.fn(fs.rmSync),
    readFileSync: vi.fn(fs.readFileSync),
  };
});

const key = Buffer.from('a');

function newStore() {
  vi.resetAllMocks();
  const path = mkdtempSync(join(tmpdir(), 'raft-level-'));
  const store = levelStorage({ path });
  onTestFinished(() => store.close().finally(() => rmSync(path, { recursive: true })));
  return { path, store };
}

async function writeAndClose(store) {
  await store.open();
  await store.set(key, key, { sync: true });
  await store.close();
}

function leaveFirstManifest(path, bytes = 0) {
  writeFileSync(join(path, 'CURRENT'), 'MANIFEST-000001\n');
  writeFileSync(join(path, 'MANIFEST-000001'), Buffer.alloc(bytes));
}

it('a restart makes the name of the new manifest durable before it writes the sync mark', async () => {
  const { path, store } = newStore();
  await writeAndClose(store);
  const current = () => readFileSync(join(path, 'CURRENT'), 'utf8');
  const events = [];
  vi.mocked(fsyncSync).mockImplementation((descriptor) => {
    if (fstatSync(descriptor).ino === statSync(path).ino) events.push(current());
  });
  vi.mocked(writeSync).mockImplementation(() => events.push('mark'));
  await store.open();
  expect(events.slice(0, 2)).toEqual([current(), 'mark']);
});

it.each([0, 41])('a store opens after a cut during its creation has left a manifest of %i zeros', async (bytes) => {
  const { path, store } = newStore();
  leaveFirstManifest(path, bytes);
  for (const name of ['000003.log', 'MANIFEST-000002']) writeFileSync(join(path, name), '');
  await writeAndClose(store);
  await store.open();
  expect(String(await store.get(key))).toBe('a');
});

/** As LevelDB writes it: one record, with the comparator, log 0, the next file 2 and sequence 0. */
function firstManifest() {
  const record = Buffer.from('\x01\x01\x1aleveldb.BytewiseComparator\x02\x00\x03\x02\x04\x00', 'latin1');
  const header = Buffer.alloc(6);
  header.writeUInt32LE(maskedCrc32c(record));
  header.writeUInt16LE(record.length - 1, 4);
  return Buffer.concat([header, record]);
}

it('a store opens after a cut during its creation has lost the name of the manifest', async () => {
  const { path, store } = newStore();
  writeFileSync(join(path, 'CURRENT'), 'MANIFEST-000001\n');
  await expect(writeAndClose(store)).resolves.toBeUndefined();
});

it.each([false, true])('CURRENT stays while another process creates the store; it moves on: %s', async (movesOn) => {
  const { path, store } = newStore();
  const [current, first] = ['CURRENT', 'MANIFEST-000001'].map((name) => join(path, name));
  leaveFirstManifest(path);
  writeFileSync(first, firstManifest());
  const read = vi.mocked(readFileSync).getMockImplementation();
  vi.mocked(readFileSync).mockImplementation((file, ...rest) => {
    if (movesOn && file === first) {
      renameSync(first, join(path, 'MANIFEST-000002'));
      writeFileSync(current, 'MANIFEST-000002\n');
    }
    return read(file, ...rest);
  });
  await store.open();
  expect(rmSync).not.toHaveBeenCalledWith(current);
});

it.each(['SYNCED', '000003.log'])('a store that has held data is not created again, even without %s', async (name) => {
  const { path, store } = newStore();
  await writeAndClose(store);
  leaveFirstManifest(path);
  rmSync(join(path, name));
  await expect(store.open()).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
  expect(statSync(join(path, 'CURRENT')).size).toBeGreaterThan(0);
});
