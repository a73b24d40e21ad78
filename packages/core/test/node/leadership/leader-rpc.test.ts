import { expect, it } from 'vitest';
import { RaftError, StaleTermError } from '../../../src/index.js';
import { LeaderRpc } from '../../../src/node/leadership/leader-rpc.js';
import { Conditions } from '../../../src/node/loop/conditions.js';
import { Calls } from '../../../src/node/loop/pending-calls.js';
import { RequestIds } from '../../../src/node/loop/request-ids.js';
import { capabilities } from '../support/capabilities.js';
import { after, clock, until } from '../support/clock.js';
import { contextWith } from '../support/context.js';

/** A follower of `a`, which never answers. */
function follower() {
  const calls = new Calls(clock);
  const conditions = new Conditions(calls);
  const replica: { id: string; leader: string | null; term: number } = { id: 'b', leader: 'a', term: 1 };
  const asked: string[] = [];
  const ids: number[] = [];
  const send = (peer: string, { id }: { id: number }) => {
    asked.push(peer);
    ids.push(id);
  };
  const leaderRpc = new LeaderRpc(
    contextWith({
      capabilities,
      replica,
      transport: { send },
      calls,
      conditions,
      methods: {},
      ids: new RequestIds(() => 0),
      options: { electionTimeoutMinMs: 100, heartbeatIntervalMs: 10 },
    }),
  );
  return { replica, asked, leaderRpc, conditions, ids };
}

it('a request for an expected leader is sent to no other, also after that one has said that it is not the leader', async () => {
  const { replica, asked, leaderRpc, conditions, ids } = follower();
  const call = () =>
    leaderRpc
      .call('transferLeadership', {}, { timeoutMs: 1_000, repeatable: false, expectedLeader: 'a' })
      .catch((error: unknown) => error);
  const first = call();
  await after(10);
  const error = JSON.stringify(new RaftError('RAFT_NOT_LEADER', 'not the leader'));
  leaderRpc.answered({ id: 'a' }, { id: ids[0], body: '', error });
  Object.assign(replica, { leader: 'c', term: 2 });
  await after(10);
  conditions.poll();
  const refusal = { code: 'RAFT_CONFIG_MISMATCH', indeterminate: false, details: { expectedLeader: 'a', leader: 'c' } };
  expect([await first, await call()]).toMatchObject([refusal, refusal]);
  expect(asked).toEqual(['a']);
});

it.each(['leaderChanged', 'unreachable'] as const)(
  'a request that is not idempotent is sent once, also after %s',
  async (event) => {
    const { replica, asked, leaderRpc, conditions } = follower();
    const call = leaderRpc
      .call('transferLeadership', {}, { timeoutMs: 1_000, repeatable: false })
      .catch((error: unknown) => error);
    await after(10);
    Object.assign(replica, { leader: 'c', term: 2 });
    leaderRpc[event]('a');
    await after(500);
    conditions.poll();
    expect(await call).toMatchObject({ indeterminate: true });
    expect(asked).toEqual(['a']);
  },
);

it('a request that a lost leader may have executed is indeterminate when no other leader is found', async () => {
  const { replica, leaderRpc } = follower();
  const call = leaderRpc
    .call('removeNode', {}, { timeoutMs: 1_000, repeatable: true })
    .catch((error: unknown) => error);
  await after(10);
  replica.leader = null;
  leaderRpc.unreachable('a');
  expect(await call).toMatchObject({ code: 'RAFT_TIMEOUT', indeterminate: true });
});

it('a request that a lost leader may have executed is indeterminate if the next node turns out not to be the leader', async () => {
  const { leaderRpc, asked } = follower();
  const call = leaderRpc
    .call('removeNode', {}, { timeoutMs: 1_000, repeatable: true })
    .catch((error: unknown) => error);
  await after(10);
  leaderRpc.unreachable('a');
  await until(() => asked.length === 2);
  const error = JSON.stringify(new RaftError('RAFT_ELECTION_TIMEOUT', 'no leader was found'));
  const from = { id: 'a', incarnation: '' };
  for (const id of [1, 2]) leaderRpc.answered(from, { type: 'callResponse', id, body: '', error });
  expect(await call).toMatchObject({ indeterminate: true });
});

it('a response is accepted only from the leader that got the request', async () => {
  const { leaderRpc } = follower();
  const call = leaderRpc.call('barrier', {}, { timeoutMs: 1_000, repeatable: true });
  await after(10);
  for (const [id, body] of [
    ['c', '5'],
    ['a', '7'],
  ] as const) {
    leaderRpc.answered({ id, incarnation: '' }, { type: 'callResponse', id: 1, body, error: '' });
  }
  expect(await call).toBe(7);
});

it('the barrier of a read times out, and may be retried, if the node does not learn the new term in time', async () => {
  const { leaderRpc } = follower();
  const call = leaderRpc.call('barrier', {}, { timeoutMs: 1_000, repeatable: true });
  await after(10);
  const error = JSON.stringify(new StaleTermError({ currentTerm: 3, receivedTerm: 1 }));
  leaderRpc.answered({ id: 'a', incarnation: '' }, { type: 'callResponse', id: 1, body: '', error });
  await expect(call).rejects.toMatchObject({ code: 'RAFT_TIMEOUT', retryable: true, indeterminate: false });
});
