import { memoryStorage } from '@raft/core';
import { joinCluster } from '@raft/node';
import { expect, it, onTestFinished } from 'vitest';
import { SlowDisk, whyNoSlowDisk } from '../../../../tooling/bench/lib/slow-disk.mjs';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { newFolder, program, quiet } from '../../../../tooling/vitest/member-setting.ts';

it.skipIf(whyNoSlowDisk() !== undefined).for([
  ['always', /its storage has not closed/],
  // On a busy machine, the store may already have stopped blocking for its syncs.
  ['never', /has not responded|its storage has not closed/],
] as const)(
  'stop() and closed settle when the disk hangs, with worker_thread: %s (skipped without Linux and cc)',
  { timeout: 180_000 },
  async ([workerThread, reason]) => {
    const [port] = await freePorts(1);
    const disk = new SlowDisk(newFolder());
    const config = { ...quiet, storage: { sqlite: { worker_thread: workerThread } } };
    await using service = program(
      { id: 'a', peers: `a=127.0.0.1:${port}`, dir: newFolder(), config },
      `const { kv, stop, closed } = await raft.joinCluster(options);
      process.once('SIGTERM', async () => {
        await kv.set('key', 1, { timeoutMs: 500 }).catch(() => {});
        const [error] = await Promise.all([closed.catch((error) => error), stop({ timeoutMs: 100 })]);
        console.log('settled', error?.code, error?.message);
      });
      console.log('joined');`,
      [],
      disk.env,
    );
    await service.prints(/joined/);
    disk.stall();
    service.signal('SIGTERM');
    await service.prints(/settled/, 90_000);
    expect(service.stdout).toContain('settled RAFT_TIMEOUT');
    expect(service.stdout).toMatch(reason);
  },
);

it('an aborted start rejects although its store never opens', { timeout: 120_000 }, async () => {
  const [port] = await freePorts(1);
  const aborting = new AbortController();
  const opening = new Promise((_, reject) => onTestFinished(() => reject(new Error('the test has ended'))));
  const storage = memoryStorage();
  storage.open = () => {
    aborting.abort();
    return opening;
  };
  const options = { id: 'a', peers: `a=127.0.0.1:${port}`, dir: newFolder(), config: quiet };
  await expect(joinCluster({ ...options, storage, thread: false, signal: aborting.signal })).rejects.toMatchObject({
    code: 'RAFT_TIMEOUT',
    message: expect.stringContaining('still starting'),
  });
});
