import { KvClient } from '@raft/kv';
import { expect, it } from 'vitest';
import { defineStateMachine } from '../../state-machine/src/index.ts';
import { obstacleOf } from '../src/restart-safety.ts';
import { startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

it('raft wait ends for a full map, and not while a member is down', async () => {
  await using cluster = await startCluster(['a', 'b', 'c']);
  const { leader, follower } = cluster;
  const env = { RAFT_ENDPOINT: leader.server.url };
  const kv = new KvClient(leader.node);
  await kv.set('k', 'x'.repeat(10_000));
  await kv.setLimits({ quotaBytes: 5_000 });
  expect(await raft(['wait'], env)).toMatchObject({ code: 0, out: expect.stringContaining('safe to restart') });

  await follower.node.stop({ graceful: false });
  expect(await raft(['wait', '--timeout', '1s'], env)).toMatchObject({
    code: 2,
    notes: expect.stringContaining(`not safe to restart another member: ${follower.node.nodeId} `),
  });
});

it('raft wait warns like raft status while members differ, and still exits with 0', async () => {
  const charging = (fee) =>
    defineStateMachine({ initial: { fee: 0 }, commands: { pay: (state) => void Object.assign(state, { fee }) } });
  const fees = [1, 2];
  await using cluster = await startCluster(['a', 'b'], {}, () => charging(fees.pop()).create());
  const env = { RAFT_ENDPOINT: cluster.leader.server.url };
  await charging(0).client(cluster.leader.node).apply('pay');
  await expect
    .poll(async () => JSON.stringify(await raft(['status'], env)), { timeout: 20_000 })
    .toMatch(/pause any deploy/i);
  expect(await raft(['wait'], env)).toMatchObject({
    code: 0,
    notes: expect.stringMatching(/^warning: .*pause any deploy/i),
  });
});

it('raft wait keeps trying a member that does not listen yet', async () => {
  const interrupt = new AbortController();
  const notes = [];
  const note = (text) => {
    notes.push(text);
    interrupt.abort();
  };
  expect((await raft(['wait', '--dir', 'no-member-here'], {}, [], interrupt.signal, { note })).code).toBe(4);
  expect(notes).toEqual([expect.stringMatching(/^waiting: /), expect.stringMatching(/^not safe/)]);
});

const own = (lastApplied, hasQuorum = true) => ({
  node: { state: 'running' },
  cluster: { hasQuorum },
  stats: { lastApplied },
});

it.each([
  [{ own: own(10) }, undefined],
  [{ own: own(7) }, 'c has 3 more entries to apply'],
  [{ own: own(10, false) }, 'c has no contact with the leader'],
  [{ own: null, isAvailable: true }, 'c does not respond'],
  [{ own: own(10), suffrage: 'learner', promote: true }, 'c is a learner, and does not vote yet'],
  [{ own: null, suffrage: 'learner' }, undefined],
])('at index 10, the member %j is the obstacle %s', (member, obstacle) => {
  const rows = [{ id: 'c', suffrage: 'voter', ...member }];
  expect(obstacleOf({ hasQuorum: true, rows }, 10)).toBe(obstacle);
});
