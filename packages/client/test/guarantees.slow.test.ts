/**
 * The sentences under "Guarantees" in the README that the tests of failover, order, watches and restores leave open.
 */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { RaftError } from '@raft/core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { range } from '../../../tooling/vitest/lists.ts';
import { Cluster, until } from './support/cluster.js';

const errorOf = (call) => call.then(expect.unreachable, (error) => error);

/** Resolves once the client has noticed that it has no connection. */
async function disconnect(remote, { proxy }) {
  const { target } = proxy;
  const refusing = createServer((socket) => socket.destroy());
  await once(refusing.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void refusing.close());
  proxy.target = () => refusing.address().port;
  proxy.cut();
  await until(() =>
    expect(remote.read('count', { timeoutMs: 10 })).rejects.toMatchObject({ code: 'RAFT_CONNECTION_FAILED' }),
  );
  return () => Object.assign(proxy, { target });
}

describe('exactly once', () => {
  it('a command in doubt can be resolved until the client has sent 1,000 more, and is never applied again', async () => {
    await using cluster = await Cluster.start(1);
    const remote = await cluster.connect();
    const { proxy, journal } = cluster.leader;
    proxy.drops = 'responses';
    const stop = new AbortController();
    const doubtful = errorOf(remote.apply('once', { signal: stop.signal }));
    await until(() => expect(journal.commands).toEqual(['once']));
    stop.abort();
    proxy.cut();
    const { session: id, sequence } = (await doubtful).details;
    const again = () => remote.apply('once', { session: { id, sequence } });
    await remote.applyMany(range(998));
    await remote.apply(998);
    expect((await again()).value).toBe(1);
    for (const n of range(3, 999)) await remote.apply(n);
    await expect(again()).rejects.toMatchObject({ code: 'RAFT_SESSION_CONFLICT' });
    expect(journal.commands).toEqual(['once', ...range(1_002)]);
  });

  it.each([
    ['the client closes', 'RAFT_STOPPED', (remote) => remote.close({ timeoutMs: 0 })],
    [
      'the retry is rejected',
      'RAFT_OVERLOADED',
      (_, { node, proxy }) => {
        vi.spyOn(node, 'apply').mockRejectedValue(new RaftError('RAFT_OVERLOADED', 'full; nothing happened'));
        proxy.cut();
      },
    ],
  ])('an applied command without a response is indeterminate when %s', async (_, code, end) => {
    await using cluster = await Cluster.start(1);
    const remote = await cluster.connect();
    const member = cluster.leader;
    member.proxy.drops = 'responses';
    const doubtful = errorOf(remote.apply('once'));
    await until(() => expect(member.journal.commands).toEqual(['once']));
    await end(remote, member);
    expect(await doubtful).toMatchObject({ code, indeterminate: true, details: { sequence: 1 } });
    expect((await doubtful).message).not.toContain('nothing happened');
  });

  it('an applied command whose result cannot be sent is indeterminate, and a read is not', async () => {
    await using cluster = await Cluster.start(1);
    const remote = await cluster.connect();
    const { node } = cluster.leader;
    vi.spyOn(node, 'apply').mockResolvedValue({ value: new Map(), index: 9, term: 1 });
    const code = 'RAFT_INVALID_COMMAND';
    expect(await errorOf(remote.apply(1))).toMatchObject({ code, indeterminate: true });
    expect(await errorOf(remote.read('map'))).toMatchObject({ code, indeterminate: false });
  });

  it('a command that fails with any other error is not applied later', async () => {
    await using cluster = await Cluster.start(1);
    const remote = await cluster.connect({ maxPendingCalls: 2 });
    const member = cluster.leader;
    const reconnect = await disconnect(remote, member);
    const stop = new AbortController();
    const errors = [{ timeoutMs: 20 }, { signal: stop.signal }, {}].map((options) =>
      errorOf(remote.apply('never', options)),
    );
    stop.abort('enough');
    expect(await Promise.all(errors)).toMatchObject([
      { code: 'RAFT_CONNECTION_FAILED', indeterminate: false },
      'enough',
      { code: 'RAFT_OVERLOADED', indeterminate: false },
    ]);
    reconnect();
    await remote.apply('later');
    expect(member.journal.commands).toEqual(['later']);
  });
});

describe('a read', () => {
  it('does not wait for an earlier command that is pending', async () => {
    await using cluster = await Cluster.start(1);
    const remote = await cluster.connect();
    vi.spyOn(cluster.leader.node, 'apply').mockReturnValue(new Promise(() => {}));
    void errorOf(remote.apply('pending'));
    expect((await remote.read('count')).value).toBe(0);
  });

  it('waits, at every consistency, for the index of each result, rejection and event that came before it', async () => {
    await using cluster = await Cluster.start(1, {}, { enableLeasedReads: true });
    const remote = await cluster.connect();
    const { node } = cluster.leader;
    const watch = remote.watch('all', { from: 1 });
    const observations = {
      async event() {
        await node.apply('by another');
        return (await watch.next()).value.index;
      },
      result: async () => (await remote.apply('own')).index,
      rejection: async () => (await errorOf(remote.apply('reject'))).details.index,
      async answer() {
        await node.apply('by another');
        return (await remote.read('count')).index;
      },
    };
    const read = vi.spyOn(node, 'read');
    for (const [name, observe] of Object.entries(observations)) {
      const minIndex = await observe();
      await watch.return();
      const levels = ['linearizable', 'lease', 'local', 'bounded'].map((consistency) => ({ consistency }));
      levels[3].maxStalenessMs = 5_000;
      read.mockClear();
      // A lower index from the caller does not weaken it.
      await Promise.all(levels.map((level) => remote.read('count', { ...level, minIndex: 1 })));
      const asked = read.mock.calls.map(([, options]) => options);
      expect(asked, name).toMatchObject(levels.map((level) => ({ ...level, minIndex })));
    }
  });
});

describe('a watch', () => {
  it('waits while no node is reachable, and then continues without a gap or a repeat', async () => {
    await using cluster = await Cluster.start(1);
    const timeouts = { readTimeoutMs: 1, applyTimeoutMs: 1 };
    const remote = await cluster.connect(timeouts);
    const member = cluster.leader;
    const { index: from } = await member.node.apply('before');
    const watch = remote.watch('all', { from });
    await watch.next();
    const next = watch.next();
    const reconnect = await disconnect(remote, member);
    const { index } = await member.node.apply('meanwhile');
    await errorOf(remote.read('count', { timeoutMs: 600 }));
    reconnect();
    expect((await next).value).toEqual({ events: ['meanwhile'], index });
  });

  it('yields what it has received, and then throws RAFT_COMPACTED, if it cannot resume', async () => {
    await using cluster = await Cluster.start(1);
    const remote = await cluster.connect();
    const { journal, proxy } = cluster.leader;
    const watch = remote.watch('all');
    await Promise.all([watch.next(), remote.applyMany([1, 2])]);
    await until(() => expect(journal.taken).toBe(2));
    await remote.read('count');
    const open = journal.openWatch.bind(journal);
    const resumed = vi.spyOn(journal, 'openWatch').mockImplementation((_, context) => open('compacted', context));
    proxy.cut();
    await until(() => expect(resumed).toHaveBeenCalled());
    await remote.read('count');
    expect((await watch.next()).value.events).toEqual([2]);
    await expect(watch.next()).rejects.toMatchObject({ code: 'RAFT_COMPACTED' });
  });

  it('gets progress reports every 250 ms among fewer than 100 watches, and at least every 5 s', async () => {
    await using cluster = await Cluster.start(1);
    const remote = await cluster.connect();
    const { node } = cluster.leader;
    const opened = vi.spyOn(node, 'watch');
    const options = [...range(2_001).map(() => ({})), { progressIntervalMs: 700 }, { progressIntervalMs: 60_000 }];
    for (const one of options) void errorOf(remote.watch('nothing', { from: 1, ...one }).next());
    await until(() => expect(opened).toHaveBeenCalledTimes(options.length));
    const intervals = [0, 99, 100, 2_000, 2_001, 2_002].map((at) => opened.mock.calls[at][1].progressIntervalMs);
    expect(intervals).toEqual([250, 250, 500, 5_000, 700, 5_000]);
  });

  it('starts after the last index that the client has seen, if the connection is down', async () => {
    await using cluster = await Cluster.start(1);
    const remote = await cluster.connect();
    const member = cluster.leader;
    await remote.apply('seen');
    const reconnect = await disconnect(remote, member);
    await member.node.apply('unseen');
    const watch = remote.watch('all');
    reconnect();
    expect((await watch.next()).value.events).toEqual(['unseen']);
  });

  it("sees another client's write if it starts after the index of a read", async () => {
    await using cluster = await Cluster.start(1);
    const remote = await cluster.connect();
    const other = await cluster.connect();
    await other.apply('read');
    const { index } = await remote.read('last');
    await other.apply('watched');
    expect((await remote.watch('all', { from: index + 1 }).next()).value.events).toEqual(['watched']);
  });
});

it('renews an expired session, unless the command may have been applied in it', async () => {
  await using cluster = await Cluster.start(1, {}, { sessionTtlMs: 1_000 });
  const remote = await cluster.connect({ pingTimeoutMs: 60_000 });
  const { node, proxy, journal } = cluster.leader;
  const expiry = () =>
    until(async () => {
      await node.barrier();
      expect(node.stats().sessions).toBe(0);
    });
  proxy.drops = 'responses';
  const doubtful = remote.apply('once').catch((error) => error);
  await until(() => expect(journal.commands).toEqual(['once']));
  await expiry();
  proxy.cut();
  expect(await doubtful).toMatchObject({ code: 'RAFT_SESSION_EXPIRED', indeterminate: true });
  await Promise.all(range(300).map((n) => remote.apply(n)));
  expect(journal.commands).toEqual(['once', ...range(300)]);
});
