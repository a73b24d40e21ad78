import { describe, expect, it } from 'vitest';
import { range } from '../../../tooling/vitest/lists.ts';
import { Cluster, until } from './support/cluster.js';

const padding = 'x'.repeat(20_000);
const numbersIn = ({ journal }) => journal.commands.map(({ n }) => n);

/** Clients reach only a follower, as behind a load balancer. */
async function behindFollower(options = {}) {
  const cluster = await Cluster.start(3, {}, { electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000, ...options });
  const { leader, follower } = cluster;
  const third = cluster.members.find((member) => member !== leader && member !== follower);
  for (const { proxy } of [leader, third]) proxy.close();
  const connect = () => cluster.connect({ endpoints: follower.proxy.address });
  return { leader, follower, third, connect, [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose]() };
}

describe('through a follower', () => {
  it('the commands of each client keep their order while a transfer of leadership fails', async () => {
    await using test = await behindFollower({ maxAppendBytes: 50_000 });
    const clients = await Promise.all(range(3).map(test.connect));
    await test.third.node.stop({ graceful: false });
    const transfer = test.leader.node.transferLeadership(test.third.node.nodeId).catch(() => 'failed');
    await Promise.all(clients.flatMap((remote, client) => range(11).map((n) => remote.apply({ client, n, padding }))));
    expect(await transfer).toBe('failed');
    for (const client of range(3)) {
      expect(test.follower.journal.commands.flatMap((one) => (one.client === client ? [one.n] : []))).toEqual(
        range(11),
      );
    }
  });

  it('a lost batch is repeated before the later ones, and nothing else is sent twice', async () => {
    await using test = await behindFollower({ maxAppendBytes: 50_000 });
    const remote = await test.connect();
    let batches = 0;
    test.follower.drops = (message) => message.type === 'proposeRequest' && ++batches === 2;
    const results = await Promise.all(range(30).map((n) => remote.apply({ n, padding })));
    expect(numbersIn(test.follower)).toEqual(range(30));
    expect(results.at(-1).index - results[0].index).toBe(29);
  });
});

it('a command that was rejected unnoticed is not applied after a later one', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect();
  const member = cluster.leader;
  await remote.apply({ n: 0 });
  const apply = member.node.apply.bind(member.node);
  member.node.apply = (command, options) => {
    if (command.n !== 1) return apply(command, options);
    member.node.apply = apply;
    return Promise.reject(new Error('overloaded'));
  };
  member.proxy.drops = 'responses';
  const outcomes = remote.applyMany([{ n: 1 }, { n: 2 }]);
  await until(() => expect(numbersIn(member)).toEqual([0, 2]));
  member.proxy.cut();
  expect(await outcomes).toMatchObject([{ reason: { code: 'RAFT_SESSION_CONFLICT' } }, { value: { value: 2 } }]);
  expect(numbersIn(member)).toEqual([0, 2]);
});

it('an urgent command overtakes those that wait in the client, also when its queue is full', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect({ maxPendingCalls: 3_000 });
  const waiting = remote.applyMany(range(3_000));
  const urgent = remote.apply('renew', { urgent: true });
  const large = remote.apply(padding, { urgent: true });
  await expect(large).rejects.toMatchObject({ code: 'RAFT_OVERLOADED' });
  expect((await urgent).value).toBe(1);
  await waiting;
  expect(cluster.leader.journal.commands).toEqual(['renew', ...range(3_000)]);
});

it.each([
  ['an open session', 1, 1_020],
  ['a session that the cluster has not seen', 0, 128],
])('each command in doubt can be resolved, in any order and by another client, in %s', async (_, before, expected) => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect();
  const member = cluster.leader;
  for (const _ of range(before)) await remote.apply('first');
  member.proxy.drops = 'everything';
  const errors = await Promise.all(
    range(1_020).map((n) => remote.apply({ n }, { timeoutMs: 500 }).catch((error) => ({ n, error }))),
  );
  member.proxy.cut();
  const inDoubt = errors.filter(({ error }) => error.indeterminate).reverse();
  expect(inDoubt).toHaveLength(expected);
  for (const _ of range(3)) await remote.applyMany(range(100).map(() => 'later'));
  const other = await cluster.connect();
  const again = ({ n, error: { details } }) =>
    other.apply({ n }, { session: { id: details.session, sequence: details.sequence } });
  await again(inDoubt[0]);
  await Promise.all(inDoubt.map(again));
  expect(member.journal.commands).toHaveLength(before + 300 + expected);
});

it('a connection that answers replaces a silent one to the same node, long before pingTimeoutMs', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect({ pingTimeoutMs: 600_000 });
  const { proxy } = cluster.leader;
  for (const expected of [1, 2]) {
    proxy.forgotten = new Set(proxy.clients);
    expect((await remote.apply('x')).value).toBe(expected);
  }
});
