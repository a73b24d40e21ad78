import type { MemberView } from '@raft/admin-http';
import { hasMachinesBesideMap } from '../../../../packages/admin-http/src/cluster/beside-map.js';
import { slowWriteMs } from '../../../../packages/admin-http/src/cluster/latency.js';
import { bytes, counted, duration, number, unknown } from '../format.js';

type Check = MemberView['checks'][number];

/** These checks can fail on a member that is well, because of the other members. */
const checksOfOthers = ['quorum', 'raft-node', 'transport', 'zones'];

/** The check that judges each figure. */
const checkOfFigure: Readonly<Record<string, string>> = {
  Lag: 'replication-lag',
  Snapshot: 'snapshots',
  'Disk free': 'disk-space',
  'State size': 'quota',
  'Map size': 'quota',
  'Sync p99': 'storage',
  'Loop p99': 'event-loop',
};

function unappliedOf({ state, report }: MemberView): number {
  return state === 'up' && report !== null ? Math.max(0, report.stats.commitIndex - report.stats.lastApplied) : 0;
}

/** The failed checks that are about the member itself, the worst first. */
export function ownFindingsOf(member: MemberView): readonly Check[] {
  // A leader's `replication-lag` also fails for the lag of its followers.
  const isOwn = (name: string): boolean =>
    name === 'replication-lag' ? unappliedOf(member) > 0 : !checksOfOthers.includes(name);
  return member.checks.filter(({ name, level }) => level !== 'healthy' && isOwn(name));
}

export function findingOn(member: MemberView, figure: string): Check | undefined {
  return ownFindingsOf(member).find(({ name }) => name === checkOfFigure[figure]);
}

/** The limit of the alert `RaftSlowSync`. */
const slowSyncMs = 100;
/** For a report of a release that does not state its own. */
const defaultHeartbeatMs = 150;

const heartbeatMsOf = ({ report }: MemberView): number => report?.heartbeatIntervalMs ?? defaultHeartbeatMs;

/** Says that a current figure is high. A check may still pass, because it waits for the cause to last. */
export function excessOf(member: MemberView, figure: string): string | undefined {
  if (member.state !== 'up' || member.report === null) return undefined;
  const { stats } = member.report;
  const limits: Readonly<Record<string, readonly [ms: number, limitMs: number]>> = {
    'Sync p99': [stats.storageSyncP99Ms, slowSyncMs],
    'Loop p99': [stats.loopDelayP99Ms, heartbeatMsOf(member)],
    'Mean write': [stats.avgApplyLatencyMs, slowWriteMs],
  };
  const [ms = 0, limitMs = Number.POSITIVE_INFINITY] = limits[figure] ?? [];
  return ms >= limitMs ? `less than ${duration(limitMs)} is good` : undefined;
}

/** The round trip between two members, if it exceeds their heartbeat interval and their event loops do not explain that. */
export function slowRoundTripOf(a: MemberView, b: MemberView): number | undefined {
  const current = ({ state, report }: MemberView) => (state === 'up' ? report : null);
  const measured = (from: MemberView, to: MemberView) =>
    current(from)?.links.find(({ id }) => id === to.id)?.roundTripMs ?? [];
  const trips = [measured(a, b), measured(b, a)].flat();
  if (trips.length === 0) return undefined;
  // A pause of either member only lengthens a round trip, so the shorter one is nearer to that of the link.
  const ms = Math.min(...trips);
  const blocked = [a, b].filter((member) => excessOf(member, 'Loop p99') !== undefined);
  // A message can wait for an event loop twice: to be read, and to be sent.
  const waitedMs = blocked.reduce((sum, member) => sum + 2 * member.report!.stats.loopDelayP99Ms, 0);
  return ms - waitedMs > Math.max(heartbeatMsOf(a), heartbeatMsOf(b)) ? ms : undefined;
}

export function lagOf(member: MemberView): string {
  const missing = missingOf(member);
  const unapplied = unappliedOf(member);
  if (unapplied === 0) return missing;
  return `${missing === 'none' ? '' : `${missing}; `}${number(unapplied)} not applied`;
}

function missingOf({ lag, lagMs, role }: MemberView): string {
  if (role === 'leader') return 'none';
  if (lag === null) return 'unknown';
  const entries = counted(lag, 'entry', 'entries');
  return lag === 0 ? 'none' : `${entries}${lagMs !== null && lagMs >= 1_000 ? `, ${duration(lagMs)}` : ''}`;
}

export function contactOf({ state, isAvailable, lastContactMs }: MemberView): string {
  if (state === 'up' && isAvailable) return 'now';
  return lastContactMs === null ? 'unknown' : `${duration(lastContactMs)} ago`;
}

const runsBesideMap = ({ machines }: MemberView): boolean => hasMachinesBesideMap(Object.keys(machines ?? {}));

export function versionsOf(member: MemberView): string {
  const { version, applicationVersion } = member;
  const whose = runsBesideMap(member) ? 'map' : 'app';
  return `${version ?? unknown}${applicationVersion ? `, ${whose} ${applicationVersion}` : ''}`;
}

/** What a member says about itself, by the column that shows it. */
export function reportedBy(member: MemberView): Readonly<Record<string, string>> {
  const { report } = member;
  if (report === null) {
    return { Snapshot: unknown, 'Disk free': unknown, 'Mean write': unknown, 'Sync p99': unknown, 'Loop p99': unknown };
  }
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
    ...(quotaBytes !== undefined && {
      [runsBesideMap(member) ? 'Map size' : 'State size']: `${bytes(stateBytes)} of ${bytes(quotaBytes)}`,
    }),
    'Mean write': duration(stats.avgApplyLatencyMs || null),
    'Sync p99': duration(stats.storageSyncP99Ms || null),
    'Loop p99': duration(stats.loopDelayP99Ms || null),
  };
}
