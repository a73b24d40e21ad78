import { expect, it } from 'vitest';
import { RaftError } from '../../../src/index.js';
import { Watches } from '../../../src/node/loop/conditions.js';
import { LeaderCalls, type LeaderCallsParts } from '../../../src/node/loop/leader-rpc.js';
import { Calls } from '../../../src/node/loop/pending-calls.js';
import { RequestIds } from '../../../src/node/loop/request-ids.js';
import { capabilities } from '../support/capabilities.js';
import { after, clock, until } from '../support/clock.js';

/** A follower of `a`, which never answers. */
function follower() {
  const calls = new Calls(clock);
  const watches = new Watches(calls);
  const replica: { id: string; leader: string | null; term: number } = { id: 'b', leader: 'a', term: 1 };
  const asked: string[] = [];
  const leaderCalls = new LeaderCalls({
    capabilities,
    replica,
    transport: { send: (peer: string) => asked.push(peer) },
    calls,
    watches,
    methods: {},
    clock,
    ids: new RequestIds(() => 0),
    options: { electionTimeoutMinMs: 100, heartbeatIntervalMs: 10 },
  } as unknown as LeaderCallsParts);
  return { replica, asked, leaderCalls, watches };
}

it.each(['leaderChanged', 'unreachable'] as const)(
  'what must not be done twice is asked for once, also after %s',
  async (event) => {
    const { replica, asked, leaderCalls, watches } = follower();
    const call = leaderCalls.call('transferLeadership', {}, 1_000, false).catch((error: unknown) => error);
    await after(10);
    Object.assign(replica, { leader: 'c', term: 2 });
    leaderCalls[event]('a');
    await after(500);
    watches.look();
    expect(await call).toMatchObject({ indeterminate: true });
    expect(asked).toEqual(['a']);
  },
);

it('what a lost leader may have done is not said to have failed when no other is found', async () => {
  const { replica, leaderCalls } = follower();
  const call = leaderCalls.call('removeNode', {}, 1_000, true).catch((error: unknown) => error);
  await after(10);
  replica.leader = null;
  leaderCalls.unreachable('a');
  expect(await call).toMatchObject({ code: 'RAFT_TIMEOUT', indeterminate: true });
});

it('nor when the next one that is asked finds out that it leads nobody', async () => {
  const { leaderCalls, asked } = follower();
  const call = leaderCalls.call('removeNode', {}, 1_000, true).catch((error: unknown) => error);
  await after(10);
  leaderCalls.unreachable('a');
  await until(() => asked.length === 2);
  const error = JSON.stringify(new RaftError('RAFT_ELECTION_TIMEOUT', 'no leader was found'));
  const from = { id: 'a', incarnation: '' };
  for (const id of [1, 2]) leaderCalls.answered(from, { type: 'callResponse', id, body: '', error });
  expect(await call).toMatchObject({ indeterminate: true });
});

it('only the leader that was asked can answer', async () => {
  const { leaderCalls } = follower();
  const call = leaderCalls.call('barrier', {}, 1_000, true);
  await after(10);
  for (const [id, body] of [
    ['c', '5'],
    ['a', '7'],
  ] as const) {
    leaderCalls.answered({ id, incarnation: '' }, { type: 'callResponse', id: 1, body, error: '' });
  }
  expect(await call).toBe(7);
});
