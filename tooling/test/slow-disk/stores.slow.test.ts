import { mkdtempSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { SlowDisk, whyNoSlowDisk } from '../../bench/lib/slow-disk.mjs';
import { Worker } from '../../processes/worker.mjs';
import type { WriterMethods } from './writer.mjs';

const timeoutMs = 60_000;
const slowMs = 20;
/** After a sync of this length, a store stops blocking for the disk. */
const stallMs = 110;

function start() {
  const folder = mkdtempSync(join(tmpdir(), 'raft-slow-disk-'));
  const disk = new SlowDisk(folder);
  const writer = new Worker<WriterMethods>('writer', new URL('writer.mjs', import.meta.url), { env: disk.env });
  onTestFinished(async () => {
    await writer.kill();
    rmSync(folder, { recursive: true });
  });

  /** A process that blocks for the disk cannot answer, so the stall never ends and the test times out. */
  async function duringStall<T>(work: () => Promise<T>): Promise<T> {
    disk.stall();
    let isDone = false;
    const result = work().finally(() => {
      isDone = true;
    });
    for (let answers = 0; answers < 100; answers++) await writer.call('ping');
    expect(isDone).toBe(false);
    disk.delay(slowMs);
    return await result;
  }
  return { folder, disk, writer, duringStall };
}

describe.skipIf(whyNoSlowDisk() !== undefined)('on a slow disk (skipped without Linux and cc)', () => {
  it.each(['sqlite/thread', 'sqlite/no-thread', 'level', 'rocksdb', 'lmdb'])(
    '%s answers during a stall, acknowledges after it, stops writing after a failed sync, and lets the process exit',
    async (name) => {
      const { folder, disk, writer, duringStall } = start();
      await writer.call('open', name, folder);
      disk.delay(stallMs);
      expect(await writer.call('set', 'first')).toBe('written');
      expect(await duringStall(() => writer.call('set', 'stalled'))).toBe('written');
      disk.fail(constants.errno.EIO);
      expect(await writer.call('set', 'failed')).toBe('RAFT_STORAGE_FAILED');
      disk.delay(0);
      expect(await writer.call('set', 'later')).toBe('RAFT_STORAGE_FAILED');
      await writer.call('close');
      await writer.call('open', name, folder);
      expect([await writer.call('has', 'stalled'), await writer.call('has', 'later')]).toEqual([true, false]);
      disk.delay(stallMs);
      await writer.call('set', 'slow');
      await expect(writer.call('exitWhileWriting')).rejects.toThrow('ended with code 0');
    },
    timeoutMs,
  );

  it(
    'SQLite that was opened on it also answers during a checkpoint, a compaction and closing',
    async () => {
      const { folder, disk, writer, duringStall } = start();
      disk.delay(slowMs);
      await writer.call('open', 'sqlite', folder);
      // More than a checkpoint's worth, so the next write queues behind one.
      expect(await writer.call('set', 'large', 5 * 2 ** 20)).toBe('written');
      expect(await duringStall(() => writer.call('set', 'next'))).toBe('written');
      await duringStall(() => writer.call('compact'));
      await writer.call('set', 'unmerged');
      await duringStall(() => writer.call('close'));
      await writer.call('open', 'sqlite', folder);
      disk.fail(constants.errno.ENOSPC);
      expect(await writer.call('set', 'failed')).not.toBe('written');
      disk.delay(0);
      expect(await writer.call('set', 'later')).toBe('RAFT_STORAGE_FAILED');
      expect(await writer.call('has', 'large')).toBe(true);
    },
    timeoutMs,
  );
});
