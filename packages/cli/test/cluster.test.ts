import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { standIn } from '../../../tooling/vitest/stand-in.ts';
import { type Cluster, startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

let cluster: Cluster;
let env: Record<string, string>;
beforeAll(async () => {
  cluster = await startCluster(['a', 'b', 'c']);
  env = { RAFT_ENDPOINT: cluster.members[0]!.server.url };
});
afterAll(() => cluster[Symbol.asyncDispose]());

describe('inspecting', () => {
  it('status finds all members from one of them', async () => {
    await expect.poll(async () => (await raft(['status'], env)).code, { timeout: 30_000 }).toBe(0);
    const { out, notes } = await raft(['status', '-o', 'wide'], env);
    expect(out.split('\n')[0]).toMatch(/^ID +ROLE +STATUS +TERM +COMMIT +APPLIED +LAG +ADDRESS/);
    for (const id of ['a', 'b', 'c']) expect(out).toMatch(new RegExp(`^${id} +(leader|follower) +active +\\d`, 'm'));
    expect(notes).toContain(`led by ${cluster.leader.node.nodeId}`);
  });

  it('data goes to stdout with a version, and diagnostics to stderr', async () => {
    const { out } = await raft(['members', '-o', 'json'], env);
    expect(JSON.parse(out)).toMatchObject({
      version: 1,
      kind: 'members',
      data: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
    });
    expect((await raft(['leader', '-o', 'yaml'], env)).out).toContain('leaderId: ');
    expect((await raft(['why'], env)).out).not.toBe('');
    expect((await raft(['health'], env)).out).toContain('storage');
    expect((await raft(['events'], env)).out).toMatch(/^\S+ {2}a {2}[\w.-]+ {2}\{/);
    expect(await raft(['--version'])).toMatchObject({ code: 0, out: expect.stringMatching(/^\d+\.\d+\.\d+\n$/) });
  });
});

describe('an interrupt', () => {
  it('aborts a pending request, and the pause between two polls', async () => {
    const silent = createServer(() => {});
    await once(silent.listen(0, '127.0.0.1'), 'listening');
    const { port } = silent.address() as AddressInfo;
    for (const args of [['status'], ['status', '--watch', '3600']]) {
      const interrupt = new AbortController();
      const ended = raft(
        [...args, '--timeout', '1h'],
        { RAFT_ENDPOINT: `http://127.0.0.1:${port}` },
        [],
        interrupt.signal,
      );
      await once(silent, 'request');
      interrupt.abort();
      expect((await ended).code).toBe(4);
    }
    silent.closeAllConnections();
    silent.close();
  });
});

it('without a quorum the exit code of status and health says so', async () => {
  await using lonely = await startCluster(['a', 'b', 'c']);
  const [left, ...others] = lonely.members;
  await Promise.all(others.map(({ node }) => node.stop({ graceful: false })));
  const there = { RAFT_ENDPOINT: left!.server.url };
  for (const poll of ['status', 'health']) {
    await expect.poll(async () => (await raft([poll], there)).code, { timeout: 30_000 }).toBe(3);
  }
}, 60_000);

describe('changing', () => {
  it('commands and queries reach the state machine', async () => {
    const write = ['apply', 'set', '{"key":"x","value":7}'];
    const written = await raft(write, env);
    expect([written.code, written.notes]).toEqual([0, '']);
    expect((await raft(['read', '{"type":"get","key":"x"}'], env)).out).toContain('7');
    expect((await raft(['snapshot'], env)).out).toMatch(/snapshot of entry \d+/);
  });

  it('prompts for confirmation, and --dry-run only prints the action', async () => {
    const before = cluster.leader.node.nodeId;
    const target = cluster.members.find(({ node }) => !node.isLeader)!.node.nodeId;
    expect((await raft(['leader', 'transfer', '--to', target], env, ['no'])).code).toBe(0);
    expect((await raft(['leader', 'transfer', '--to', target, '--dry-run'], env)).notes).toContain(
      `would transfer leadership to ${target}`,
    );
    expect((await raft(['leader', 'transfer', '--to', target], env)).notes).toContain('--yes');
    expect(cluster.leader.node.nodeId).toBe(before);
    expect((await raft(['leader', 'transfer', '--to', target, '-y'], env)).out).toBe(`${target} is the leader\n`);
  });

  it('--dry-run changes nothing, whatever the command', async () => {
    // The previous test has moved the leader.
    await Promise.all(cluster.members.map(({ node }) => node.barrier()));
    const { lastLogIndex, snapshotIndex } = cluster.leader.node.stats();
    const told = await Promise.all([
      raft(['apply', 'set', '{"key":"dry","value":1}', '--dry-run'], env),
      raft(['--dry-run', 'snapshot'], env),
      raft(['check', 'perf', '--dry-run'], env),
      raft(['certs', 'init', '--dir', 'no-such-folder', '--dry-run'], env),
    ]);
    for (const { code, out, notes } of told) {
      expect([code, out, notes]).toEqual([0, '', expect.stringMatching(/^would /)]);
    }
    expect(cluster.leader.node.stats()).toMatchObject({ lastLogIndex, snapshotIndex });
  });

  it('a non-member cannot be replaced', async () => {
    const mistaken = await raft(['member', 'replace', 'aa', 'd', '127.0.0.1:9', '-y'], env);
    expect([mistaken.code, mistaken.notes]).toEqual([
      1,
      expect.stringContaining("'aa' is not a member, and nothing was changed"),
    ]);
    expect((await raft(['members'], env)).out).not.toMatch(/^d /m);
  });

  it('a replacement that times out says that the old member stays, and how to remove it', async () => {
    await using _ = await standIn(cluster.network, { id: 'y', port: 25 });
    const { code, notes } = await raft('member replace c y memory:25 --wait --timeout 1s -y'.split(' '), env);
    await cluster.leader.node.removeNode('y');
    expect([code === 0, notes]).toEqual([
      false,
      expect.stringContaining('c is still a member: run `raft member remove c` once `raft member promote y`'),
    ]);
  });

  it('a rejection prints its reason and exits with 1', async () => {
    const unknown = await raft(['member', 'promote', 'z', '-y'], env);
    expect([unknown.code, unknown.out]).toEqual([1, '']);
    expect(unknown.notes).toContain("'z'");
    expect((await raft(['member', 'remove', 'z', '-y'], env)).out).toContain(
      "'z' is not a member, and nothing was changed; the members are a, b, c",
    );
    expect((await raft(['member', 'add', 'z', 'nowhere', '-y'], env)).notes).toContain('HOST:PORT');
  });
});

it('the exit code reflects the state of the cluster, also without a leader', async () => {
  await using lonely = await startCluster(['a', 'b', 'c']);
  const { leader } = lonely;
  const [gone, ...others] = lonely.members.filter((member) => member !== leader);
  await gone!.server.stop({ timeoutMs: 100 });
  await gone!.node.stop({ graceful: false });
  const here = { RAFT_ENDPOINT: leader.server.url };
  const shows = (code, note) =>
    expect.poll(() => raft(['status'], here)).toMatchObject({ code, notes: expect.stringContaining(note) });
  await shows(2, '2 of 3 voters reachable, 0 more may fail');
  await Promise.all(others.map(({ node }) => node.stop({ graceful: false })));
  await shows(3, 'may be stale');
  expect((await raft(['status'], { RAFT_ENDPOINT: 'http://127.0.0.1:1/consensus' })).code).toBe(4);
});

it.each([
  ["--token=se'cr\net", "error: unknown option '--token': set RAFT_TOKEN instead"],
  ['--password=secret', "error: unknown option '--password'\n"],
  ['-psecret', "error: unknown option '-p'\n"],
  ['--wach', "error: unknown option '--wach'\n(Did you mean --watch?)\n"],
])('the unknown option %j is named without its value', async (option, expected) => {
  const { code, notes } = await raft(['status', option], env);
  expect({ code, notes }).toEqual({ code: 1, notes: expect.stringContaining(expected) });
  expect(notes).not.toMatch(/se.?cr/);
});
