import { expect, it, vi } from 'vitest';
import { catchUpWith, sharedNow } from '../../src/thread/protocol.ts';

const thread = vi.hoisted(() => ({ now: 0 }));
vi.mock('@raft/base/internal', async (original) => ({ ...(await original()), realNow: () => thread.now }));

it("a thread with a clock of its own lags the host by its quickest message's delay, and is never ahead", () => {
  const hostNow = () => thread.now + 8_000;
  const lags = [300, 2, 50].map((delayMs) => {
    const sentAt = hostNow();
    thread.now += delayMs;
    catchUpWith(sentAt);
    thread.now += 1_000;
    return hostNow() - sharedNow();
  });
  expect(lags).toEqual([300, 2, 2]);
});
