import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { Program } from '../processes/program.mjs';
import { withLock } from '../scripts/lib/lock.mjs';

const folder = mkdtempSync(join(tmpdir(), 'lock-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('the lock is released when the work fails', async () => {
  await expect(withLock(folder, () => Promise.reject(new Error('no')))).rejects.toThrow('no');
  expect(await withLock(folder, async () => 'done')).toBe('done');
});

test('the work waits for another process, until that one is killed', async () => {
  const holding = `const { withLock } = await import('${new URL('../scripts/lib/lock.mjs', import.meta.url)}');
    await withLock(process.argv[1], () => new Promise(() => console.log('held')));`;
  const holder = new Program(process.execPath, ['--input-type=module', '-e', holding, folder]);
  await holder.prints(/held/);
  const onWait = vi.fn(() => holder.kill());
  expect(await withLock(folder, async () => 'done', onWait)).toBe('done');
  expect(onWait).toHaveBeenCalledOnce();
});
