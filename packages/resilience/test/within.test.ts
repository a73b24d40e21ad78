import { beforeEach, describe, expect, it, vi } from 'vitest';
import { Backoff, within } from '../src/index.js';

beforeEach(() => {
  vi.useFakeTimers();
  return () => vi.useRealTimers();
});

const forever = () => new Promise<never>(() => {});

describe('work with a deadline', () => {
  it('gives its result, and leaves no timer', async () => {
    expect(await within(() => 7, { timeoutMs: 100 })).toBe(7);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('times out with the requested error code', async () => {
    const ended = expect(
      within(forever, { timeoutMs: 100, timeoutCode: 'RAFT_DISCOVERY_UNAVAILABLE', target: 'consul' }),
    ).rejects.toMatchObject({ code: 'RAFT_DISCOVERY_UNAVAILABLE', retryable: true });
    await vi.advanceTimersByTimeAsync(100);
    await ended;
  });

  it('does not time out when the timeout exceeds the timer limit', async () => {
    const answer = within(
      async () => {
        await new Promise((resolve) => setTimeout(resolve, 10));
        return 'late';
      },
      { timeoutMs: 1e12 },
    );
    await vi.advanceTimersByTimeAsync(10);
    expect(await answer).toBe('late');
  });

  it('sets no timer for a timeout above that limit, which would fire too early', () => {
    void within(forever, { timeoutMs: 30 * 86_400_000 });
    expect(vi.getTimerCount()).toBe(0);
  });

  it('keeps a result that came before the abort, in the same tick', async () => {
    const controller = new AbortController();
    const work = Promise.withResolvers<number>();
    const answer = within(() => work.promise, { signal: controller.signal });
    work.resolve(7);
    controller.abort();
    expect(await answer).toBe(7);
  });

  it('keeps a result that came before the timeout, if fake time passes both at once', async () => {
    const answer = within(() => new Promise((resolve) => setTimeout(resolve, 50, 7)), { timeoutMs: 100 });
    vi.advanceTimersByTime(1_000);
    expect(await answer).toBe(7);
  });

  it('rejects when the work throws synchronously', async () => {
    await expect(
      within(() => {
        throw new Error('no');
      }),
    ).rejects.toThrow('no');
  });
});

describe('a backoff', () => {
  it('begins again after a success', () => {
    const backoff = new Backoff({ random: () => 1, retryDelayMs: 10, retryBackoffFactor: 3, maxRetryDelayMs: 50 });
    expect([backoff.next(), backoff.next(), backoff.next()]).toStrictEqual([10, 30, 50]);
    backoff.reset();
    expect(backoff.next()).toBe(10);
  });

  it('pauses until the delay is over or the signal aborts', async () => {
    const backoff = new Backoff({ random: () => 1, retryDelayMs: 10 });
    const first = backoff.pause();
    await vi.advanceTimersByTimeAsync(10);
    await first;
    const controller = new AbortController();
    const ended = expect(backoff.pause(controller.signal)).rejects.toBe('enough');
    controller.abort('enough');
    await ended;
    await expect(backoff.pause(controller.signal)).rejects.toBe('enough');
    expect(vi.getTimerCount()).toBe(0);
  });
});
