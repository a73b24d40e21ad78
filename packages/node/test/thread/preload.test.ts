import { expect, it, onTestFinished, vi } from 'vitest';
import { newFolder, quiet } from '../../../../tooling/vitest/member-setting.ts';
import { pickDriver } from '../../../storage-sqlite/src/drivers/pick.js';
import { preload } from '../../src/thread/preload.ts';

vi.mock('../../../storage-sqlite/src/disk-probe.js', () => ({ isDiskQuick: async () => false }));
vi.mock('../../../storage-sqlite/src/drivers/pick.js', { spy: true });

const preloadWith = (sqlite) =>
  preload({ dir: newFolder(), hasLogger: false, config: { ...quiet, storage: { sqlite } } });

it.each(['auto', 'never'])(
  'with worker_thread: %s, a process that prepares a takeover keeps a slow disk off its event loop',
  async (choice) => {
    let threads = 0;
    const count = () => threads++;
    process.on('worker', count);
    onTestFinished(() => process.off('worker', count));
    await preloadWith({ worker_thread: choice });
    expect(threads).toBe(1);
  },
);

// A native driver can abort a process that exits during one of its calls.
it.each(['better-sqlite3', 'sqlite3'])(
  'with driver: %s, a process that prepares a takeover opens its empty store with the default driver',
  async (driver) => {
    vi.mocked(pickDriver).mockClear();
    await preloadWith({ driver });
    expect(vi.mocked(pickDriver).mock.calls).toEqual([[undefined]]);
  },
);
