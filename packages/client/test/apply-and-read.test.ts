import { deserialize, serialize } from 'node:v8';
import { type Codec, CommandRejected, rawCodec, TimeoutError } from '@raft/core';
import { expect, it } from 'vitest';
import { range } from '../../../tooling/vitest/lists.ts';
import { Cluster, until } from './support/cluster.js';
import { Journal } from './support/journal.js';

it('applies concurrent commands in call order, beyond its window', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect();
  const results = await Promise.all(range(1_500).map((n) => remote.apply(n)));
  expect(results.map(({ value }) => value)).toEqual(range(1_500, 1));
  expect(cluster.leader.journal.commands).toEqual(range(1_500));
  const reads = await Promise.all(range(1_100).map(() => remote.read('count')));
  expect(reads.at(-1)).toEqual({ value: 1_500, index: results.at(-1)!.index });
});

it('gives the errors that a node gives, and goes on', async () => {
  await using cluster = await Cluster.start(1, { maxBodyBytes: 4_000 }, { maxCommandBytes: 1_000 });
  const remote = await cluster.connect();
  const { node } = cluster.leader;
  type Target = Pick<typeof node, 'apply' | 'read'>;
  const calls: ((target: Target) => Promise<unknown>)[] = [
    (target) => target.apply('x'.repeat(2_000)),
    (target) => target.apply({ tags: new Set() }),
    (target) => target.apply({ at: new Date(0) }),
    (target) => target.apply([Buffer.from('a')]),
    (target) => target.apply(undefined),
    (target) => target.apply(1, { term: 99 }),
    (target) => target.apply(1, { timeoutMs: 0 }),
    (target) => target.apply(1, { timeoutMs: Number.NaN }),
    (target) => target.apply(1, { requestId: 'with space' }),
    (target) => target.apply(1, { session: { id: 'a', sequence: 0 } }),
    (target) => target.read('count', { consistency: 'lease' }),
    (target) => target.read('count', { minIndex: -1 }),
    (target) => target.read('count', { minIndex: 999, timeoutMs: 20 }),
  ];
  const failure = (call: Promise<unknown>) =>
    call.then(
      () => expect.unreachable(),
      (error) => ({ ...error.toJSON(), message: '', name: error.name }),
    );
  for (const call of calls) expect(await failure(call(remote))).toEqual(await failure(call(node)));
  const outcomes = await remote.applyMany([...range(300), 'reject', 'é'.repeat(2_000), 300]);
  expect(outcomes.slice(300)).toMatchObject([
    { reason: { code: 'RAFT_COMMAND_REJECTED', indeterminate: false, details: { reason: { why: 'asked to' } } } },
    { reason: { code: 'RAFT_COMMAND_TOO_LARGE', indeterminate: false } },
    { value: { value: 301 } },
  ]);
  await expect(remote.read('map')).rejects.toThrow('result.nested is a Map');
});

it('says that a command was applied if JSON would change its result, and sends it only once', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect();
  const { journal } = cluster.leader;
  const apply = journal.apply.bind(journal);
  journal.apply = (entry) => (apply(entry) === 2 ? ({ seats: new Set() } as never) : 0);
  const reason = { indeterminate: true, message: expect.stringMatching(/was applied.*result\.seats is a Set/) };
  expect(await remote.applyMany([1, 2, 3])).toMatchObject([
    { value: { value: 0 } },
    { reason },
    { value: { value: 0 } },
  ]);
  expect(journal.commands).toEqual([1, 2, 3]);
  await expect(remote.read({ at: new Date(0) })).rejects.toThrow('query.at is a Date');
});

it('works after more invalid commands than can open a session', async () => {
  await using cluster = await Cluster.start(1, {}, { maxCommandBytes: 100 });
  const remote = await cluster.connect();
  await remote.applyMany([...range(200).map(() => 'x'.repeat(200)), 1, 2]);
  expect(cluster.leader.journal.commands).toEqual([1, 2]);
});

it('reports a command without a response as indeterminate, with the numbers to retry it', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect();
  const { proxy, journal } = cluster.leader;
  proxy.drops = 'responses';
  const stop = new AbortController();
  const aborted = remote.apply('a', { signal: stop.signal }).catch((error) => error);
  await until(() => expect(journal.commands).toEqual(['a']));
  const unsent = remote.apply('b', { signal: stop.signal }).catch((error) => error);
  stop.abort('enough');
  expect(await unsent).toBe('enough');
  expect(await aborted).toMatchObject({ code: 'RAFT_TIMEOUT', indeterminate: true, cause: 'enough' });
  const late = await remote.apply('c', { timeoutMs: 200 }).catch((error) => error);
  expect(late).toBeInstanceOf(TimeoutError);
  expect(late).toMatchObject({ indeterminate: true, retryable: false });
  proxy.cut();
  await remote.apply('d');
  const { session: id, sequence } = (await aborted).details;
  expect(await remote.apply('a', { session: { id, sequence } })).toMatchObject({ value: 1 });
  expect(journal.commands.filter((command) => command !== 'c')).toEqual(['a', 'd']);
});

it('bounds its queue by calls and by bytes', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect({ maxPendingCalls: 3, maxPendingBytes: 1_000 });
  const overloaded = { reason: { code: 'RAFT_OVERLOADED', retryable: true } };
  expect((await remote.applyMany(range(4)))[3]).toMatchObject(overloaded);
  expect((await remote.applyMany(['x'.repeat(600), 'y'.repeat(600)]))[1]).toMatchObject(overloaded);
  expect((await remote.read('count')).value).toBe(4);
});

it('finishes pending calls when it closes, and rejects later ones', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect();
  const pending = remote.apply('last');
  await Promise.all([remote[Symbol.asyncDispose](), remote.close()]);
  expect((await pending).value).toBe(1);
  await expect(remote.read('count')).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  await expect(remote.watch('all').next()).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  await until(() => expect(cluster.leader.proxy.clients.size).toBe(0));
});

it('carries raw bytes', async () => {
  const codec = rawCodec as Codec<unknown>;
  await using cluster = await Cluster.start(1, {}, { codec });
  const remote = await cluster.connect({ codec });
  await remote.apply(Uint8Array.of(0, 255));
  expect((await remote.read('last')).value).toEqual(Buffer.of(0, 255));
  await expect((await cluster.connect()).apply(Buffer.of(1))).rejects.toThrow('set codec to rawCodec');
});

it('uses a general-purpose codec for commands, results and events', async () => {
  const codec = { encode: serialize, decode: deserialize, encodesAnyValue: true };
  await using cluster = await Cluster.start(1, {}, { codec });
  const remote = await cluster.connect({ codec });
  const watch = remote.watch('all');
  const command = new Map([[1n, new Date(0)]]);
  await remote.apply(command);
  expect((await remote.read('last')).value).toEqual(command);
  expect((await watch.next()).value.events).toEqual([command]);
});

it.each(['apply', 'validate', 'query'])('leaves out what JSON would change of the reason of %s', async (method) => {
  const reject = () => {
    throw new CommandRejected('taken', { row: 1, seats: new Set([1]) });
  };
  await using cluster = await Cluster.start(
    1,
    {},
    { stateMachine: Object.assign(new Journal(), { [method]: reject }) },
  );
  const remote = await cluster.connect();
  const { details } = await (method === 'query' ? remote.read(1) : remote.apply(1)).catch((error) => error);
  expect([details.reason, details.omitted]).toEqual([{ row: 1 }, expect.stringContaining('reason.seats is a Set')]);
});
