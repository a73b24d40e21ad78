import { expect, it, vi } from 'vitest';
import { type Line, recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { registryDiscovery } from '../../../src/discovery/index.js';
import { MemoryRegistry, memoryDiscovery } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';
import { ids, startWithNames } from './address-problems-setup.js';

it('a node that cannot bootstrap names failed look-ups', async () => {
  await using cluster = new TestCluster(ids);
  await startWithNames(cluster, ['b'], ['a']);
  await after(1_000);
  expect(cluster.node('a').why()).toMatch(/until it reaches b .*: the look-up has failed; check DNS/);
});

it('a leader whose entries do not arrive names failed look-ups instead of the disks', async () => {
  await using cluster = new TestCluster(ids);
  const lines: Line[] = [];
  await startWithNames(cluster, ids, ids, { logger: recordingLogger(lines) });
  const leader = await cluster.leader();
  await leader.apply({ add: 1 });
  const deliver = cluster.network.deliver.bind(cluster.network);
  vi.spyOn(cluster.network, 'deliver').mockImplementation((from, to, message) =>
    message.type === 'appendRequest' ? null : deliver(from, to, message),
  );
  leader.apply({ add: 1 }).catch(() => {});
  await until(() => /cannot commit: entry .* the look-up has failed/.test(leader.why()));
  await until(() => lines.some(({ message }) => /^stepping down: .* the look-up has failed/.test(message)));
});

it('a running member names a registry that has failed since, until it responds again', async () => {
  await using cluster = new TestCluster(ids);
  let failure: string | undefined = 'no response';
  const describe = () => ({ where: 'the zone', advice: 'check it', failure });
  for (const id of ids)
    await cluster.start(id, { discovery: { ...memoryDiscovery({ registry: new MemoryRegistry() }), describe } });
  await cluster.node('a').apply({ add: 1 });
  for (const id of ['b', 'c']) await cluster.node(id).stop({ graceful: false });
  await until(() => cluster.node('a').why().includes('the registry does not respond (no response)'));
  failure = undefined;
  await until(() => cluster.node('a').why().includes('recoverCluster'));
});

it('a discovery describes the failure of its watch, until the registry responds again', async () => {
  let isDown = false;
  const view = async () => (isDown ? Promise.reject(new Error('refused')) : { nodes: [], position: '0' });
  const nothing = async () => {};
  const discovery = registryDiscovery({ view, put: nothing, remove: nothing, close: nothing }, { name: 'Zoo' });
  await discovery.start();
  const watching = discovery.watch()[Symbol.asyncIterator]().next();
  isDown = true;
  await expect.poll(() => discovery.describe().failure).toBe('Zoo request failed: refused');
  isDown = false;
  await expect.poll(() => discovery.describe().failure).toBeUndefined();
  await discovery.stop();
  await watching;
});
