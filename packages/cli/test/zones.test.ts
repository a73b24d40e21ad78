import { adminServer } from '@raft/admin-http';
import { memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { expect, it, onTestFinished, vi } from 'vitest';
import { TestCluster } from '../../../tooling/vitest/test-cluster.ts';
import { raft } from './support/shell.js';

async function clusterIn(zones: Record<string, string>, ids = ['a', 'b', 'c']) {
  const cluster = await new TestCluster((place) => ({
    node: new RaftNode({ ...place, zone: zones[place.nodeId], stateMachine: new KvStateMachine() }),
  })).start(ids);
  const { node } = cluster.follower;
  const server = adminServer(node, { port: 0 });
  await server.start();
  onTestFinished(() => server.stop({ timeoutMs: 0 }).then(cluster.stop));
  return { cluster, node, run: (...words) => raft(['--endpoint', server.url, ...words]) };
}

const lastColumn = ({ out }) =>
  out
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/ +/).at(-1));

it('status and members end with the zones, if any member has one', async () => {
  const { run } = await clusterIn({ a: 'north', b: 'south' });
  for (const words of [['status'], ['members'], ['status', '-o', 'wide']]) {
    await expect
      .poll(() => run(...words).then(lastColumn), { timeout: 30_000 })
      .toEqual(['ZONE', 'north', 'south', '-']);
  }
});

it('a change of voters warns if one zone could then end the quorum, also in a dry run', async () => {
  const { node, run } = await clusterIn({ a: 'north', b: 'south', c: 'west', d: 'north' }, [...'abcd']);
  await expect.poll(() => node.clusterInfo().nodes.every(({ zone }) => zone !== undefined)).toBe(true);
  expect(await run('member', 'demote', 'd', '-y')).toMatchObject({ code: 0, notes: '' });
  await node.barrier();
  const warning = 'warning: afterwards, losing zone north would lose the quorum: it has 2 of the 4 voters (a, d)';
  expect((await run('member', 'promote', 'd', '--dry-run')).notes).toContain(warning);
  expect((await run('member', 'promote', 'a', '--dry-run')).notes).not.toContain('warning');
  expect((await run('member', 'remove', 'c', '--dry-run')).notes).toContain('losing zone south');
});

it('adding or replacing a member warns of the zone of a node that is no member yet', async () => {
  const { cluster, node, run } = await clusterIn({ a: 'north', b: 'south', c: 'west' });
  await expect.poll(() => node.clusterInfo().nodes.every(({ zone }) => zone !== undefined)).toBe(true);
  const transport = memoryTransport({ network: cluster.network, port: 25 });
  const parts = { transport, storage: memoryStorage(), stateMachine: new KvStateMachine() };
  await using added = new RaftNode({ nodeId: 'd', zone: 'north', ...parts });
  await added.start();
  const notesOf = async (words) => (await run('member', ...words.split(' '), '--dry-run')).notes;
  expect(await notesOf('add d memory:25')).toContain('north would lose the quorum: it has 2 of the 4 voters (a, d)');
  expect(await notesOf('replace c d memory:25')).toContain('north would lose the quorum: it has 2 of the 3 voters');
  expect(await notesOf('replace a d memory:25')).toMatch(/^would replace/);
  expect(await notesOf('add d memory:25 --learner')).toMatch(/^would add/);
});

it('adding a member again says that nothing was changed', async () => {
  const { node, run } = await clusterIn({});
  const [{ id, address, port }] = node.clusterInfo().nodes;
  const { out } = await run('member', 'add', id, `${address}:${port}`, '-y');
  expect(out).toBe(`${id} is a member already, and nothing was changed\n`);
});

it('status has no such column without zones', async () => {
  const { run } = await clusterIn({});
  // While a member's version is unknown, the last column is that of the versions.
  await expect.poll(async () => lastColumn(await run('status'))[0]).toBe('LAG');
});

it('status names a zone with too many voters, and keeps its exit code', async () => {
  const { node, run } = await clusterIn({ a: 'north', b: 'north', c: 'south' });
  // The check is degraded only after a minute.
  const degrade = (check) => (check.name === 'zones' ? { ...check, level: 'degraded' } : check);
  const memberReport = node.memberReport.bind(node);
  vi.spyOn(node, 'memberReport').mockImplementation(async (id) => {
    const report = await memberReport(id);
    return { ...report, health: { ...report.health, checks: report.health.checks.map(degrade) } };
  });
  const finding =
    /losing zone north would lose the quorum: it has 2 of the 3 voters \(a, b\).*#one-zone-has-too-many-voters/;
  await expect
    .poll(() => run('status'), { timeout: 30_000 })
    .toMatchObject({ code: 0, notes: expect.stringMatching(finding) });
});
