/**
 * Recovery after an instance with a fast clock has claimed a tick in the future.
 *
 * Invariant: each tick runs at most once, whichever clock is wrong. So the stored `tick` is never lowered. Instead, a
 * claim that jumps ahead records the *gap* in which nothing ran. An instance whose own time lies in a gap opens that
 * gap, and claims its ticks by raising the gap's start.
 *
 * Example: an hourly job last ran at 09:00. An instance with a wrong clock claims 15:00, which records the gap (09:00,
 * 15:00), and then stops. At 09:30 a correct instance writes the key `doubt`. No instance confirms 15:00, so it opens
 * the gap. Running 10:00 shrinks the gap to (10:00, 15:00), and so on up to 14:00. The tick of 15:00 is not repeated,
 * and 16:00 is claimed as usual.
 */

/** A span in which no tick was claimed. Its ends are not part of it. */
export interface Gap {
  /** Null for the time before the schedule began. */
  readonly after: number | null;
  readonly before: number;
  /** Set while ticks are claimed in this gap. The next claim that raises `tick` closes it. */
  readonly isOpen?: true;
}

/** Two clocks count as agreeing if they differ by less than this. */
export const toleranceMs = 60_000;

export const maxGaps = 8;

/** Closes all gaps after a claim that raises `tick`. `added` is the gap that this claim has skipped, if any. */
export function closed(gaps: readonly Gap[], added?: Gap): Gap[] {
  const all = [...gaps.map(({ after, before }) => ({ after, before })), ...(added ? [added] : [])];
  if (all.length <= maxGaps) return all;
  // Drop the shortest of the older gaps. A gap caused by a wrong clock is likely to be recent or long.
  const lengthOf = ({ after, before }: Gap): number => before - (after ?? 0);
  const shortest = all.slice(0, maxGaps / 2).sort((a, b) => lengthOf(a) - lengthOf(b))[0];
  return all.filter((gap) => gap !== shortest);
}

export function gapAt(gaps: readonly Gap[], now: number): Gap | undefined {
  return gaps.find(({ after, before }) => now < before && (after ?? now) <= now + toleranceMs);
}

/** Opens one gap with `after` as its new start, and closes the others. */
export function opened(gaps: readonly Gap[], { before }: Gap, after: number): Gap[] {
  const others = closed(gaps.filter((gap) => gap.before !== before));
  return [...others, { after, before, isOpen: true } as const].sort((a, b) => a.before - b.before);
}

/** Removes all time up to `now` from the gaps. */
export function clipped(gaps: readonly Gap[], now: number): Gap[] {
  return gaps.filter(({ before }) => before > now).map((gap) => ({ ...gap, after: Math.max(gap.after ?? now, now) }));
}
