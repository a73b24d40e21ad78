import { expect, it, onTestFinished, vi } from 'vitest';
import { newFolder, quiet } from '../../../../tooling/vitest/member-setting.ts';
import { pickDriver } from '../../../storage-sqlite/src/drivers/pick.js';
import { joinCluster } from '../../src/index.ts';
import { preload } from '../../src/thread/preload.ts';

vi.mock('../../../storage-sqlite/src/disk-probe.js', () => ({ isDiskQuick: async () => false }));
vi.mock('../../../storage-sqlite/src/drivers/pick.js', { spy: true });

it.each([
  // The second thread is for the empty store of the preload, whose syncs would otherwise block the event loop.
  ['auto', 2],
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

it.each([
  ['better-sqlite3', 'better-sqlite3'],
  ['node:sqlite', 'node:sqlite'],
  // Its calls abort a process that exits during one.
  ['sqlite3', undefined],
])('with driver: %s, a process that prepares a takeover asks for the driver %s', async (driver, expected) => {
  vi.mocked(pickDriver).mockClear();
  await preload({ dir: newFolder(), hasLogger: false, config: { ...quiet, storage: { sqlite: { driver } } } });
  expect(vi.mocked(pickDriver).mock.calls).toEqual([[expected]]);
});
