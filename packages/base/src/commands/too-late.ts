/** How often a whole queue is checked for calls that are too late. */
export const lateCheckMs = 100;
const maxMarginMs = 1_000;

/** The time that a queued call must have left, if calls take `tripMs` from the queue to their results. */
export function neededMs(tripMs: number): number {
  return tripMs + Math.min(tripMs, maxMarginMs) + lateCheckMs;
}

/**
 * Whether a queued call has used half of its timeout, and has less than `needsMs` left. The first condition keeps a wrong
 * estimate from rejecting calls that hardly wait. `@raft/client` has the same rule for its own queues.
 */
export function isTooLate(
  call: { readonly deadline: number; readonly timeoutMs: number },
  now: number,
  needsMs: number,
): boolean {
  const leftMs = call.deadline - now;
  return leftMs < needsMs && leftMs < call.timeoutMs / 2;
}
