import { RaftError, type StopOptions } from '@raft/base';
import { type Holdings, toNumber } from '@raft/base/internal';
import { announceStop, concernsLeader, departureMsOf } from './announce-stop.js';
import { drain } from './drain.js';
import type { Parts } from './parts.js';
import { needsStopSnapshot } from './stop-snapshot.js';

const stopTimeoutMs = 5_000;
/** A longer timeout, such as Infinity, could not be divided between the steps of a stop. */
const longestStopMs = 2 ** 31 - 1;
/** How long a leader delays its transfer for queued commands that only it may append. No leader task runs meanwhile. */
const leaderBoundMs = 500;

/** The time limits of one stop, in milliseconds. A `timeoutMs` of 0 makes it abrupt. */
export interface StopTimes {
  readonly timeoutMs: number;
  readonly releaseAfterMs: number | undefined;
  /**
   * The caller's limit for leaving the cluster (`leaveOnStop`). Infinite unless the caller has passed `timeoutMs`, so
   * that the default timeout does not cut the removal short.
   */
  readonly leaveMs: number;
  /** Whether the caller has passed `timeoutMs`, which then also limits the last snapshot. */
  readonly isLimited: boolean;
}

export function stopTimesOf({ graceful = true, timeoutMs: given, releaseAfterMs }: StopOptions): StopTimes {
  const wantedMs = graceful ? toNumber('timeoutMs', given === undefined ? stopTimeoutMs : given) : 0;
  const timeoutMs = Math.min(wantedMs, longestStopMs);
  return {
    timeoutMs,
    // Only a number counts. Converting `false` or an empty environment variable would give 0, and the stop would then
    // release locks that are in use.
    releaseAfterMs: typeof releaseAfterMs === 'number' ? releaseAfterMs : undefined,
    leaveMs: given === undefined ? Number.POSITIVE_INFINITY : timeoutMs,
    isLimited: given !== undefined,
  };
}

/** What a graceful stop needs of the node's lifecycle. */
export interface StoppingNode {
  readonly holdings: Holdings;
  /** False once the node has failed, which ends the graceful stop. */
  isRunning(): boolean;
  /** See `RaftNode.stayMember`. */
  staysMember(): boolean;
}

/**
 * The graceful phase of a stop. Waits for held locks, leases and jobs, ends the leader tasks, transfers leadership,
 * waits for pending requests, and leaves the cluster. Returns the time that is left for a last snapshot.
 */
export async function windDown<C, R, Q, A>(
  parts: Parts<C, R, Q, A>,
  node: StoppingNode,
  { timeoutMs, releaseAfterMs, leaveMs }: StopTimes,
): Promise<number> {
  // The timers of `parts.clock` never fire once the node has failed.
  const { clock, nodeId } = parts.options;
  const reason = new RaftError('RAFT_STOPPED', `node ${nodeId} is stopping`);
  const released = node.holdings.windDown(reason, clock, { timeoutMs, releaseAfterMs });
  if (released !== undefined) await released;
  if (!node.isRunning()) return 0;
  // Reserve time for the last snapshot. Without a quorum, pending requests would use up the whole timeout.
  const reservedMs = needsStopSnapshot(parts) ? timeoutMs / 5 : 0;
  const deadline = clock.now() + timeoutMs - reservedMs;
  // These two promises reject only if the node fails meanwhile, which the lifecycle handles, or at their time limits.
  await parts.leaderService.taskDrain.beforeStop(timeoutMs - reservedMs).catch(() => {});
  const queueMs = Math.min(leaderBoundMs, Math.max(0, deadline - clock.now()) / 2);
  const passed = node.isRunning() ? parts.proposals.leaderBoundPassed(queueMs) : undefined;
  if (passed !== undefined) await passed.catch(() => {});
  const leftMs = deadline - clock.now();
  if (node.isRunning()) await transferLeadership(parts, timeoutMs);
  const snapshotMs = await drain(parts, clock, { timeoutMs: leftMs, reservedMs }, node.isRunning);
  await depart(parts, node, { timeoutMs, leaveMs });
  return snapshotMs;
}

/**
 * Tells the leader that this member is stopping and, with `leaveOnStop`, asks to be removed. This is the last step of
 * the graceful phase, because a removed member can complete no request.
 */
async function depart<C, R, Q, A>(
  parts: Parts<C, R, Q, A>,
  node: StoppingNode,
  { timeoutMs, leaveMs }: Pick<StopTimes, 'timeoutMs' | 'leaveMs'>,
): Promise<void> {
  const { clock, leaveOnStop } = parts.options;
  const leaves = leaveOnStop === true && !node.staysMember();
  if (!node.isRunning() || !concernsLeader(parts, leaves)) return;
  const limitMs = departureMsOf(parts, leaves, timeoutMs, leaveMs);
  const deadline = clock.now() + limitMs;
  await announceStop(parts, leaves, limitMs, node.isRunning);
  // Another stopping member may have made this member the leader meanwhile.
  if (node.isRunning() && clock.now() < deadline) await transferLeadership(parts, deadline - clock.now());
}

/** A leader that stops transfers leadership, so that the other members need not wait for an election timeout. */
async function transferLeadership<C, R, Q, A>(
  { replica, options, leaderService }: Parts<C, R, Q, A>,
  timeoutMs: number,
): Promise<void> {
  if (replica.leadership === null) return;
  const limit = Math.min(timeoutMs, options.electionTimeoutMaxMs);
  await leaderService.transfers.transferNow(null, limit).catch((error: unknown) => {
    options.logger.info({ reason: RaftError.from(error).message }, 'stopping without transferring leadership');
  });
}
