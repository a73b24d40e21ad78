import { describe, expect, it, vi } from 'vitest';
import { range } from '../../vitest/lists.ts';
import { block, after as elapse } from '../../vitest/virtual-clock.ts';
import { clock } from './time.ts';
import { atOnce, counted, outcomeOf, startWorld, steady } from './world.ts';

vi.mock('../../../packages/base/src/time/client-timers.ts', async () => (await import('./time.ts')).clientTimers);
vi.mock('../../../packages/base/src/time/system-clock.ts', async (original) => ({
  ...(await original()),
  systemClock: (await import('./time.ts')).clock,
}));
// The server's time slices.
vi.stubGlobal('performance', { now: clock.now });

const variant = { tags: ['variant'] };
/** The process is blocked while it handles the result of a call, so that no timer fires before the next send. */
const blockAfter = (call, ms) => call.then(() => block(ms));

describe.each(['read', 'apply'])("a client's burst of calls of %s is served", (method) => {
  async function start() {
    // The member shares the client's event loop here, and must stay the leader through its blocks.
    const world = await startWorld({ ids: 'a', isSynchronous: true, loopStallTimeoutMs: 10_000 });
    const client = await world.connect('a');
    await client.apply({});
    return (ms, timeoutMs) => outcomeOf(client[method]({ ms }, { timeoutMs }));
  }
  async function expectServed(calls) {
    const outcomes = (await Promise.all(calls)).flat();
    expect(counted(outcomes)).toEqual({ ok: outcomes.length });
  }

  it('within a short timeout, also if making the calls takes time', async () => {
    const call = await start();
    await expectServed(
      range(7_500).map(() => {
        block(0.004);
        return call(0.02, 250);
      }),
    );
  });

  it('if costly calls precede cheap ones, beside a few new calls', variant, async () => {
    const call = await start();
    const burst = range(8_000).map((i) => call(i < 3_000 ? 0.5 : 0.01, 2_000));
    await expectServed([...burst, steady(2, 50, () => call(0, 2_000).then(({ code }) => expect(code).toBe('ok')))]);
  });

  it('if it is made in chunks, beside a few new calls', variant, async () => {
    const call = await start();
    const burst = [steady(0.25, 50, () => call(0, 250).then(({ code }) => expect(code).toBe('ok')))];
    for (const ms of [0.05, 0.001, 0.001]) {
      burst.push(...range(3_000).map(() => call(ms, 250)));
      await elapse(0);
    }
    await expectServed(burst);
  });

  it.for([5, 400])('if a larger burst with a long timeout follows after %i ms', variant, async (delayMs) => {
    const call = await start();
    const burst = range(4_000).map(() => call(0.22, 1_000));
    await elapse(delayMs);
    await expectServed([...burst, ...range(5_000).map(() => call(0.22, 60_000))]);
  });

  it('if its own event loop is blocked in two round trips, and a larger burst follows', async () => {
    const call = await start();
    const burst = range(4_000).map(() => call(0.01, 10_000));
    await blockAfter(burst[0], 3_200);
    await blockAfter(burst[1_024], 3_200);
    await expectServed([...burst, ...range(5_000).map(() => call(0.01, 10_000))]);
  });

  it.for([2_900, 3_300])('if a block takes %i of its 3,000 ms, and a larger burst follows', variant, async (ms) => {
    const call = await start();
    const burst = range(3_000).map(() => call(0.01, 3_000));
    await blockAfter(burst[0], ms);
    await expectServed([...burst, ...range(4_000).map(() => call(0.01, 3_000))]);
  });
});

describe("a node's burst of large commands is served", () => {
  const padding = 'x'.repeat(4_000);
  const how = { isSynchronous: true, maxInflightBytes: 200_000 };

  it('within a short timeout', async () => {
    const { nodes } = await startWorld(how);
    const outcomes = await atOnce(200, () => nodes.a.apply({ ms: 1, padding }, { timeoutMs: 250 }));
    expect(counted(outcomes)).toEqual({ ok: 200 });
  });

  it.for([
    ['as a flood', 1_000, 850, 100],
    ['in the rate of the log', 4_000, 1_800, 1_000],
  ])('because a block does not count %s', async ([, timeoutMs, blockMs, count]) => {
    const { nodes } = await startWorld({ ...how, ids: 'a', loopStallTimeoutMs: 10_000 });
    const call = () => outcomeOf(nodes.a.apply({ ms: 1, padding }, { timeoutMs }));
    const burst = range(count).map(call);
    await blockAfter(burst[30], blockMs);
    const outcomes = await Promise.all([...burst, ...range(200).map(call)]);
    expect(counted(outcomes)).toEqual({ ok: count + 200 });
  });
});

it.for(['client', 'node'])(
  'a flood of a %s is served if the event loop is blocked half of the time',
  variant,
  async (form) => {
    const world = await startWorld({ ids: 'a', syncMs: 100, loopStallTimeoutMs: 10_000, maxInflightBytes: 400_000 });
    const target = form === 'node' ? world.nodes.a : await world.connect('a');
    const padding = form === 'node' ? 'x'.repeat(1_000) : '';
    const blocking = async () => {
      for (const _ of range(8)) await blockAfter(elapse(500), 500);
    };
    const rate = form === 'node' ? 1_000 : 8_000;
    const [outcomes] = await Promise.all([
      steady(8, rate, () => target.apply({ padding }, { timeoutMs: 2_000 })),
      blocking(),
    ]);
    const { ok, RAFT_OVERLOADED } = counted(outcomes);
    expect(ok).toBeGreaterThan(0.3 * outcomes.length);
    expect(ok + RAFT_OVERLOADED, JSON.stringify(counted(outcomes))).toBeGreaterThan(0.8 * outcomes.length);
  },
);

it('a flood is shed although every fifth call, and the newest, has a long timeout', variant, async () => {
  const client = await (await startWorld({ syncMs: 200 })).connect('a');
  await client.apply({});
  const outcomes = await steady(5, 7_500, (i) => client.apply({}, { timeoutMs: i % 5 === 4 ? 30_000 : 2_000 }));
  const { ok, RAFT_OVERLOADED } = counted(outcomes);
  expect(ok + RAFT_OVERLOADED).toBeGreaterThan(0.95 * outcomes.length);
});

describe('with limitApplyBacklog', () => {
  it('a burst that needs 97 % of its timeout is served', async () => {
    const { nodes } = await startWorld({ limitApplyBacklog: true });
    expect(counted(await atOnce(485, () => nodes.a.apply({ ms: 20 }, { timeoutMs: 10_000 })))).toEqual({ ok: 485 });
  });

  it('so is a burst of reads', async () => {
    const { nodes } = await startWorld({ limitApplyBacklog: true });
    expect(counted(await atOnce(480, () => nodes.a.read({ ms: 1 }, { timeoutMs: 500 })))).toEqual({ ok: 480 });
  });

  it("the excess of a client's burst is rejected before its outcome becomes unknown", async () => {
    const client = await (await startWorld({ limitApplyBacklog: true })).connect('a');
    const { ok, RAFT_OVERLOADED } = counted(await atOnce(500, () => client.apply({ ms: 20 }, { timeoutMs: 3_000 })));
    expect(ok).toBeGreaterThan(140);
    expect(ok + RAFT_OVERLOADED).toBeGreaterThan(480);
  });

  it('the time of slow synchronous commands is no block, so their flood is still served', variant, async () => {
    const { nodes } = await startWorld({ ids: 'a', isSynchronous: true, limitApplyBacklog: true });
    const { ok } = counted(await steady(20, 10, () => nodes.a.apply({ ms: 400 }, { timeoutMs: 5_000 })));
    expect(ok).toBeGreaterThan(0.9 * 20 * 2.5);
  });
});

it("a client's import outlasts eight changes of leader", variant, async () => {
  const world = await startWorld();
  const client = await world.connect('b');
  const importing = atOnce(2_000, (n) => client.apply({ ms: 10, n }, { timeoutMs: 60_000 }));
  for (const i of range(8)) {
    await elapse(1_100);
    await world.nodes.b.transferLeadership('cab'[i % 3]);
  }
  expect(counted(await importing)).toEqual({ ok: 2_000 });
  expect(world.applied.b).toEqual(range(2_000));
});

describe('calls that fail together share one error, and a later call gets a new one', () => {
  const few = { maxPendingProposals: 10 };
  const slow = { ms: 1_000 };
  const cutOff = async (world) => {
    await Promise.all([world.nodes.b, world.nodes.c].map((node) => node.stop({ graceful: false })));
    await elapse(5_000);
  };
  /** Each has the cluster, and makes the function for a call that fails. */
  const floods = {
    "a client's maxPendingCalls": [
      {},
      async (world) => {
        const client = await world.connect('a', { maxPendingCalls: 1 });
        void outcomeOf(client.apply(slow));
        return () => client.read(null);
      },
    ],
    "a node's maxPendingProposals": [
      few,
      async ({ nodes }) => {
        void atOnce(10, () => nodes.a.apply(slow));
        return () => nodes.a.apply({});
      },
    ],
    "a node's maxPendingProposals, through a client": [
      few,
      async (world) => {
        const client = await world.connect('a');
        void atOnce(10, () => world.nodes.a.apply(slow));
        return () => client.apply({});
      },
    ],
    'a session that is not open yet': [
      few,
      async (world) => {
        await cutOff(world);
        const session = world.nodes.a.session();
        void atOnce(10, () => session.apply({}));
        return () => session.apply({});
      },
    ],
    'a follower that may not forward': [{}, async (world) => () => world.nodes.b.apply({}, { forward: false })],
    "a node's timeouts of different lengths": [
      {},
      async (world) => {
        await cutOff(world);
        return (i) => world.nodes.a.apply({}, { timeoutMs: 100 + i / 100 });
      },
    ],
    "a client's timeouts": [
      {},
      async (world) => {
        const client = await world.connect('a');
        await cutOff(world);
        return () => client.apply({}, { timeoutMs: 100 });
      },
    ],
  };

  it.for(Object.keys(floods))('at %s', async (name) => {
    const [how, prepare] = floods[name];
    const call = await prepare(await startWorld(how));
    const errors = new Set((await atOnce(200, call)).map(({ error }) => error));
    expect([...errors]).toEqual([expect.objectContaining({ retryable: true })]);
    await elapse(20);
    const { error } = await outcomeOf(call(0));
    expect(error.code).toBe([...errors][0].code);
    expect(errors.has(error)).toBe(false);
  });
});
