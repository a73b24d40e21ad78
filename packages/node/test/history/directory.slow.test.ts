import { randomBytes } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import * as promises from 'node:fs/promises';
import { join } from 'node:path';
import { silentLogger } from '@raft/core';
import { afterEach, expect, it, vi } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/folders.ts';
import { joinCluster, openBackup } from '../../src/index.js';
import { filesIn, patiently } from './support.ts';

vi.mock('node:fs/promises', async (original) => {
  const module = await original<typeof promises>();
  return { ...module, open: vi.fn(module.open), statfs: vi.fn(module.statfs) };
});
const { open, statfs } = process.getBuiltinModule('node:fs').promises;
afterEach(() => void vi.resetAllMocks());

/** Runs `fault` before each write to a history file. */
function beforeEachWrite(fault: () => unknown): void {
  vi.mocked(promises.open).mockImplementation(async (path, ...rest) => {
    const file = await open(path, ...rest);
    const write = file.writeFile.bind(file);
    file.writeFile = async (data) => {
      if (String(path).endsWith('history-part')) await fault();
      return write(data);
    };
    return file;
  });
}

async function member(backup: object = {}, raft: object = {}, dir = newFolder()) {
  const { directory = newFolder() } = backup;
  const config = { backup: { directory, ...backup }, raft, health: { check_interval: '1s' } };
  const cluster = await joinCluster({ dir, thread: false, logger: silentLogger, config });
  const health = async () => (await cluster.healthCheck()).checks.find(({ name }) => name === 'history');
  const expectHealth = (level: string, words: string) =>
    expect.poll(health, patiently).toMatchObject({ level, message: expect.stringContaining(words) });
  /** Writes a key, and waits until the history has it. */
  const expectRecorded = async (): Promise<number> => {
    const { version } = await cluster.kv.set('recorded', true);
    await vi.waitFor(() => openBackup(directory, { before: version + 1 }), patiently);
    return version;
  };
  await expectHealth('healthy', 'the history reaches back to 20');
  const stop = () => cluster.stop();
  return { kv: cluster.kv, directory, expectHealth, expectRecorded, stop, [Symbol.asyncDispose]: stop };
}

it('writes go on while the directory hangs, and the history then catches up without a gap', async () => {
  let hang: PromiseWithResolvers<void> | undefined;
  beforeEachWrite(() => hang?.promise);
  const snapshots = { snapshot_threshold: 50, snapshot_min_bytes: 0, trailing_logs: 0 };
  await using node = await member({}, snapshots);
  hang = Promise.withResolvers();
  await node.kv.set('n', -1);
  await node.expectHealth('degraded', 'backup.directory does not respond');
  const versions = [];
  for (let n = 0; n < 200; n++) versions.push((await node.kv.set('n', n)).version);
  hang.resolve();
  await node.expectHealth('healthy', 'reaches back');
  await node.expectRecorded();
  expect((await (await openBackup(node.directory, { before: versions[8] })).kv.get('n'))?.value).toBe(7);
});

it('a directory that hangs costs neither memory for writes nor a stop, and leaves a gap beyond trailing_bytes', async () => {
  let hang: PromiseWithResolvers<void> | undefined;
  const fault = vi.fn(() => hang?.promise);
  beforeEachWrite(fault);
  const limits = { snapshot_threshold: 20, snapshot_min_bytes: 0, trailing_logs: 0, trailing_bytes: '1MiB' };
  await using node = await member({}, limits);
  const hangOnce = async () => {
    hang = Promise.withResolvers();
    fault.mockClear();
    await node.kv.set('n', 0);
    await vi.waitUntil(() => fault.mock.calls.length > 0, patiently);
  };
  await hangOnce();
  const versions = [];
  for (let n = 0; n < 100; n++) versions.push((await node.kv.set('n', randomBytes(200_000))).version);
  hang.resolve();
  await node.expectRecorded();
  await expect(openBackup(node.directory, { before: versions[10] })).rejects.toThrow('and after a gap');
  await hangOnce();
  await node.stop();
  hang.resolve();
});

it('writes go on while the directory is full, and the history continues when it has room', async () => {
  let isFull = false;
  beforeEachWrite(() => {
    if (isFull) throw Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' });
  });
  await using node = await member();
  const earlier = await node.expectRecorded();
  isFull = true;
  await node.kv.set('n', 1);
  await node.expectHealth('degraded', 'no space left');
  await node.kv.set('n', 2);
  isFull = false;
  await node.expectHealth('healthy', 'reaches back');
  await node.expectRecorded();
  await openBackup(node.directory, { before: earlier + 1 });
  expect(readdirSync(node.directory).filter((name) => name.endsWith('history-part'))).toEqual([]);
});

it('writes go on while the directory is gone, and the history starts again when it is back', async () => {
  const parent = join(newFolder(), 'mount');
  await using node = await member({ directory: join(parent, 'backups') });
  rmSync(parent, { recursive: true });
  writeFileSync(parent, '');
  await node.expectHealth('degraded', 'ENOTDIR');
  await node.kv.set('n', 1);
  rmSync(parent);
  mkdirSync(parent);
  await node.expectHealth('healthy', 'reaches back');
  await node.expectRecorded();
});

/** Writes until the node has begun `count` files, and returns the index of each write. */
async function fillFiles({ kv, directory }, count: number): Promise<number[]> {
  const seen = new Set<string>();
  const versions = [];
  while (seen.size < count) {
    versions.push((await kv.set('a', randomBytes(1_000).toString('hex'))).version);
    await vi.waitUntil(() => filesIn(directory).some((file) => !seen.has(file)), patiently);
    for (const file of filesIn(directory)) seen.add(file);
  }
  return versions;
}

it('a state above history_size keeps four files, which have no gap', async () => {
  await using node = await member({ history_size: 1_000 });
  await fillFiles(node, 7);
  await expect.poll(() => filesIn(node.directory), patiently).toHaveLength(4);
  await node.expectHealth('healthy', 'removed for backup.history_size');
  await expect(openBackup(node.directory, { before: 1 })).rejects.toThrow(/^(?!.*gap).*It has the states/);
});

/** A directory on a disk that has `disk.bytes` for it above the store's reserve. */
function smallDisk(bytes: number) {
  const disk = { directory: newFolder(), bytes };
  const reserve = 10_000_000;
  vi.mocked(promises.statfs).mockImplementation(async (path) => {
    const found = await statfs(path);
    if (path !== disk.directory) return found;
    const sizes = filesIn(path, '').map((file) => statSync(file, { throwIfNoEntry: false })?.size ?? 0);
    const bavail = sizes.reduce((free, size) => free - size, reserve + disk.bytes);
    return { ...found, bsize: 1, blocks: 4 * reserve, bavail };
  });
  return disk;
}

it('the history takes at most half of the room on its disk', async () => {
  const disk = smallDisk(1e9);
  await using node = await member({ directory: disk.directory, history_size: 1_000 });
  await node.kv.set('large', randomBytes(300_000));
  await fillFiles(node, 4);
  const sizes = (ending?: string) => filesIn(disk.directory, ending).map((file) => statSync(file).size);
  const room = 2.5 * Math.max(...sizes());
  disk.bytes = 2 * room + 2 * Math.max(0, ...sizes('.backup'));
  await fillFiles(node, 5);
  await node.expectHealth('healthy', 'removed for the room in backup.directory');
  await expect.poll(() => sizes().reduce((sum, size) => sum + size), patiently).toBeLessThan(room);
});

it('the history leaves the room of the next backup and of the reserve, even if its only file must go', async () => {
  const disk = smallDisk(1e9);
  await using node = await member({ directory: disk.directory, interval: '1s', retain: 1 });
  await node.kv.set('large', randomBytes(500_000));
  await node.expectRecorded();
  disk.bytes = 1_600_000;
  await node.expectHealth('degraded', 'no room for it beside the next backup');
  await expect
    .poll(() => filesIn(disk.directory).filter((file) => statSync(file).size > 500_000), patiently)
    .toEqual([]);
  disk.bytes = 1e9;
  await node.expectHealth('healthy', 'reaches back');
  await node.expectRecorded();
});

it('deleted data leave the history when they leave the backups', async () => {
  await using node = await member({ interval: '1s', retain: 3 });
  await node.kv.set('secret', 1);
  const { version: before } = await node.kv.set('secret', 2);
  const writtenAt = Date.now();
  await vi.waitFor(() => openBackup(node.directory, { before }), patiently);
  const timeOf = (file: string): number => Number.parseInt(file.split('@').at(-1)!, 10);
  await vi.waitUntil(() => filesIn(node.directory, '.backup').every((file) => timeOf(file) > writtenAt), patiently);
  await vi.waitFor(() => expect(openBackup(node.directory, { before })).rejects.toThrow('lacks'), patiently);
});

it('a member that keeps restarting does not push out the past', async () => {
  const [dir, directory] = [newFolder(), newFolder()];
  const first = await member({ directory, history_size: 1_000 }, {}, dir);
  const [, , before] = await fillFiles(first, 3);
  await first.stop();
  // Nothing fills a file now, so all of them start from the same snapshot.
  for (let start = 0; start < 6; start++) await (await member({ directory, history_size: 4_000 }, {}, dir)).stop();
  await openBackup(directory, { before });
  expect(filesIn(directory).length).toBeLessThan(7);
});

it('a member that has lost its data removes no history of its former cluster', async () => {
  const former = await member();
  await former.stop();
  const { directory } = former;
  const [file] = filesIn(directory);
  // More files than are kept at any size.
  for (let i = 1; i <= 5; i++)
    copyFileSync(file, file.replace(/@\d+-(?=\d+\.history$)/, `@${Date.now() - i * 60_000}-`));
  const files = filesIn(directory);
  expect(files).toHaveLength(6);
  await using _node = await member({ directory, history_size: 1 });
  expect(filesIn(directory)).toEqual(expect.arrayContaining(files));
});

it('history_size: 0 writes none', async () => {
  const directory = newFolder();
  const config = { backup: { directory, history_size: 0 } };
  await using _cluster = await joinCluster({ dir: newFolder(), thread: false, config });
  await vi.waitUntil(() => filesIn(directory, '.backup').length > 0, patiently);
  expect(readdirSync(directory)).toHaveLength(1);
});
