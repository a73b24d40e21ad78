import { expect, it, vi } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after } from '../../../tooling/vitest/virtual-clock.ts';

it('a node reports the quota from 80 % on, and logs a full map once until it has had room', async () => {
  const logger = { debug() {}, info() {}, warn: vi.fn(), error() {} };
  await using cluster = await KvCluster.start(['a'], { logger });
  const [node, kv] = [cluster.nodes.get('a'), cluster.kv()];
  await kv.set('k', 'x'.repeat(10_000));
  const { bytes } = await kv.usage();
  async function filledTo(share) {
    await kv.setLimits({ quotaBytes: Math.round(bytes / share) });
    await after(500);
    const { level, message } = (await node.healthCheck()).checks.find(({ name }) => name === 'quota');
    const logged = logger.warn.mock.calls.filter((call) => JSON.stringify(call).includes('Next: delete keys'));
    return [level, message.split(': ')[1]?.split(' are rejected')[0], logged.length];
  }
  expect(await filledTo(0.79)).toEqual(['healthy', undefined, 0]);
  expect(await filledTo(0.81)).toEqual(['degraded', 'writes that would exceed it', 0]);
  expect(await filledTo(1)).toEqual(['degraded', 'writes that grow it', 1]);
  expect(node.stats()).toMatchObject({ stateBytes: bytes, quotaBytes: bytes });
  expect(await filledTo(0.9)).toEqual(['degraded', 'writes that would exceed it', 1]);
  expect(await filledTo(3)).toEqual(['degraded', 'writes that grow it', 1]);
  expect(await filledTo(0.5)).toEqual(['healthy', undefined, 1]);
  expect(await filledTo(2)).toEqual(['degraded', 'writes that grow it', 2]);

  vi.spyOn(cluster.machines.get('a'), 'quotaUsage').mockImplementation(() => JSON.parse('broken'));
  await after(500);
  expect(node.state).toBe('running');
  expect(node.stats().quotaBytes).toBeUndefined();
});
