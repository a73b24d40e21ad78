import { expect, it } from 'vitest';
import { TestCluster, until } from './support/cluster.js';

it('a follower gets the report of another follower, with the sections that it requests', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  const [asking, asked] = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId).map((id) => cluster.node(id));
  await leader.apply({ add: 1 });
  await asked!.catchUp();
  asked!.addReportSection('double', (value) => 2 * Number(value));
  asked!.addReportSection('unwanted', () => 1);
  asked!.addReportSection('broken', () => Promise.reject(new Error('no')));
  const report = await asking!.memberReport(asked!.nodeId, { sections: { double: 21, broken: 0 }, timeoutMs: 30_000 });
  expect(report).toMatchObject({ stats: { nodeId: asked!.nodeId, role: 'follower', appliedOps: 1 }, reads: 1 });
  expect(report.sections).toEqual({ double: 42 });
  expect(report.configurations[0]).toMatchObject({ voters: ['a', 'b', 'c'] });
  await expect(asking!.memberReport('z')).rejects.toMatchObject({ code: 'RAFT_NODE_NOT_FOUND' });
});

it('a dead former leader gives no report, has an unknown lag, and is left out of the clock check', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const dead = await cluster.leader();
  await dead.apply({ add: 1 });
  await dead.stop({ graceful: false });
  const leader = await cluster.leader();
  const seen = () => leader.clusterInfo().nodes.find(({ id }) => id === dead.nodeId)!;
  await until(() => seen().status !== 'active');
  expect(seen()).toMatchObject({ lag: null, lagMs: null });
  await expect(leader.memberReport(dead.nodeId)).rejects.toMatchObject({ code: 'RAFT_CONNECTION_FAILED' });
  const { health } = await leader.memberReport(leader.nodeId);
  expect(health.checks.map(({ message }) => message)).not.toContain('the clock agrees with 2 other members');
  expect(health.checks.find(({ name }) => name === 'quorum')).toMatchObject({ level: 'degraded' });
});
