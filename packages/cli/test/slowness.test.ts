import { adminServer } from '@raft/admin-http';
import { lock } from '@raft/coordination';
import { RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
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

describe('health on a follower', () => {
  const other = ['a', 'b', 'c'].find((id) => id !== node.nodeId && id !== node.leader);

  /** Every member is well, except as `changes` says. */
  function health(id, { check, isCustom, ...stats }) {
    const well = { ...node.health(), healthy: true, status: 'healthy', checks: [] };
    const checks = check
      ? [{ name: check, level: 'degraded', healthy: true, message: 'slow', nextStep: 'a step', isCustom }]
      : [];
    vi.spyOn(node, 'healthCheck').mockResolvedValue(well);
    changeReports((report) => {
      const isChanged = report.stats.nodeId === id;
      return {
        ...report,
        stats: { ...report.stats, avgApplyLatencyMs: 0, ...(isChanged && stats) },
        health: { ...well, checks: isChanged ? checks : [] },
      };
    });
    return run('health');
  }

  it.each([
    ['leader', { check: 'storage' }, 2],
    ['leader', { check: 'event-loop' }, 2],
    ['leader', { check: 'storage', syncWrites: false }, 0],
    ['leader', { check: 'replication-lag' }, 0],
    ['leader', { check: 'host', isCustom: true }, 0],
    ['other follower', { check: 'storage' }, 0],
  ])('prints a finding of the %s, %o, and exits with %i', async (role, changes, code) => {
    const id = role === 'leader' ? node.leader : other;
    expect(await health(id, changes)).toMatchObject({
      code,
      notes: expect.stringContaining(`on ${id}, ${changes.check}`),
    });
  });

  it('gives the latency of writes', async () => {
    const { notes } = await health(other, { avgApplyLatencyMs: 4.2, applyLatencyP99Ms: 31 });
    expect(notes).toContain(`All is well\nrecent writes took 4.2 ms on average (p99: 31 ms) on ${other}`);
  });

  it('does not call slow writes well, and exits with 0', async () => {
    const { code, notes } = await health(other, { avgApplyLatencyMs: 1_200, applyLatencyP99Ms: 2_000 });
    expect(code).toBe(0);
    expect(notes).toContain(`Writes are slow: 1.2 s on ${other}`);
    expect(notes).toMatch(/no check names a cause.*#writes-are-slow/);
  });
});

it.each(['0', '20ms'])('a lock that is not free within %s names its holder', async (wait) => {
  await using _ = await lock(new KvClient(node), 'busy');
  const { code, notes } = await run('lock', 'busy', '--wait', wait, '--', 'true');
  expect(code).toBe(1);
  expect(notes).toMatch(new RegExp(`its holder is \\S+:${process.pid}, with the key _coordination/lock/busy/\\d+`));
});
