import { closeSync, existsSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { StoreErrors } from '../../src/storage/index.js';
import { own } from '../../src/storage/owner.js';

const errors = new StoreErrors({ store: 'test storage', place: 'here' });

function newPath(): string {
  const folder = mkdtempSync(join(tmpdir(), 'raft-owner-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, 'raft.db');
}

const unsupported = (): never => {
  throw new Error('not supported');
};

describe.skipIf(!existsSync('/dev/fd')).each([
  { without: 'the addon', load: async () => unsupported() },
  { without: 'locks in the file system', load: async () => ({ tryLock: unsupported }) },
])('without $without', ({ load }) => {
  test('an open owner file keeps a second store out, but a file left by a crash does not', async () => {
    const path = newPath();
    const otherThread = openSync(`${path}-owner`, 'w');
    await expect(own(path, 'file', errors, load)).rejects.toThrow('in use');
    closeSync(otherThread);
    (await own(path, 'file', errors, load)).release();
    expect(existsSync(`${path}-owner`)).toBe(false);
  });

  test('a store that fails to open keeps the owner file of another process', async () => {
    const path = newPath();
    writeFileSync(`${path}-owner`, '');
    (await own(path, 'file', errors, load)).abandon();
    expect(existsSync(`${path}-owner`)).toBe(true);
  });
});

test('a store is reported as in use if its owner file is replaced while that file is being locked', async () => {
  const path = newPath();
  const tryLock = (): boolean => {
    rmSync(`${path}-owner`);
    writeFileSync(`${path}-owner`, '');
    return true;
  };
  await expect(own(path, 'file', errors, async () => ({ tryLock }))).rejects.toThrow('in use');
});
