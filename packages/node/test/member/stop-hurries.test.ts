import { lock } from '@raft/coordination';
import { joinCluster } from '@raft/node';
import { expect, it, vi } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { newFolder, quiet } from '../../../../tooling/vitest/member-setting.ts';
import { TimeSlicer } from '../../../core/src/util/time-slicer.js';

it('snapshots and backups run at full speed while a stop still waits for the application', {
  timeout: 90_000,
}, async () => {
  const [port] = await freePorts(1);
  using hurry = vi.spyOn(TimeSlicer.prototype, 'hurry');
  await using cluster = await joinCluster({
    id: 'a',
    peers: `a=127.0.0.1:${port}`,
    dir: newFolder(),
    config: quiet,
    thread: false,
  });
  await using _held = await lock(cluster.kv, 'work');
  expect(hurry).not.toHaveBeenCalled();
  void cluster.stop({ timeoutMs: 60_000, releaseAfterMs: 60_000 });
  await vi.waitFor(() => expect(hurry).toHaveBeenCalled(), 10_000);
});
