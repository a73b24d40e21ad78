/** When a session's command is proposed again, in which order, and with which bytes. */
import { expect, it } from 'vitest';
import { range } from '../../../../../tooling/vitest/lists.ts';
import { codeOf, VirtualCluster } from '../../../../../tooling/write-path/cluster.mjs';
import { VirtualTime } from '../../../../../tooling/write-path/virtual-time.mjs';
import * as core from '../../../src/index.js';

const outcomeOf = (call) => call.then(() => 'ok', codeOf);

/** Runs `scenario` on three members, of which `a` leads. */
function withCluster(tuning, scenario) {
  const time = new VirtualTime();
  const cluster = new VirtualCluster({
    core,
    clock: time.clock,
    ids: ['a', 'b', 'c'],
    delayMs: 0.3,
    optionsOf: () => tuning,
  });
  return time.run(async () => {
    await cluster.startAll();
    try {
      await scenario(cluster, cluster.nodes);
    } finally {
      await cluster.stopAll();
    }
  });
}

const isolating = (id) => (from, to) => from === id || to === id;

it('a committed command that a snapshot replaces is proposed again with its bytes', () =>
  withCluster({ trailingLogs: 0 }, async (cluster, { a, b, c }) => {
    const session = b.session();
    await session.apply({ n: 0 });
    cluster.member('b').hangMs = 20_000;
    await a.apply({ n: 1 });
    await cluster.after(500);
    const calls = range(100, 2).map((n) => outcomeOf(session.apply({ n }, { timeoutMs: 60_000 })));
    await cluster.after(500);
    cluster.isCut = isolating('b');
    for (const n of range(50, 102)) await a.apply({ n });
    await cluster.after(8_000);
    await a.snapshot();
    cluster.isCut = () => false;
    expect(new Set(await Promise.all(calls))).toEqual(new Set(['ok']));
    expect([a, b, c].map(({ state }) => state)).toEqual(['running', 'running', 'running']);
    expect(cluster.applied.a).toEqual(range(152));
  }));

it("a command that a new leader has overwritten is repeated before the session's later commands", () =>
  withCluster({}, async (cluster, { a, b }) => {
    const session = a.session();
    await session.apply({ n: 0 });
    // While `a` is still applying this command, it learns that the next indexes are committed with other entries.
    cluster.member('a').hangMs = 8_000;
    await b.apply({ n: 1 });
    cluster.isCut = isolating('a');
    const overwritten = outcomeOf(session.apply({ n: 100 }, { timeoutMs: 60_000 }));
    await cluster.after(2_500);
    for (const n of range(5, 2)) await b.apply({ n });
    cluster.isCut = () => false;
    await cluster.after(500);
    const later = outcomeOf(session.apply({ n: 101 }, { timeoutMs: 60_000 }));
    expect([await overwritten, await later]).toEqual(['ok', 'ok']);
    expect(cluster.applied.a.slice(-2)).toEqual([100, 101]);
  }));

it.each([{}, { limitApplyBacklog: false }])(
  'a queued command whose first attempt may have been applied is never rejected as overloaded, with %j',
  (limit) =>
    withCluster({ ...limit, maxInflightBytes: 80_000, maxMemoryBytes: 2 ** 24 }, async (cluster, { a, b }) => {
      const session = b.session();
      const calls = [];
      for (const n of range(200)) {
        calls.push(outcomeOf(session.apply({ n, ms: 50, pad: 'x'.repeat(5_000) }, { timeoutMs: 3_000 })));
        // A cluster that applies nothing counts as stalled, and not as overloaded.
        if (n % 5 === 0) void outcomeOf(a.apply({}, { urgent: true }));
        // The leader appends a batch, but `b` does not learn of that, and queues the batch again.
        cluster.isDropped = ({ type }) => n >= 100 && n < 115 && type === 'proposeResponse';
        // The leader is then short of memory, so the batch stays in the queue until it is late.
        cluster.member('a').queuedBytes = n >= 110 && n < 160 ? 0.92 * 2 ** 24 : 0;
        await cluster.after(20);
      }
      const outcomes = await Promise.all(calls);
      await b.barrier({ timeoutMs: 60_000 });
      expect(outcomes).toContain('RAFT_OVERLOADED');
      expect(cluster.applied.b.filter((n) => outcomes[n] === 'RAFT_OVERLOADED')).toEqual([]);
    }),
);
