import type { ServedNode } from '@raft/base';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ReadCheck } from '../src/routes/read-check.js';

/** A node that applies what a read needs after `lagMs`. */
function setUp() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const node = {
    lagMs: 0,
    readIndex: vi.fn(async () => 1),
    waitFor: (_: number, { timeoutMs }: { timeoutMs: number }) =>
      new Promise((resolve, reject) => {
        setTimeout(resolve, node.lagMs);
        setTimeout(reject, timeoutMs, new Error('behind'));
      }),
  };
  const check = new ReadCheck(node as unknown as ServedNode);
  /** Probes once a second. */
  async function probe(lagMs: number, times: number): Promise<string> {
    node.lagMs = lagMs;
    let answers = '';
    for (let i = 0; i < times; i++) {
      void check.failure().then((failure) => {
        answers += failure === null ? '+' : '-';
      });
      await vi.advanceTimersByTimeAsync(1_000);
    }
    return answers;
  }
  return { node, check, probe };
}

it('passes in a burst, fails while the node lags, and passes again when it has caught up', async () => {
  const { probe } = setUp();
  expect(await probe(0, 1)).toBe('+');
  expect(await probe(2_500, 6)).toBe('++++++');
  expect(await probe(10_000, 9)).toBe('+++------');
  expect(await probe(0, 1)).toBe('+');
});

it('needs a successful read at first, and after a time without a leader', async () => {
  const { check, probe } = setUp();
  expect(await probe(1_500, 4)).toBe('--++');
  check.reset();
  expect(await probe(1_500, 4)).toBe('--++');
});

it('shares one read among all probes', async () => {
  const { node, check, probe } = setUp();
  await Promise.all([probe(10_000, 2), ...Array.from({ length: 100 }, () => check.failure())]);
  expect(node.readIndex).toHaveBeenCalledOnce();
});
