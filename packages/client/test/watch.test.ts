import { expect, it } from 'vitest';
import { range } from '../../../tooling/vitest/lists.ts';
import { Cluster, until } from './support/cluster.js';

it('starts at the call, and costs the node nothing until it is iterated', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect();
  const { node, journal } = cluster.leader;
  const before = await node.apply('before');
  const watch = remote.watch('all');
  const { index } = await remote.apply('after');
  expect(journal.watchers.size).toBe(0);
  expect((await watch.next()).value).toEqual({ events: ['after'], index });
  expect((await remote.watch('all', { from: before.index }).next()).value.events).toEqual(['before']);
});

it('sees a command that was applied on a connection that broke before the watch had started', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect();
  const { proxy, journal } = cluster.leader;
  proxy.drops = 'responses';
  const watch = remote.watch('all');
  const applied = remote.apply('after');
  await until(() => expect(journal.commands).toEqual(['after']));
  proxy.cut();
  expect((await watch.next()).value.events).toEqual(['after']);
  await applied;
});

it('a slow consumer holds up nothing but itself', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect();
  const { journal } = cluster.leader;
  const slow = remote.watch<number>('all');
  const first = slow.next();
  await remote.applyMany(range(200));
  const seen = [...(await first).value.events];
  await remote.apply(200);
  expect(journal.taken).toBeLessThanOrEqual(17);
  for await (const { events } of slow) if (seen.push(...events) === 201) break;
  expect(seen).toEqual(range(201));
  await until(() => expect(journal.watchers.size).toBe(0));
});

it('ends on return, on abort and on errors, while a next is pending', async () => {
  await using cluster = await Cluster.start(1, { maxClientWatches: 2_000 });
  const remote = await cluster.connect();
  const { journal } = cluster.leader;
  const stop = new AbortController();
  const watches = range(2_000).map(() => remote.watch('nothing', { signal: stop.signal }));
  const ends = Promise.allSettled(watches.map((watch) => watch.next()));
  await until(() => expect(journal.watchers.size).toBe(2_000));
  await expect(remote.watch('all').next()).rejects.toThrow('raise maxClientWatches');
  await watches[0]!.return(undefined);
  stop.abort('enough');
  expect((await ends).slice(0, 2)).toMatchObject([{ value: { done: true } }, { reason: 'enough' }]);
  await until(() => expect(journal.watchers.size).toBe(0));
  const compacted = remote.watch('compacted');
  await expect(compacted.next()).rejects.toMatchObject({ code: 'RAFT_COMPACTED', details: { oldest: 7 } });
  expect((await compacted.next()).done).toBe(true);
  await expect(remote.watch('all', { from: 1.5 }).next()).rejects.toMatchObject({ code: 'RAFT_VALIDATION' });
  await expect(remote.watch('all', { signal: stop.signal }).next()).rejects.toBe('enough');
});

it('reports progress, and resumes from it', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect();
  const { journal, proxy } = cluster.leader;
  const watch = remote.watch('nothing', { progressIntervalMs: 10 });
  const { index } = await remote.apply('other');
  expect((await watch.next()).value).toEqual({ events: [], index });
  proxy.cut();
  await until(() => expect([...journal.watchers].map(({ from }) => from)).toEqual([index + 1]));
  // The index of a start in the future is not one that reads must wait for.
  await remote.watch('nothing', { from: 1_000, progressIntervalMs: 10 }).next();
  expect((await remote.read('count')).value).toBe(1);
});
