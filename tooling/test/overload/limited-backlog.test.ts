import { once } from 'node:events';
import { lock, withLock } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { describe, expect, it, vi } from 'vitest';
import { NodeMonitor } from '../../../packages/core/src/node/monitoring/monitor.ts';
import { after as elapse } from '../../vitest/virtual-clock.ts';
import { expectBystandersServed, expectTruthful } from './expectations.ts';
import { clock } from './time.ts';
import { atOnce, besideMap, counted, outcomeOf, slowestMs, startWorld, steady } from './world.ts';

vi.mock('../../../packages/base/src/time/client-timers.ts', async () => (await import('./time.ts')).clientTimers);
vi.mock('../../../packages/base/src/time/system-clock.ts', async (original) => ({
  ...(await original()),
  systemClock: (await import('./time.ts')).clock,
}));
// The server's time slices.
vi.stubGlobal('performance', { now: clock.now });

const variant = { tags: ['variant'] };

describe.each(['node', 'client'])('through a %s', (form) => {
  const targetOf = (world, id) => (form === 'node' ? world.nodes[id] : world.connect(id));

  it('a burst into a new process holds up no read or membership change, and needs few syncs', async () => {
    const world = await startWorld();
    const target = await targetOf(world, 'a');
    const burst = atOnce(500, () => target.apply({ ms: 20 }));
    await expectBystandersServed(target, 3);
    const change = await outcomeOf(world.nodes.a.removeNode('c'));
    expect(change.code).toBe('ok');
    expect(change.ms).toBeLessThan(1_100);
    expect(counted(await burst)).toEqual({ ok: 500 });
    expect(world.member('a').writes).toBeLessThan(150);
  });

  it('a lock outlasts a burst of costly commands that follows cheap ones of the map', variant, async () => {
    const target = await targetOf(await startWorld({ hasMap: true }), 'b');
    const kv = new KvClient(target);
    await atOnce(500, (i) => kv.set(`key/${i}`, i));
    const hold = async ({ signal }) => {
      const burst = atOnce(1_000, () => target.apply(besideMap({ ms: 20 })));
      expect(slowestMs(await steady(5, 2, () => kv.get('key/1')))).toBeLessThan(1_100);
      expect(counted(await burst)).toEqual({ ok: 1_000 });
      expect(signal.aborted).toBe(false);
    };
    await withLock(kv, 'lock', hold, { ttlMs: 5_000 });
  });
});

describe('a graceful stop', () => {
  async function stopBehindImport(count, options = {}) {
    const { nodes, applied } = await startWorld({ hasMap: true });
    await nodes.b.apply(besideMap({ ms: 20 }));
    const onSnapshot = vi.fn();
    nodes.b.on('snapshot.completed', onSnapshot);
    const importing = atOnce(count, (n) => nodes.b.apply(besideMap({ ms: 20, n })));
    const { ms } = await outcomeOf(nodes.b.stop(options));
    await elapse(3_000);
    expect(onSnapshot).toHaveBeenCalledOnce();
    expectTruthful(await importing, applied.a, 1);
    return { ms, ...counted(await importing) };
  }

  it('finishes an import that fits into its timeout', variant, async () => {
    expect(await stopBehindImport(245)).toMatchObject({ ok: 245 });
  });

  it('finishes any import if it has no timeout', variant, async () => {
    expect(await stopBehindImport(400, { timeoutMs: Number.POSITIVE_INFINITY })).toMatchObject({ ok: 400 });
  });

  it('keeps the time for its last snapshot if calls only time out', variant, async () => {
    const { nodes } = await startWorld({ hasMap: true });
    await nodes.b.apply(besideMap({}));
    await Promise.all([nodes.a, nodes.c].map((node) => node.stop({ graceful: false })));
    void atOnce(90, (i) => nodes.b.apply(besideMap({}), { timeoutMs: 3_000 + 20 * i }));
    expect((await outcomeOf(nodes.b.stop())).ms).toBeLessThan(4_200);
  });

  it('keeps the time for its last snapshot if the import does not fit', variant, async () => {
    expect((await stopBehindImport(300)).ms).toBeLessThan(4_600);
  });

  it.for(['term', 'forward'])('of the leader appends the queued commands with `%s` first', variant, async (option) => {
    const { nodes } = await startWorld();
    const options = option === 'term' ? { term: nodes.a.term } : { forward: false };
    const [outcomes] = await Promise.all([atOnce(120, () => nodes.a.apply({ ms: 5 }, options)), nodes.a.stop()]);
    expect(counted(outcomes)).toEqual({ ok: 120 });
  });

  it('of the leader does not put off its transfer for a long queue', variant, async () => {
    const { nodes } = await startWorld();
    void atOnce(1_000, () => nodes.a.apply({ ms: 20 }, { forward: false }));
    const stopped = nodes.a.stop();
    await elapse(700);
    expect(nodes.b.leader).toMatch(/^[bc]$/);
    await stopped;
  });

  it('waits its full time for a release that an import holds up', variant, async () => {
    const client = await (await startWorld({ hasMap: true })).connect('b');
    const held = withLock(new KvClient(client), 'lock', ({ signal }) => once(signal, 'abort'));
    await elapse(500);
    const importing = atOnce(590, () => client.apply(besideMap({ ms: 20 })));
    await Promise.all([client.close(), held]);
    expect(counted(await importing)).toEqual({ ok: 590 });
  });
});

it.for(['a', 'b'])('a barrier on %s waits for the commands that are queued there', async (id) => {
  const { nodes, applied } = await startWorld();
  void atOnce(100, (n) => nodes[id].apply({ ms: 20, n }));
  await nodes[id].barrier();
  expect(applied[id]).toHaveLength(100);
});

it('a barrier does not wait for a whole import of large commands', variant, async () => {
  const { nodes } = await startWorld();
  const padding = 'x'.repeat(200_000);
  void atOnce(100, () => nodes.a.apply({ ms: 20, padding }));
  expect((await outcomeOf(nodes.a.barrier({ timeoutMs: 1_000 }))).code).toBe('ok');
});

it('stalls that are over do not make reads wait in a later spike', variant, async () => {
  const world = await startWorld();
  const { a, b } = world.nodes;
  for (const syncMs of [900, 900, 2]) {
    world.syncMs = syncMs;
    await a.apply({ ms: 20 });
  }
  const spike = steady(5, 250, () => a.apply({ ms: 20 }));
  await Promise.all([expectBystandersServed(b, 5), spike]);
});

it('a member has no window beside one that has none', async () => {
  const { introduction } = NodeMonitor.prototype;
  using _older = vi.spyOn(NodeMonitor.prototype, 'introduction').mockImplementation(function () {
    return { ...introduction.call(this), boundsWork: undefined };
  });
  const { nodes } = await startWorld();
  void atOnce(200, () => nodes.b.apply({ ms: 20 }));
  await elapse(100);
  expect(nodes.a.clusterInfo().commitIndex).toBeGreaterThan(200);
});

it('a member that gets most of a spike serves all of it, if it fits into the timeout', variant, async () => {
  const { nodes } = await startWorld();
  const write = (i) => nodes['aaabc'[i % 5]].apply({ ms: 20 }, { timeoutMs: 10_000 });
  const [spike] = await Promise.all([steady(4, 140, write), expectBystandersServed(nodes.c, 10)]);
  expect(counted(spike)).toEqual({ ok: 560 });
});

it('a burst is served before a later import with a longer timeout on another member', variant, async () => {
  const { nodes } = await startWorld();
  const burst = atOnce(200, () => nodes.b.apply({ ms: 20 }, { timeoutMs: 6_000 }));
  await elapse(50);
  const importing = atOnce(400, () => nodes.a.apply({ ms: 20 }, { timeoutMs: 60_000 }));
  expect(counted([...(await burst), ...(await importing)])).toEqual({ ok: 600 });
});

it('a small burst on a member that lags waits for that lag only once', variant, async () => {
  const { nodes, slowness } = await startWorld();
  slowness.b = 2;
  await atOnce(1_000, () => nodes.a.apply({ ms: 5 }));
  const others = steady(8, 90, () => nodes.a.apply({ ms: 5 }));
  expect(counted(await atOnce(100, () => nodes.b.apply({}, { timeoutMs: 8_000 })))).toEqual({ ok: 100 });
  await others;
});

it('a cheap burst after costly commands takes only one more commit', variant, async () => {
  const { nodes } = await startWorld({ delayMs: 40 });
  await atOnce(2, () => nodes.b.apply({ ms: 2_000 }));
  const commit = await outcomeOf(nodes.b.apply({}));
  expect(slowestMs(await atOnce(3_000, () => nodes.b.apply({})))).toBeLessThan(2.6 * commit.ms);
});

it('retries of a kind that the node has not measured take only one more commit', variant, async () => {
  const { nodes } = await startWorld({ delayMs: 10 });
  const commit = await outcomeOf(nodes.b.barrier());
  const session = (i) => ({ id: `~${String(i).padStart(16, '0')}`, sequence: 1, inOrder: true });
  const outcomes = await atOnce(2_000, (i) => nodes.b.apply({}, { session: session(i) }));
  expect(counted(outcomes)).toEqual({ ok: 2_000 });
  expect(slowestMs(outcomes)).toBeLessThan(4 * commit.ms);
  await Promise.all([atOnce(300, () => nodes.b.apply({ ms: 20 })), expectBystandersServed(nodes.c, 3)]);
});

it('a spike in which few commands are costly is bounded too', variant, async () => {
  const { nodes } = await startWorld();
  const write = (i) => nodes.b.apply({ ms: i % 100 === 99 ? 300 : 0 }, { timeoutMs: 2_000 });
  const [spike] = await Promise.all([steady(8, 1_000, write), expectBystandersServed(nodes.c, 8, 1_300)]);
  expect(counted(spike).unknown ?? 0).toBeLessThan(0.02 * spike.length);
});

it('queries get their turns beside slow commands, and see no later write', variant, async () => {
  const { nodes } = await startWorld();
  const read = () => nodes.a.read({ ms: 2 }, { consistency: 'local', timeoutMs: 2_000 });
  const before = Promise.all(Array.from({ length: 100 }, read));
  const { index } = await nodes.a.apply({});
  expect((await before).filter((result) => result.index >= index)).toEqual([]);
  const [reads] = await Promise.all([steady(10, 150, read), atOnce(50, () => nodes.a.apply({ ms: 200 }))]);
  expect(counted(reads)).toEqual({ ok: 1_500 });
});

it('the commands of callers who have left still fill the window', variant, async () => {
  const { nodes } = await startWorld();
  const leaving = () => {
    const caller = new AbortController();
    clock.setTimer(() => caller.abort(), 100);
    return nodes.a.apply({ ms: 20 }, { signal: caller.signal });
  };
  await Promise.all([steady(5, 250, leaving), expectBystandersServed(nodes.b, 5)]);
});

it('a call with a long timeout takes no late calls with it into the log', async () => {
  const { nodes } = await startWorld();
  const write = (i) => nodes.a.apply({ ms: 20 }, { timeoutMs: i % 100 === 0 ? 30_000 : 2_000 });
  const [spike] = await Promise.all([steady(6, 250, write), expectBystandersServed(nodes.b, 6)]);
  expect(counted(spike).unknown ?? 0).toBeLessThan(0.02 * spike.length);
});

it('a lock outlasts a burst of slow commands beside a flood of reads', variant, async () => {
  const { nodes } = await startWorld({ hasMap: true });
  const held = await lock(new KvClient(nodes.a), 'singleton');
  const read = () => nodes.a.read({ type: 'machine', name: 'slow', data: btoa('{"ms":5}') }, { timeoutMs: 2_000 });
  const write = () => nodes.a.apply(besideMap({ ms: 50 }), { timeoutMs: 60_000 });
  const [reads, burst] = await Promise.all([steady(20, 300, read), atOnce(200, write)]);
  expect(counted(reads).ok).toBeGreaterThan(2_000);
  expect(counted(burst)).toEqual({ ok: 200 });
  expect(held.isHeld()).toBe(true);
});

it('an urgent command does not wait for a whole burst of reads', async () => {
  const { nodes } = await startWorld();
  const reads = atOnce(600, () => nodes.a.read({ ms: 5 }));
  await elapse(50);
  expect((await outcomeOf(nodes.a.apply({}, { urgent: true }))).ms).toBeLessThan(1_100);
  expect(counted(await reads)).toEqual({ ok: 600 });
});

it('a node that stops does not announce a change of the setting, because its transport may be closed', async () => {
  const { nodes } = await startWorld();
  const stopped = nodes.b.stop();
  using introduction = vi.spyOn(NodeMonitor.prototype, 'introduction');
  const updated = nodes.b.updateConfig({ limitApplyBacklog: false });
  expect(introduction).not.toHaveBeenCalled();
  await Promise.all([stopped, updated]);
});
