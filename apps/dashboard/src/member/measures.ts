import type { MemberView } from '@raft/admin-http';
import { bytes, counted, duration, number, unknown } from '../format.js';

export function lagOf({ lag, lagMs, role }: MemberView): string {
  if (role === 'leader') return 'none';
  if (lag === null) return 'unknown';
  const entries = counted(lag, 'entry', 'entries');
  return lag === 0 ? 'none' : `${entries}${lagMs !== null && lagMs >= 1_000 ? `, ${duration(lagMs)}` : ''}`;
}

export function contactOf({ state, isAvailable, lastContactMs }: MemberView): string {
  if (state === 'up' && isAvailable) return 'now';
  return lastContactMs === null ? 'unknown' : `${duration(lastContactMs)} ago`;
}

export function versionsOf({ version, applicationVersion }: MemberView): string {
  return `${version ?? unknown}${applicationVersion ? `, app ${applicationVersion}` : ''}`;
}

/** What a member says about itself, by the column that shows it. */
export function reportedBy({ report }: MemberView): Readonly<Record<string, string>> {
  if (report === null) return { Snapshot: unknown, 'Disk free': unknown, 'Sync p99': unknown, 'Loop p99': unknown };
  const { stats, disk, at } = report;
  const { snapshotIndex, lastSnapshotAt, stateBytes = 0, quotaBytes } = stats;
  return {
    Snapshot:
      lastSnapshotAt === null
        ? snapshotIndex === 0
          ? 'none'
          : `at ${number(snapshotIndex)}`
        : `at ${number(snapshotIndex)}, ${duration(Math.max(0, at - lastSnapshotAt))} old`,
    'Disk free': disk?.totalBytes
      ? `${bytes(disk.freeBytes)}, ${Math.floor((100 * disk.freeBytes) / disk.totalBytes)} %`
      : unknown,
    ...(quotaBytes !== undefined && { 'State size': `${bytes(stateBytes)} of ${bytes(quotaBytes)}` }),
    'Sync p99': duration(stats.storageSyncP99Ms || null),
    'Loop p99': duration(stats.loopDelayP99Ms || null),
  };
}
