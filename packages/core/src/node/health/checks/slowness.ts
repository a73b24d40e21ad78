/** Checks that have a result only while something is slow. */
import type { HealthFinding } from '@raft/base';
import type { ContextWith } from '../../shared/shared-parts.js';
import type { Snapshots } from '../../snapshots/snapshots.js';
import { describe } from '../../telemetry/machine-call.js';
import { hangsMs } from '../../telemetry/machine-calls.js';
import { recentSeconds } from '../../telemetry/recent-seconds.js';

/** Whether slow commands and queries have taken half of the recent time. */
export function slowCallsFinding({ machineCalls: { slow }, clock }: ContextWith<'machineCalls'>): HealthFinding | null {
  const seconds = Math.min(recentSeconds, slow.busyMs.at(clock.now()).total / 1_000);
  if (slow.slowest === null || seconds < recentSeconds / 2) return null;
  const slowest = `${describe(slow.slowest.call)} took ${Math.round(slow.slowest.ms)} ms`;
  return {
    level: 'degraded',
    message: `slow commands or queries ran for ${Math.round(seconds)} of the last ${recentSeconds} s: ${slowest}`,
    // The time of an asynchronous call includes that of other code, which it has to wait for.
    nextStep:
      slow.slowest.blockedMs >= slow.slowest.ms / 2
        ? 'make that call faster or split it, because writes and reads wait for it'
        : 'find out what that call awaits, which may also be an event loop that other code keeps busy',
  };
}

/** Whether calls were rejected with `RAFT_OVERLOADED` in half of the recent seconds. */
export function overloadFinding({ proposalMetrics, clock }: ContextWith<'proposalMetrics'>): HealthFinding | null {
  const { total, seconds } = proposalMetrics.overloaded.at(clock.now());
  if (seconds < recentSeconds / 2) return null;
  return {
    level: 'degraded',
    message: `${total} calls were rejected as overloaded in the last ${recentSeconds} s`,
    nextStep: 'if no other check names a cause, send fewer calls, or make them cheaper',
  };
}

export interface SnapshotsFindingParts extends ContextWith<'machineCalls' | 'applied'> {
  readonly snapshots: Pick<Snapshots, 'failureAt'>;
}

/** Whether snapshots fail, or the state machine hangs in one. */
export function snapshotsFinding({
  machineCalls,
  snapshots,
  applied,
  clock,
}: SnapshotsFindingParts): HealthFinding | null {
  const now = clock.now();
  const effect = 'the log grows until a snapshot succeeds';
  const pending = machineCalls.oldest((kind) => kind === 'snapshot' || kind === 'stream' || kind === 'persistThrough');
  if (pending !== null && now - pending.startedAt >= hangsMs) {
    const nextStep = `find out what it waits for, or restart this node: ${effect}`;
    return { level: 'degraded', message: `a snapshot hangs: ${pending.describe(now)}`, nextStep };
  }
  const failure = snapshots.failureAt(applied.current);
  if (failure === null) return null;
  const message = `${failure.message} (${failure.count === 1 ? 'once' : `${failure.count} times in a row`})`;
  return { level: 'degraded', message, nextStep: `remove the cause of that error: ${effect}` };
}
