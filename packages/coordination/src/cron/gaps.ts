/**
 * How a schedule continues after a clock that was ahead has claimed a tick in the future. `tick` cannot be lowered, because the ticks
 * up to it would run again. But the claim has jumped over a gap in which nothing ran, and that is recorded. An instance that finds
 * its own time in a gap opens it, and the ticks in it are then claimed by raising its start. So each tick still runs at most once,
 * whichever clock is wrong.
 */

/** A span in which no tick was claimed. Its ends are not part of it. */
export interface Gap {
  /** Null for the time before the schedule began. */
  readonly after: number | null;
  readonly before: number;
  /** Ticks are claimed here now. The next claim that raises `tick` ends that. */
  readonly isOpen?: true;
}

/** Clocks that differ by less are taken to agree. */
export const toleranceMs = 60_000;

export const maxGaps = 8;

/** The gaps after a claim that raises `tick`, and may have left one. */
export function closed(gaps: readonly Gap[], added?: Gap): Gap[] {
  const all = [...gaps.map(({ after, before }) => ({ after, before })), ...(added ? [added] : [])];
  if (all.length <= maxGaps) return all;
  // A clock that was wrong has left a recent gap or a long one.
  const lengthOf = ({ after, before }: Gap): number => before - (after ?? 0);
  const shortest = all.slice(0, maxGaps / 2).sort((a, b) => lengthOf(a) - lengthOf(b))[0];
  return all.filter((gap) => gap !== shortest);
}

export function gapAt(gaps: readonly Gap[], now: number): Gap | undefined {
  return gaps.find(({ after, before }) => now < before && (after ?? now) <= now + toleranceMs);
}

/** The gaps with one of them open from `after` on. */
export function opened(gaps: readonly Gap[], { before }: Gap, after: number): Gap[] {
  const others = closed(gaps.filter((gap) => gap.before !== before));
  return [...others, { after, before, isOpen: true } as const].sort((a, b) => a.before - b.before);
}

/** The gaps without the time up to `now`. */
export function clipped(gaps: readonly Gap[], now: number): Gap[] {
  return gaps.filter(({ before }) => before > now).map((gap) => ({ ...gap, after: Math.max(gap.after ?? now, now) }));
}
