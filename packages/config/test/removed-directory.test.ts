import { cpSync, mkdtempSync, readdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { needs } from '../../../tooling/vitest/platform.ts';
import { createStorage } from '../src/index.js';

const root = mkdtempSync(join(tmpdir(), 'raft-removed-'));
beforeEach(needs('the removal of open files'));
afterAll(() => rmSync(root, { recursive: true }));
const newDirectory = () => mkdtempSync(join(root, 'data-'));
const key = Buffer.from('key');
const value = Buffer.from('value');
const removed = { code: 'RAFT_STORAGE_FAILED', details: { removed: true } };

const mishaps = {
  removed: (path) => rmSync(path, { recursive: true }),
  emptied(path) {
    for (const name of readdirSync(path)) rmSync(join(path, name));
  },
  'replaced by a copy'(path) {
    renameSync(path, `${path}-old`);
    cpSync(`${path}-old`, path, { recursive: true });
  },
};

describe.each(['sqlite', 'level', 'lmdb'])('an open %s store', (type) => {
  async function open(path: string) {
    const { storage } = await createStorage({ node_id: 'a', storage: { type, path } }, { env: {} });
    await storage.open();
    await storage.set(key, value, { sync: true });
    return Object.assign(storage, { [Symbol.asyncDispose]: () => storage.close() });
  }

  it.each(Object.entries(mishaps))('fails when its directory is %s', async (_, mishap) => {
    const path = newDirectory();
    await using storage = await open(path);
    await storage.compact();
    await storage.set(key, value);
    mishap(path);
    await expect(storage.diskSpace()).rejects.toMatchObject(removed);
    await expect(storage.set(key, value)).rejects.toMatchObject(removed);
  });

  it('leaves the files that took its place alone', async () => {
    const path = newDirectory();
    const storage = await open(path);
    mishaps['replaced by a copy'](path);
    const files = readdirSync(path);
    await storage.close();
    expect(readdirSync(path)).toEqual(files);
  });

  it('outlasts the removal of a link to its directory', async () => {
    const link = join(newDirectory(), 'link');
    symlinkSync(newDirectory(), link);
    await using storage = await open(link);
    rmSync(link);
    await expect(storage.set(key, value)).resolves.toBeUndefined();
  });
});
