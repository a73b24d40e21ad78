import { expect, it } from 'vitest';
import { after } from './support/clock.js';
import { TestCluster } from './support/cluster.js';

const ids = ['a', 'b', 'c'];
const configurationOf = (node) => node.configuration().configuration;

it('dead-server cleanup waits long enough for a reboot, and keeps three voters', async () => {
  const timing = {
    heartbeatIntervalMs: 10_000,
    electionTimeoutMinMs: 30_000,
    electionTimeoutMaxMs: 60_000,
    healthCheckIntervalMs: 0,
  };
  await using cluster = await TestCluster.start([...ids, 'd', 'e'], { deadServerCleanup: true, ...timing });
  const node = await cluster.leader();
  await cluster.node('d').stop();
  await cluster.node('e').stop();
  await after(20 * 60_000);
  expect(configurationOf(node).voters).toHaveLength(5);
  await after(15 * 60_000);
  await cluster.node('c').stop();
  await after(60 * 60_000);
  expect(configurationOf(node).voters).toEqual(ids);
});
