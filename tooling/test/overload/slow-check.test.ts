import { describe, expect, it, vi } from 'vitest';
import { block, after as elapse } from '../../vitest/virtual-clock.ts';
import { outcomeOf, startWorld } from './world.ts';

vi.mock('../../../packages/base/src/time/client-timers.ts', async () => (await import('./time.ts')).clientTimers);
vi.mock('../../../packages/base/src/time/system-clock.ts', async (original) => ({
  ...(await original()),
  systemClock: (await import('./time.ts')).clock,
}));

describe.each(['node', 'session', 'client'])('through a %s, a command', (form) => {
  /** The checks of a command with `isLarge` take these times. */
  async function startWith(checksMs: number[], isInvalid = () => false) {
    function validate({ isLarge }) {
      if (!isLarge) return true;
      block(checksMs.shift() ?? 0);
      return !isInvalid();
    }
    const world = await startWorld({ machine: { validate } });
    const { a } = world.nodes;
    const target = form === 'client' ? await world.connect('a') : form === 'session' ? a.session() : a;
    await target.apply({ n: 0 });
    return { target, applied: world.applied };
  }

  it('whose check blocks for an election timeout is rejected definitely, and the next one is applied', async () => {
    const { target, applied } = await startWith([2_500, 2_500, 2_500, 2_500]);
    const rejection = { code: 'RAFT_LIMIT_EXCEEDED', retryable: false, indeterminate: false };
    await expect(target.apply({ n: 1, isLarge: true })).rejects.toMatchObject(rejection);
    await elapse(5_000);
    await target.apply({ n: 2 });
    expect(applied.a).toEqual([0, 2]);
  });

  it.each([
    ['passes', [2_500, 2_500, 0], 'RAFT_LIMIT_EXCEEDED'],
    ['fails', [2_500, 0], 'RAFT_INVALID_COMMAND'],
  ])('whose slow check %s blocks the member no more when it is repeated, for a minute', async (what, times, code) => {
    const checksMs = [...times];
    const { target, applied } = await startWith(checksMs, () => what === 'fails' && checksMs.length > 0);
    const outcome = () => outcomeOf(target.apply({ n: 1, isLarge: true })).then((ended) => ended.code);
    expect(await outcome()).toBe(code);
    await elapse(5_000);
    expect(await outcome()).toBe(code);
    expect(checksMs).toHaveLength(1);
    await elapse(60_000);
    expect(await outcome()).toBe('ok');
    expect(applied.a).toEqual([0, 1]);
  });

  it.each([
    ['during whose check the process is paused', [2_500]],
    ['whose check is slow, but shorter than an election timeout', [500, 500]],
  ])('%s is applied', async (_, checksMs) => {
    const { target, applied } = await startWith(checksMs);
    await target.apply({ n: 1, isLarge: true });
    expect(applied.a).toEqual([0, 1]);
  });
});
