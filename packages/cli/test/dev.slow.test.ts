import { busyPorts, freeBaseFor } from '@raft/cli/launcher';
import { expect, test } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { devCluster } from '../src/dev/cluster.js';
import { raft, startDev } from './support/dev.js';

test('serves until Ctrl-C, and keeps data and ports between runs with --data', async () => {
  const data = newFolder();
  const base = await freeBaseFor(devCluster.layout, 1);
  const endpoint = ['-e', `http://127.0.0.1:${base}/consensus`];
  const first = startDev(['--nodes', '1', '--port', String(base), '--data', data]);
  await first.serving();
  expect(await raft(...endpoint, 'apply', 'set', '{"key":"k","value":"kept"}')).toMatchObject({ code: 0 });
  expect((await raft('dev', '--data', data, '--fresh')).output).toContain('another cluster runs on');
  first.dev.signal('SIGINT');
  expect(await first.ended).toMatchObject({ code: 0, output: expect.stringContaining('the data is kept') });
  expect((await first.ended).output).toContain(`console: ${endpoint[1]}/dashboard`);
  expect(await busyPorts(devCluster.layout(1, base))).toEqual([]);

  expect(await raft('dev', '--data', data, '--nodes', '3')).toEqual({
    code: 1,
    output: expect.stringContaining(`belongs to 1 node at --port ${base}`),
  });
  const second = startDev(['--data', data]);
  await second.serving();
  expect((await raft(...endpoint, 'read', '{"type":"get","key":"k"}')).output).toContain('"kept"');
  // Its nodes stop even when it cannot tell them to.
  second.dev.signal('SIGKILL');
  await expect.poll(() => busyPorts(devCluster.layout(1, base)), { timeout: 15_000 }).toEqual([]);
}, 60_000);
