import { adminServer } from '@raft/admin-http';
import { lock } from '@raft/coordination';
import { RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { TestCluster } from '../../../tooling/vitest/test-cluster.ts';
import { raft } from './support/shell.js';

// No member advertises the URL of an admin API.
const cluster = await new TestCluster((place) => ({
  node: new RaftNode({ ...place, stateMachine: new KvStateMachine() }),
})).start(['a', 'b', 'c']);
const { node } = cluster.follower;
const server = adminServer(node, { port: 0 });
await server.start();
afterAll(() => server.stop({ timeoutMs: 0 }).then(cluster.stop));
afterEach(() => void vi.restoreAllMocks());

const run = (...words) => raft(['--endpoint', server.url, ...words]);

/** Changes the reports as the asked node receives them. */
function changeReports(change) {
  const memberReport = node.memberReport.bind(node);
  vi.spyOn(node, 'memberReport').mockImplementation(async (id) => change(await memberReport(id)));
}

it('check network shows the round trips of members without an admin port', async () => {
  changeReports((report) => ({
    ...report,
    stats: { ...report.stats, loopDelayP99Ms: 1 },
    links: report.links.map((link) => ({ ...link, roundTripMs: 500 })),
  }));
  const { code, out } = await run('check', 'network');
  expect(code).toBe(2);
  expect(out.trim().split('\n')).toEqual([
    expect.stringContaining(`${node.nodeId} responds in`),
    ...['a and b', 'a and c', 'b and c'].map((pair) => expect.stringContaining(`FAIL: a round trip between ${pair}`)),
  ]);
});

it('the column LAG includes the entries that are not applied', async () => {
  changeReports((report) => ({ ...report, stats: { ...report.stats, commitIndex: 130, lastApplied: 2 } }));
  expect((await run('status')).out).toMatch(/ 130 +2 +128\b/);
});

it('findings of slowness change no probe, and do not hold up a restart', async () => {
  const checks = ['storage', 'state-machine', 'snapshots', 'overload'].map((name) => ({
    name,
    level: 'degraded',
    healthy: true,
    message: 'slow',
    nextStep: 'a step',
    durationMs: 0,
  }));
  const health = { ...node.health(), healthy: true, status: 'degraded', checks };
  vi.spyOn(node, 'health').mockReturnValue(health);
  vi.spyOn(node, 'healthCheck').mockResolvedValue(health);
  // A probe does not wait for a slow read, so a real one would race its timer.
  vi.spyOn(node, 'readIndex').mockResolvedValue(1);
  changeReports((report) => ({ ...report, health }));
  for (const path of ['livez', 'readyz', 'health']) expect((await fetch(`${server.url}/${path}`)).status).toBe(200);
  expect(await run('wait')).toMatchObject({ code: 0, out: expect.stringContaining('safe to restart') });
  expect((await run('status')).code).toBe(0);
  expect(await run('health')).toMatchObject({ code: 2, notes: expect.stringContaining('on a, b and c, overload') });
});

it.each(['0', '20ms'])('a lock that is not free within %s names its holder', async (wait) => {
  await using _ = await lock(new KvClient(node), 'busy');
  const { code, notes } = await run('lock', 'busy', '--wait', wait, '--', 'true');
  expect(code).toBe(1);
  expect(notes).toMatch(new RegExp(`its holder is \\S+:${process.pid}, with the key _coordination/lock/busy/\\d+`));
});
