import { expect, it, onTestFinished, vi } from 'vitest';
import { newFolder, quiet } from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';

vi.mock('../../../storage-sqlite/src/disk-probe.js', () => ({ isDiskQuick: async () => false }));

it.each([
  ['auto', 1],
  ['never', 0],
])(
  'on a slow disk with worker_thread: %s, two processes that share a member start %i threads for SQLite',
  async (choice, threads) => {
    let started = 0;
    const count = () => started++;
    process.on('worker', count);
    onTestFinished(() => process.off('worker', count));
    const config = { ...quiet, storage: { sqlite: { worker_thread: choice } } };
    const options = { dir: newFolder(), thread: false, config };
    await using _first = await joinCluster(options);
    await using second = await joinCluster(options);
    expect(await second.kv.set('a', 1)).toMatchObject({ ok: true });
    expect(started).toBe(threads);
  },
);
