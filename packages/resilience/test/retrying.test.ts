import { RaftError } from '@raft/core';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { type RetryOptions, retrying } from '../src/index.js';

const away = new RaftError('RAFT_CONNECTION_FAILED', 'nobody is there');

/** Fails `failures` times with `error`, then succeeds. */
function flaky(failures: number, error: unknown = away) {
  let left = failures;
  return vi.fn(async () => {
    if (left-- > 0) throw error;
    return 'answer';
  });
}

/** How a call ends, and how many milliseconds that takes. */
async function outcome(work: () => Promise<string>, options: RetryOptions = {}) {
  const start = performance.now();
  const settled = retrying(work, { random: () => 0.5, ...options }).then(
    (value) => ({ value, ms: performance.now() - start }),
    (error) => ({ error, ms: performance.now() - start }),
  );
  await vi.runAllTimersAsync();
  return settled;
}

beforeEach(() => {
  vi.useFakeTimers();
  return () => vi.useRealTimers();
});

describe('a call that is retried', () => {
  it('returns the result of the first successful attempt', async () => {
    const work = flaky(2);
    expect(await outcome(work)).toMatchObject({ value: 'answer' });
    expect(work).toHaveBeenCalledTimes(3);
  });

  it('waits for half of a doubling bound on average', async () => {
    const delays: number[] = [];
    await outcome(flaky(4), { maxRetries: 4, maxRetryDelayMs: 300, onRetry: (_, delayMs) => delays.push(delayMs) });
    expect(delays).toStrictEqual([50, 100, 150, 150]);
  });

  it('rejects with the last error after maxRetries', async () => {
    const work = flaky(9);
    expect(await outcome(work, { maxRetries: 2 })).toMatchObject({ error: away });
    expect(work).toHaveBeenCalledTimes(3);
  });

  it('is made once with maxRetries 0', async () => {
    const work = flaky(1);
    expect(await outcome(work, { maxRetries: 0 })).toMatchObject({ error: away });
    expect(work).toHaveBeenCalledTimes(1);
  });

  it.each([
    ['may have done its work', new RaftError('RAFT_LEADERSHIP_LOST', 'unknown')],
    ['was rejected permanently', new RaftError('RAFT_COMMAND_REJECTED', 'no')],
    ['failed with an unclassified error', new Error('ECONNREFUSED')],
  ])('is not repeated when it %s', async (_what, error) => {
    const work = flaky(1, error);
    expect(await outcome(work)).toMatchObject({ error });
    expect(work).toHaveBeenCalledTimes(1);
  });

  it('waits for as long as the error asks', async () => {
    const busy = new RaftError('RAFT_OVERLOADED', 'later', { details: { retryAfterMs: 700 } });
    const { ms } = await outcome(flaky(1, busy));
    expect(ms).toBeGreaterThanOrEqual(700);
  });

  it('gives up at once when the error asks for more than maxRetryDelayMs', async () => {
    const busy = new RaftError('RAFT_OVERLOADED', 'later', { details: { retryAfterMs: 7_000 } });
    expect(await outcome(flaky(1, busy))).toMatchObject({ error: busy, ms: 0 });
  });
});

describe('the deadline', () => {
  it('is not waited for when no further attempt fits before it', async () => {
    const { error, ms } = (await outcome(flaky(9), { maxRetries: 9, timeoutMs: 120 })) as { error: Error; ms: number };
    expect(error).toBe(away);
    expect(ms).toBeLessThan(120);
  });

  it('ends an attempt that hangs, and aborts its signal', async () => {
    let told: unknown;
    const work = ({ signal }: { signal: AbortSignal }) =>
      new Promise<string>(() => signal.addEventListener('abort', () => (told = signal.reason)));
    const ended = expect(retrying(work, { timeoutMs: 500, target: 'node-2' })).rejects.toMatchObject({
      code: 'RAFT_TIMEOUT',
      indeterminate: true,
      message: expect.stringMatching(/no answer from node-2 within 500 ms/),
    });
    await vi.advanceTimersByTimeAsync(500);
    await ended;
    expect(told).toMatchObject({ code: 'RAFT_TIMEOUT' });
  });
});

describe('an aborted call', () => {
  it('rejects at once, also between two attempts, and leaves no timer', async () => {
    const controller = new AbortController();
    const work = flaky(9);
    const ended = expect(
      retrying(work, { signal: controller.signal, random: () => 1, retryDelayMs: 1_000 }),
    ).rejects.toBe('enough');
    await vi.advanceTimersByTimeAsync(100);
    controller.abort('enough');
    await ended;
    await vi.runAllTimersAsync();
    expect(vi.getTimerCount()).toBe(0);
    expect(work).toHaveBeenCalledTimes(1);
  });

  it('makes no attempt if it was aborted before it began', async () => {
    const work = flaky(0);
    await expect(retrying(work, { signal: AbortSignal.abort('early') })).rejects.toBe('early');
    expect(work).not.toHaveBeenCalled();
  });
});

it('an option out of range is rejected', async () => {
  await expect(retrying(flaky(0), { maxRetries: -1 })).rejects.toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
  await expect(retrying(flaky(0), { retryBackoffFactor: 0.5 })).rejects.toThrow(/retryBackoffFactor: .*, not 0.5/);
});

it('the rejection of an async onRetry is a warning', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const { value } = await outcome(flaky(1), { onRetry: () => Promise.reject(new Error('down')) });
  expect([value, warn.mock.calls]).toEqual(['answer', [['onRetry has failed: down', 'RaftListenerWarning']]]);
});

it('takes false for no onRetry', async () => {
  vi.useRealTimers();
  expect(await retrying(flaky(1), { onRetry: false, retryDelayMs: 1 })).toBe('answer');
});

it.each([
  ['at once', (callback) => callback()],
  ['in a microtask', (callback) => queueMicrotask(callback)],
])('skips its delays if a test has stubbed setTimeout to call back %s', async (_, stub) => {
  vi.useRealTimers();
  const timers = vi.spyOn(globalThis, 'setTimeout');
  // A pause that sets its timer again must fail the test, and not spin.
  timers.mockImplementation((callback) => void (timers.mock.calls.length < 100 && stub(callback)));
  try {
    expect(await retrying(flaky(2), { retryDelayMs: 4_000, random: () => 0.9 })).toBe('answer');
  } finally {
    timers.mockRestore();
  }
});
