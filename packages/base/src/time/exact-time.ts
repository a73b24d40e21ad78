import { isDate } from 'node:util/types';

/**
 * A `Date`, a `Temporal.Instant` or a `Temporal.ZonedDateTime`. The last two are described by their shape, so that the
 * declarations compile without the types of `Temporal`.
 */
export type ExactTime = Date | { readonly epochMilliseconds: number; readonly epochNanoseconds: bigint };

/** Milliseconds since 1970, rounded up so that nothing happens early. NaN for anything but a valid `ExactTime`. */
export function epochMsOf(time: unknown): number {
  if (isDate(time)) return time.getTime();
  const { epochMilliseconds: ms, epochNanoseconds: ns } = Object(time);
  if (!Number.isSafeInteger(ms) || typeof ns !== 'bigint') return Number.NaN;
  return ns > BigInt(ms) * 1_000_000n ? ms + 1 : ms;
}
