import { once } from 'node:events';
import { cpSync, linkSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { RaftNode } from '@raft/core';
import { storeTypeOfFile, storeTypesIn } from '@raft/core/storage';
import { describe, expect, onTestFinished, test } from 'vitest';
import { loaderOf } from '../../compat/checkout.mjs';
import { storageOf } from '../../compat/stores.mjs';
import { Program } from '../../processes/program.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

const opener = fileURLToPath(new URL('./opener.mjs', import.meta.url));
const inUse = /^RAFT_STORAGE_UNAVAILABLE .*in use/;
const locked = /SQLITE_BUSY|LOCK/;

/** Resolves when the thread has ended, which closes its descriptors. */
async function inThread(engine: string, path: string): Promise<string> {
  const worker = new Worker(opener, { argv: ['store', engine, path], execArgv: [] });
  return (await Promise.all([once(worker, 'message'), once(worker, 'exit')]))[0][0];
}

async function inProcess(how: 'store' | 'library', engine: string, path: string): Promise<string> {
  const program = new Program(process.execPath, [opener, how, engine, path], { stdio: ['pipe', 'pipe', 'inherit'] });
  onTestFinished(async () => void (await program.kill()));
  await program.prints(/./);
  return program.stdout;
}

async function openStore(engine: 'sqlite' | 'leveldb' | 'rocksdb') {
  const folder = mkdtempSync(join(tmpdir(), 'raft-locks-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const from = (code: 'src' | 'dist') =>
    storageOf(loaderOf(root, code), { name: '', engine, encrypted: false }, folder);
  const store = await from('src');
  await store.open();
  onTestFinished(() => store.close());
  return { folder, store, path: store.path, from };
}

// LMDB and PostgreSQL have no POSIX lock, and lock as the releases do.
describe.each(['sqlite', 'leveldb', 'rocksdb'] as const)('the lock of %s', (engine) => {
  test('excludes a release without an owner file, after everything in this process was refused', async () => {
    const { folder, path, from } = await openStore(engine);
    const link = join(folder, 'link');
    symlinkSync(path, link);
    const paths = [path, link, relative(process.cwd(), path)];
    if (engine === 'sqlite') {
      linkSync(path, join(folder, 'hard'));
      paths.push(join(folder, 'hard'));
      expect(storeTypeOfFile(path)).toBe('sqlite');
    }
    for (const one of paths) expect(await inThread(engine, one)).toMatch(inUse);
    for (const other of ['sqlite', 'leveldb', 'lmdb'].filter((name) => name !== engine)) {
      expect(await inThread(other, path)).toMatch(/^RAFT_(STORAGE_UNAVAILABLE|INVALID_CONFIG)/);
    }
    // The build is a second copy of the packages.
    await expect((await from('dist')).open()).rejects.toThrow('in use');
    await expect(RaftNode.inspect(await from('dist'))).rejects.toThrow('in use');
    expect(storeTypesIn(engine === 'sqlite' ? folder : path)).toHaveLength(1);

    expect(await inProcess('library', engine, path)).toMatch(locked);
  });

  test('is respected when such a release holds it, and no owner file is left', async () => {
    const { folder, store, path } = await openStore(engine);
    await store.close();
    expect(await inProcess('library', engine, path)).toBe('open');
    await expect(store.open()).rejects.toThrow('in use');
    expect(readdirSync(folder, { recursive: true }).filter((name) => /owner$/i.test(name))).toEqual([]);
  });

  test('excludes another store after this process has read and copied the files', async () => {
    const { folder, path } = await openStore(engine);
    readFileSync(engine === 'sqlite' ? path : join(path, 'LOCK'));
    cpSync(path, join(folder, 'copy'), { recursive: true });
    expect(await inProcess('store', engine, path)).toMatch(inUse);
  });
});
