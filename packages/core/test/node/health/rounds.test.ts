import { expect, it, vi } from 'vitest';
import { after } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';

it.each([
  ['the leader', async (cluster) => (await cluster.leader()).transferLeadership()],
  ['an option', (cluster, i) => cluster.node('a').updateConfig({ trailingLogs: 100 + i })],
  ['the interval', (cluster, i) => cluster.node('a').updateConfig({ healthCheckIntervalMs: 400 + (i % 2) })],
])('all checks run once per interval, however often %s changes', async (_, change) => {
  await using cluster = await TestCluster.start(['a', 'b', 'c'], { healthCheckIntervalMs: 400 });
  await cluster.leader();
  await cluster.node('a').healthCheck();
  const probe = vi.fn(() => null);
  cluster.node('a').addHealthCheck('database', probe);
  for (let i = 0; i < 11; i++) await Promise.all([change(cluster, i), after(200)]);
  expect(probe).toHaveBeenCalledTimes(5);
});

it('healthCheck runs all checks, also during the partial round after a change', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  const slow = vi.fn(() => after(100).then(() => null));
  leader.addHealthCheck('quorum', slow);
  leader.addHealthCheck('database', () => ({ level: 'degraded', message: 'it is gone' }));
  await leader.transferLeadership();
  await until(() => slow.mock.calls.length > 0);
  expect((await leader.healthCheck()).checks).toContainEqual(expect.objectContaining({ name: 'database' }));
});

it('healthCheck waits for a hung check only once, also during a partial round', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c'], { healthCheckTimeoutMs: 1_000 });
  const leader = await cluster.leader();
  const hung = vi.fn(() => new Promise(() => {}));
  leader.addHealthCheck('disk-space', hung);
  await leader.transferLeadership();
  await until(() => hung.mock.calls.length > 0);
  const result = await Promise.race([leader.healthCheck(), after(1_100)]);
  expect(result?.checks).toContainEqual(expect.objectContaining({ name: 'disk-space', level: 'unhealthy' }));
});

it('a partial round does not overwrite the results of a later full one', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  const probe = vi.fn(() => true).mockImplementationOnce(() => after(100).then(() => false));
  leader.addHealthCheck('disk-space', probe);
  await leader.transferLeadership();
  await until(() => probe.mock.calls.length > 0);
  await leader.healthCheck();
  await after(100);
  expect(leader.health().checks).toContainEqual(expect.objectContaining({ name: 'disk-space', level: 'healthy' }));
});
