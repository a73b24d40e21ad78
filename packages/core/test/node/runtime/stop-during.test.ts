import { expect, it } from 'vitest';
import { memoryStorage, type RaftNode } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';
import type { Add } from '../support/counter.js';
import { CountingClock } from '../support/counting-clock.js';

type Node = RaftNode<Add, number, 'total', number>;

const add = { add: 1 };
const stranger = ['z', 'memory', 999] as const;

/** The operations that are started on the leader. With `alone`, the leader is first cut off from the others. */
const work: readonly [what: string, alone: boolean, begin: (node: Node) => readonly Promise<unknown>[]][] = [
  ['commands that nobody can commit', true, (node) => Array.from({ length: 100 }, () => node.apply(add))],
  ['sessions that are being opened', true, (node) => [node.session().apply(add), node.session({ id: 's' }).apply(add)]],
  ['a numbered command', false, (node) => [node.apply(add, { session: { id: 's', sequence: 1 } })]],
  ['reads and barriers', true, (node) => [node.read('total'), node.readIndex(), node.barrier(), node.waitFor(1e6)]],
  ['a snapshot', false, (node) => [node.apply(add), node.snapshot()]],
  ['a change of the membership', true, (node) => [node.addNode(...stranger), node.removeNode('b')]],
  ['a learner that never catches up', false, (node) => [node.addNode(...stranger)]],
  ['a transfer of leadership', true, (node) => [node.transferLeadership()]],
];

it.each(work)('stop during %s: all calls settle, and no timer is left', async (_what, alone, begin) => {
  await using cluster = new TestCluster(['a', 'b', 'c']);
  const counting = new CountingClock();
  await Promise.all(['a', 'b', 'c'].map((id) => cluster.start(id, id === 'a' ? { clock: counting } : {})));
  const node = cluster.node('a');
  await node.apply(add);
  if (!node.isLeader) await node.transferLeadership('a');
  if (alone) cluster.network.isolate('a');
  const pending = Promise.allSettled(begin(node));
  await new Promise((resolve) => setImmediate(resolve));
  await node.stop({ graceful: false });
  await pending;
  expect(counting.armed).toBe(0);
  expect(node.state).toBe('stopped');
});

it('stop during election: all calls settle, and no timer is left', async () => {
  await using cluster = new TestCluster(['a', 'b', 'c'], { preVote: false });
  const counting = new CountingClock();
  await Promise.all(['a', 'b', 'c'].map((id) => cluster.start(id, id === 'a' ? { clock: counting } : {})));
  const node = cluster.node('a');
  await node.apply(add);
  cluster.network.isolate('a');
  await until(() => node.role === 'candidate');
  const waiting = Promise.allSettled([node.apply(add), node.read('total'), node.barrier()]);
  await node.stop({ graceful: false });
  for (const outcome of await waiting) expect(outcome).toMatchObject({ reason: { code: 'RAFT_STOPPED' } });
  expect(counting.armed).toBe(0);
});

it('stop during start: all calls settle, and no timer is left', async () => {
  await using cluster = new TestCluster(['a', 'b', 'c']);
  const counting = new CountingClock();
  const node = cluster.make('a', { clock: counting });
  const started = node.start().then(
    () => 'started',
    () => 'refused',
  );
  await node.stop();
  expect(['started', 'refused']).toContain(await started);
  expect(counting.armed).toBe(0);
});

it('stop during a write that hangs: all calls settle, and the error says that the storage hangs', async () => {
  const storage = memoryStorage();
  const cluster = new TestCluster(['a']);
  cluster.storages.set('a', storage);
  const counting = new CountingClock();
  const node = await cluster.start('a', { clock: counting });
  await node.apply(add);
  const { batch } = storage;
  let goOn!: () => void;
  storage.batch = (ops, options) =>
    new Promise((resolve, reject) => {
      goOn = () => batch.call(storage, ops, options).then(resolve, reject);
    });
  const pending = node.apply(add);
  await after(100);
  const stopped = node.stop({ graceful: false });
  await expect(pending).rejects.toMatchObject({ code: 'RAFT_STOPPED', indeterminate: true });
  await expect(stopped).rejects.toMatchObject({ code: 'RAFT_TIMEOUT' });
  expect([node.state, counting.armed]).toEqual(['stopping', 0]);
  goOn();
  await until(() => node.state === 'stopped');
});

it('a graceful stop first finishes the pending commands', async () => {
  await using cluster = await TestCluster.start(['a']);
  const node = cluster.node('a');
  await node.apply(add);
  const storage = cluster.storages.get('a')!;
  const { batch } = storage;
  storage.batch = async (...given) => {
    await after(50);
    return batch.apply(storage, given);
  };
  const applied = node.apply(add);
  await Promise.all([node.stop(), expect(applied).resolves.toMatchObject({ value: 2 })]);
});

it('a graceful stop first finishes the pending requests, and waits for nothing else', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const node = await cluster.follower();
  await node.apply(add);
  const far = expect(node.waitFor(1_000_000)).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  const asked = [node.read('total'), node.readIndex(), node.barrier()];
  const startedAt = clock.now();
  await node.stop();
  expect(clock.now() - startedAt).toBeLessThan(1_000);
  await expect(Promise.all(asked)).resolves.toMatchObject([{ value: 1 }, expect.any(Number), expect.any(Number)]);
  await far;
});

it('a graceful stop does not wait for new requests', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const node = await cluster.follower();
  await node.apply(add);
  cluster.machine(node.nodeId).query = (() => after(7).then(() => 1)) as never;
  const asking = async (): Promise<void> => {
    await until(() => node.state === 'stopped', { step: () => node.read('total').catch(() => after(1)) });
  };
  const askers = Array.from({ length: 20 }, asking);
  const startedAt = clock.now();
  await node.stop();
  expect(clock.now() - startedAt).toBeLessThan(1_000);
  await Promise.all(askers);
});

it('a node reports that it is stopping while it transfers leadership', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  const stopped = leader.stop();
  expect([leader.state, leader.isLeader]).toEqual(['stopping', true]);
  expect(leader.why()).toContain('send requests to the other members');
  await stopped;
  expect(leader.state).toBe('stopped');
});
