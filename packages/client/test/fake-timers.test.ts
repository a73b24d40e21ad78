import { clientClock } from '@raft/base/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { localClient } from '../src/carrier.ts';

/** Starts reads on a client whose member never responds. */
function unanswered() {
  const { client } = localClient('the member', () => ({ bytesRead: 0, send() {}, terminate() {} }));
  onTestFinished(async () => {
    vi.useRealTimers();
    await client.close({ timeoutMs: 0 });
  });
  const failed = [];
  const read = (timeoutMs) => client.read(0, { timeoutMs }).catch(() => failed.push(timeoutMs));
  return { read, failed };
}

it('a call times out exactly when the fake timers reach its deadline', async () => {
  vi.useFakeTimers();
  const { read, failed } = unanswered();
  void read(100_000);
  for (const timeoutMs of [200_000, 200_003]) void read(timeoutMs);
  await vi.advanceTimersByTimeAsync(199_999);
  expect(failed).toEqual([100_000]);
  await vi.advanceTimersByTimeAsync(1);
  await expect.poll(() => failed, { interval: 0 }).toEqual([100_000, 200_000]);
  await vi.advanceTimersByTimeAsync(3);
  await expect.poll(() => failed, { interval: 0 }).toEqual([100_000, 200_000, 200_003]);
});

it('fake timers that a test turns on later get no timer for a call whose deadline is not the next', () => {
  const { read } = unanswered();
  void read(10_000);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] });
  void read(30_000);
  expect(vi.getTimerCount()).toBe(0);
});

it("the client's clock stands still for a test that fakes setTimeout but not setImmediate", async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] });
  const { read } = unanswered();
  const fired = vi.fn();
  clientClock.setTimer(fired, 1);
  await read(20);
  expect(fired).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(fired).toHaveBeenCalledOnce();
});

it('a call times out in real time while the fake timers stand still, and after they were discarded', async () => {
  vi.useFakeTimers();
  const { read, failed } = unanswered();
  await read(5);
  const pending = read(6);
  vi.useRealTimers();
  await pending;
  await read(7);
  expect(failed).toEqual([5, 6, 7]);
});
