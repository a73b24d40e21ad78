import { describe, expect, it } from 'vitest';
import { range } from '../../../../../tooling/vitest/lists.ts';
import { memoryTransport } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { addressOf, TestCluster, until } from '../support/cluster.js';

const abc = ['a', 'b', 'c'];
const padding = 'x'.repeat(400);

/** Three nodes that send at most two of the commands at a time. `network.drops` decides which messages are lost. */
async function start() {
  const cluster = new TestCluster(abc, { maxAppendBytes: 1_100 });
  const network = { drops: (_message, _from) => false };
  for (const id of abc) {
    const transport = memoryTransport({ network: cluster.network, port: addressOf(id).port });
    const send = transport.send.bind(transport);
    transport.send = (to, message) => network.drops(message, id) || send(to, message);
    cluster.make(id, { transport });
  }
  await Promise.all(abc.map((id) => cluster.node(id).start()));
  const leader = await cluster.leader();
  const follower = await cluster.follower();
  await follower.barrier();
  const third = abc.find((id) => id !== leader.nodeId && id !== follower.nodeId);
  return { cluster, network, leader, follower, third, [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose]() };
}

/** Each command adds 1, so the results show the order. */
const addMany = async (target, options = {}) =>
  (await Promise.all(range(20).map(() => target.apply({ add: 1, padding }, options)))).map(({ value }) => value);

/** Drops the `nth` message of a type that carries or answers commands. */
function dropsOnce(type: string, nth: number) {
  let seen = 0;
  return (message) => message.type === type && ++seen === nth;
}

describe('the commands of a follower keep their order', () => {
  it('while a transfer of leadership fails', async () => {
    await using test = await start();
    await test.cluster.node(test.third).stop({ graceful: false });
    const transfer = test.leader.transferLeadership(test.third).catch(({ code }) => code);
    await after(1);
    expect(await addMany(test.follower)).toEqual(range(20, 1));
    expect(await transfer).toMatch(/^RAFT_/);
  });

  it.each(['proposeRequest', 'proposeResponse'])('in a session when a %s is lost unnoticed', async (type) => {
    await using test = await start();
    const session = test.follower.session();
    await session.apply({ add: 0 });
    test.network.drops = dropsOnce(type, 3);
    expect(await addMany(session)).toEqual(range(20, 1));
  });

  it('in a session when the leader appends the commands but loses leadership before replicating them', async () => {
    await using test = await start();
    const session = test.follower.session();
    await session.apply({ add: 0 });
    test.network.drops = ({ type }, from) => from === test.leader.nodeId && type !== 'proposeResponse';
    const first = addMany(session);
    await until(() => test.follower.leader === null);
    const second = addMany(session);
    expect([...(await first), ...(await second)]).toEqual(range(40, 1));
  });

  it('when they require a specific term, and the follower resends a lost command', async () => {
    await using test = await start();
    test.network.drops = dropsOnce('proposeRequest', 2);
    const commands = range(20).map(() => ({ add: 1, padding }));
    const options = { session: { id: 'fenced', sequence: 1 }, term: test.leader.term };
    const results = await test.follower.applyMany(commands, options);
    expect(results.map(({ value }) => value?.value)).toEqual(range(20, 1));
  });
});

it('a command without a session whose request is lost fails soon, and holds up no other', async () => {
  await using test = await start();
  test.network.drops = dropsOnce('proposeRequest', 1);
  const startedAt = clock.now();
  const lost = test.follower.apply({ add: 1 }).catch((error) => error);
  await after(1);
  expect((await test.follower.apply({ add: 2 })).value).toBe(2);
  expect(await lost).toMatchObject({ code: 'RAFT_LEADERSHIP_LOST', indeterminate: true });
  expect(clock.now() - startedAt).toBeLessThan(100);
});

it('a session command with inOrder is rejected once a higher sequence number was applied, unless it repeats an applied command', async () => {
  await using test = await start();
  const apply = (sequence, inOrder) => test.follower.apply({ add: 1 }, { session: { id: 's', sequence, inOrder } });
  for (const sequence of [1, 3]) await apply(sequence, false);
  expect((await apply(1, true)).value).toBe(1);
  await expect(apply(2, true)).rejects.toMatchObject({ code: 'RAFT_SESSION_CONFLICT' });
  expect((await apply(4, true)).value).toBe(3);
  expect((await apply(2, false)).value).toBe(4);
});

it.each([{}, { id: 'chosen' }])(
  'in a session with the options %j, timed-out commands can still be retried once a much higher sequence number was applied',
  async (options) => {
    await using test = await start();
    const session = test.follower.session(options);
    await session.apply({ add: 0 });
    test.network.drops = ({ type }) => type === 'proposeRequest';
    const errors = await Promise.all(
      range(200).map(() => session.apply({ add: 1 }, { timeoutMs: 20 }).catch((error) => error)),
    );
    test.network.drops = () => false;
    const inDoubt = errors.filter(({ indeterminate }) => indeterminate).map(({ details }) => details.sequence);
    const again = (sequence) => test.leader.apply({ add: 1 }, { session: { id: session.id, sequence } });
    await again(inDoubt[0] + 199);
    await Promise.all(inDoubt.map(again));
    expect((await test.leader.read('total')).value).toBe(inDoubt.length + 1);
    expect(inDoubt.length).toBeGreaterThan(10);
  },
);

it('a command that is issued just as its session opens does not overtake those that waited', async () => {
  await using test = await start();
  const session = test.follower.session();
  const calls = [session.apply({ add: 1 })];
  // The window of sequence numbers appears when the session opens, some microtasks before the waiting call learns of it.
  let window = null;
  Object.defineProperty(session, 'window', {
    get: () => window,
    set(value) {
      window = value;
      queueMicrotask(() => calls.push(session.apply({ add: 10 })));
    },
  });
  await calls[0];
  expect((await Promise.all(calls)).map(({ value }) => value)).toEqual([1, 11]);
});
