/** How often a whole queue is checked for calls that are too late. */
export const lateCheckMs = 100;
const maxMarginMs = 1_000;

/** The time that a queued call must have left, if calls take `tripMs` from the queue to their results. */
export function neededMs(tripMs: number): number {
  return tripMs + Math.min(tripMs, maxMarginMs) + lateCheckMs;
}

/**
 * Whether a queued call has used half of its timeout, and has less than `needsMs` left. The first condition keeps a wrong
 * estimate from rejecting calls that hardly wait.
 */
export function isTooLate(leftMs: number, timeoutMs: number, needsMs: number): boolean {
  return leftMs < needsMs && leftMs < timeoutMs / 2;
}
