import { gapAt } from './gaps.js';
import { iso, type Stored } from './stored.js';
import type { CronStatus } from './types.js';

const shownTicks = 5;

/** Null if no instance has begun the schedule. */
export function statusOf(name: string, stored: Stored, now: number): CronStatus | null {
  if (stored.entries.tick === undefined) return null;
  const { state, isPaused } = stored;
  const schedule = isPaused ? undefined : stored.schedule(name, now);
  const claimed = stored.number('tick') ?? now;
  const gap = gapAt(state?.gaps.filter(({ isOpen }) => isOpen) ?? [], now);
  const inGap = gap && schedule?.list(Math.max(gap.after ?? now, now), shownTicks, gap.before);
  const ticks = [...(inGap ?? []), ...(schedule?.list(Math.max(claimed, now), shownTicks) ?? [])];
  const isUnclaimed = state !== undefined && !isPaused && state.due > (gap?.after ?? claimed);
  const lastRun = stored.run('last');
  const isInterrupted = lastRun?.state === 'interrupted';
  return {
    name,
    expression: state?.expression ?? null,
    timeZone: state?.timeZone ?? null,
    paused: isPaused,
    runRequested: stored.entries.request !== undefined,
    nextTicks: ticks.slice(0, shownTicks).map(iso),
    overdueMs: isUnclaimed ? Math.max(0, now - state.due) : 0,
    lastRun,
    lastFailure: isInterrupted ? lastRun : stored.run('failure'),
    runs: stored.number('runs') ?? 0,
    failures: (stored.number('failures') ?? 0) + Number(isInterrupted),
    missedTicks: state?.missedTicks ?? 0,
  };
}
