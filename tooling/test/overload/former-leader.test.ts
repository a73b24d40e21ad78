import { expect, it, vi } from 'vitest';
import { range } from '../../vitest/lists.ts';
import { after as elapse } from '../../vitest/virtual-clock.ts';
import { atOnce, counted, startWorld } from './world.ts';

vi.mock('../../../packages/base/src/time/system-clock.ts', async (original) => ({
  ...(await original()),
  systemClock: (await import('./time.ts')).clock,
}));

/** `a` needs 8 s for the first command of a burst, while the others apply it at once. The whole burst is in the log. */
async function slowMember(tuning, padding = '') {
  const world = await startWorld({ ...tuning, limitApplyBacklog: false });
  world.slowness.a = 8_000;
  let next = 0;
  const burst = (count: number) =>
    atOnce(count, (i) => world.nodes.a.apply({ ms: i === 0 ? 1 : 0, n: next++, padding }, { timeoutMs: 60_000 }));
  async function moveLeadership(from: string, to: string) {
    await elapse(100);
    await world.nodes[from].transferLeadership(to);
    await elapse(4_200);
  }
  return { ...world, burst, moveLeadership };
}

it.each([
  ['pending calls', { maxPendingProposals: 50 }, ''],
  ['memory', { maxMemoryBytes: 8 * 2 ** 20 }, 'x'.repeat(72_000)],
])(
  "a slow former leader's committed commands take no room of later ones under the limit of %s",
  async (_, tuning, padding) => {
    const { burst, moveLeadership, applied } = await slowMember(tuning, padding);
    const first = burst(50);
    await moveLeadership('a', 'b');
    const second = burst(50);
    expect([counted(await first), counted(await second)]).toEqual([{ ok: 50 }, { ok: 50 }]);
    expect(applied.a).toEqual(range(100));
  },
);

it('changes of leader cannot pile up calls on a member whose state machine hangs', async () => {
  const { burst, moveLeadership, slowness, applied } = await slowMember({ maxPendingProposals: 50 });
  slowness.a = 30_000;
  const bursts = [];
  for (const [from, to] of ['ab', 'bc', 'cb', 'bc']) {
    bursts.push(burst(50));
    await moveLeadership(from, to);
  }
  slowness.a = 1;
  expect(applied.b).toEqual(range(200));
  const outcomes = (await Promise.all(bursts)).map(counted);
  // The second burst begins within the reserve for urgent calls, and a batch stays whole.
  expect(outcomes).toEqual([{ ok: 50 }, { ok: 50 }, { unknown: 50 }, { unknown: 50 }]);
});
