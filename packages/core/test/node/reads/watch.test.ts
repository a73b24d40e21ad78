import { describe, expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';

/** Each command is an event for the watches whose query it begins with. Hands out at most two at a time. */
function machine() {
  const events = [];
  const watchers = new Set();
  return {
    watchers,
    apply({ index, command }) {
      events.push({ index, command });
      for (const notify of watchers) notify();
    },
    query: () => null,
    async *snapshot() {},
    restore() {},
    openWatch(prefix, { from, notify }) {
      if (prefix === 'invalid') throw new Error('no such topic');
      let next = from;
      watchers.add(notify);
      return {
        take() {
          const rest = events.filter(({ index }) => index >= next);
          const taken = rest.slice(0, 2);
          if (taken.length > 0) next = taken.at(-1).index + 1;
          const matching = taken.map(({ command }) => command).filter((command) => command.startsWith(prefix));
          return rest.length > 2 ? { events: matching, through: next - 1 } : { events: matching };
        },
        close: () => watchers.delete(notify),
      };
    },
  };
}

async function started() {
  const cluster = new TestCluster(['a']);
  const stateMachine = machine();
  await cluster.start('a', { stateMachine });
  return Object.assign(cluster, { a: cluster.node('a'), watchers: stateMachine.watchers });
}

describe('watch', () => {
  it('starts at the call, not at the first read, and holds no resources before the first read', async () => {
    await using cluster = await started();
    await cluster.a.apply('x0');
    const watch = cluster.a.watch('x');
    const { index } = await cluster.a.apply('x1');
    expect(cluster.watchers.size).toBe(0);
    expect((await watch.next()).value).toEqual({ events: ['x1'], index });
    const waiting = watch.next();
    await cluster.a.apply('y');
    const last = await cluster.a.apply('x2');
    expect((await waiting).value).toEqual({ events: ['x2'], index: last.index });
  });

  it('from a past index delivers the matching events in several batches, none of them empty', async () => {
    await using cluster = await started();
    const results = await cluster.a.applyMany(['y', 'y', 'x1', 'x2', 'x3']);
    const watch = cluster.a.watch('x', { from: 0 });
    expect((await watch.next()).value).toEqual({ events: ['x1', 'x2'], index: results[3].value.index });
    expect((await watch.next()).value).toEqual({ events: ['x3'], index: results[4].value.index });
  });

  it('reports the index when idle, if asked to', async () => {
    await using cluster = await started();
    await cluster.a.apply('y');
    const waiting = cluster.a.watch('x', { progressIntervalMs: 1_000 }).next();
    const { index } = await cluster.a.apply('y');
    expect((await waiting).value).toEqual({ events: [], index });
  });

  it('ends and releases the watcher on return, abort and stop', async () => {
    await using cluster = await started();
    const abort = new AbortController();
    const watches = [cluster.a.watch('x'), cluster.a.watch('x', { signal: abort.signal }), cluster.a.watch('x')];
    const ends = Promise.allSettled(watches.map((watch) => watch.next()));
    await after(10);
    expect(cluster.watchers.size).toBe(3);
    await watches[0].return();
    abort.abort('enough');
    await cluster.a.stop();
    expect(await ends).toMatchObject([
      { value: { done: true } },
      { reason: 'enough' },
      { reason: { code: 'RAFT_STOPPED' } },
    ]);
    expect(cluster.watchers.size).toBe(0);
  });

  it('passes on what the state machine throws, and rejects invalid options', async () => {
    await using cluster = await started();
    await expect(cluster.a.watch('invalid').next()).rejects.toThrow('no such topic');
    for (const options of [{ from: -1 }, { from: 1.5 }, { progressIntervalMs: 0 }]) {
      await expect(cluster.a.watch('x', options).next()).rejects.toMatchObject({ code: 'RAFT_VALIDATION' });
    }
    expect(cluster.a.state).toBe('running');
  });
});
