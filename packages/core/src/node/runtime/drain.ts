import type { Clock } from '@raft/base';
import type { ContextWith } from '../shared/shared-parts.js';

const pollMs = 10;

export interface DrainTimes {
  readonly timeoutMs: number;
  /** The time after that, which is kept for the last snapshot. */
  readonly reservedMs: number;
}

/**
 * Waits for the pending requests of a node that stops, and returns the time that is left for the snapshot. Queued commands end
 * with their node, so the requests also get the reserved time if, at their present rate, all of them finish within it.
 */
export async function drain(
  { calls, applied }: Pick<ContextWith<'calls' | 'applied'>, 'calls' | 'applied'>,
  clock: Clock,
  { timeoutMs, reservedMs }: DrainTimes,
  isRunning: () => boolean,
): Promise<number> {
  /** Returns how long the remaining requests would take at the rate of this wait. */
  const waitUntil = async (time: number): Promise<number> => {
    const startedAt = clock.now();
    const before = { awaited: calls.awaited, index: applied.current };
    while (isRunning() && calls.awaited > 0 && clock.now() < time) {
      await new Promise<void>((resolve) => clock.setTimer(resolve, pollMs));
    }
    // Requests that time out in an outage are no progress.
    const finished = Math.min(before.awaited - calls.awaited, applied.current - before.index);
    return finished <= 0 ? Number.POSITIVE_INFINITY : (calls.awaited * (clock.now() - startedAt)) / finished;
  };
  const until = clock.now() + timeoutMs;
  const limit = until + reservedMs;
  const sampleMs = reservedMs / 2;
  calls.awaitNoMore();
  await waitUntil(until - sampleMs);
  let neededMs = await waitUntil(until);
  let leftMs = reservedMs + Math.max(0, until - clock.now());
  while (calls.awaited > 0 && clock.now() + neededMs <= limit) {
    neededMs = await waitUntil(Math.min(limit, clock.now() + sampleMs));
    // With 0, the stop would skip the snapshot without a warning.
    leftMs = Math.max(1, limit - clock.now());
  }
  return leftMs;
}
