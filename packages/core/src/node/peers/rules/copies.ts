/** Tracks the processes that use a peer's id, and which of them count as copies. */
import { isAddress } from '../../../log/member-checks.js';
import { isSamePlace } from '../../../log/places.js';
import { copyPage } from '../../../util/advice.js';
import type { Place, ProbeWait } from '../../loop/peer-payloads.js';
import { never } from '../state/link.js';
import type { Peer, Process } from '../state/peer.js';
import type { PeerTable } from '../state/peer-table.js';
import { textOf } from './listings.js';

/** The last messages of a process that has ended may arrive this much later than the first of its successor. */
const lateMs = 2_000;
/** A process that has been quiet for longer than a member's regular probes has ended. */
const recentMs = 15_000;
/** A process that has been ignored for no longer may be a member that has just moved. */
const movingMs = 1_500;
/** Longer than a restart. */
const replaceAfterMs = 60_000;
const logEveryMs = 60_000;
const maxProcesses = 4;

/** Called for every message. */
export function noteProcess(table: PeerTable, peer: Peer, life: string, isProbe: boolean): void {
  const now = table.node.clock.now();
  const process = peer.processes.findLast((one) => one.life === life);
  if (process !== undefined) {
    process.heardAt = now;
    if (!isProbe) process.activeAt = now;
    if (process !== peer.processes.at(-1)) logOverlap(table, peer, process);
  } else if (peer.dialled !== null) {
    const times = { since: now, heardAt: now, activeAt: isProbe ? never : now, ignoredMs: 0, ignoredSince: now };
    peer.processes = [...peer.processes, { life, ...times, evidence: null, elsewhere: null }].slice(-maxProcesses);
  }
}

/**
 * Judges the sender of a probe, and returns whether it counts as a copy: another process with its id took part while it was
 * waiting for an answer. What happened before this node started is unknown, so it is enough that the members had ignored it by then.
 */
export function judgeProcess(table: PeerTable, peer: Peer, life: string, place: Place, wait: ProbeWait): boolean {
  const { waitedMs, ignoredMs = 0 } = wait;
  const now = table.node.clock.now();
  const own = peer.processes.find((one) => one.life === life);
  if (own === undefined) return false;
  if (peer.dialled !== null && isAddress(place.address) && !isSamePlace(place, peer.dialled)) own.elsewhere = place;
  if (own.evidence === 'otherCluster') return true;
  // A process that was never admitted keeps its boot id when it restarts. Only a shorter wait shows the restart.
  own.ignoredSince = Math.min(now - ignoredMs, ignoredMs < own.ignoredMs ? now : own.ignoredSince);
  own.ignoredMs = ignoredMs;
  // A copy that is older than this node's membership reports no wait for it.
  const waitingSince = waitedMs === undefined ? own.since + lateMs : now - waitedMs;
  const ranBeside = ignoredMs > 0 && peer.processes.some((other) => other !== own && other.activeAt > waitingSince);
  own.evidence = wasIgnored(table, own, now) || ranBeside ? 'ranBeside' : null;
  return own.evidence !== null;
}

/** The response that has just come from `place` is that of another cluster's node. */
export function noteOtherCluster(peer: Peer, place: Place): void {
  const process = activeProcess(peer);
  if (process === undefined) return;
  process.evidence = 'otherCluster';
  process.elsewhere = place;
}

/** A copy of the peer that is still heard. */
export function heardCopy({ node }: PeerTable, { processes }: Peer): Process | undefined {
  return processes.find(({ evidence, heardAt }) => evidence !== null && node.clock.now() - heardAt < recentMs);
}

/** The peer's process that has last taken part. */
export function activeProcess({ processes }: Peer): Process | undefined {
  return processes.filter(({ activeAt }) => activeAt > never).sort((one, other) => other.activeAt - one.activeAt)[0];
}

/**
 * Whether the members ignored the process before this node started. If that was only for seconds, they may have been
 * about to follow a move, so the member gets only the time of a restart to return.
 */
function wasIgnored({ node, startedAt }: PeerTable, { ignoredSince }: Process, now: number): boolean {
  // The members notice the loss, wait for the stated address, and dial it, each within an election timeout.
  const slowMoveMs = 3 * node.options.electionTimeoutMaxMs;
  const longestMoveMs = now - startedAt < replaceAfterMs ? movingMs : Math.max(movingMs, slowMoveMs);
  return startedAt - ignoredSince > longestMoveMs;
}

/** Logs when a process is still heard well after a later one was heard first. */
function logOverlap({ node }: PeerTable, peer: Peer, earlier: Process): void {
  const { id, dialled, processes } = peer;
  const now = earlier.heardAt;
  if (now - peer.overlapLoggedAt < logEveryMs) return;
  const later = processes
    .slice(processes.indexOf(earlier) + 1)
    .find(({ since, heardAt }) => now - since >= lateMs && now - heardAt < recentMs);
  if (later === undefined || dialled === null) return;
  peer.overlapLoggedAt = now;
  const other = [later.elsewhere, earlier.elsewhere].find((place) => place && !isSamePlace(place, dialled));
  node.logger.warn(
    { peer: id, address: textOf(dialled), ...(other && { otherAddress: textOf(other) }) },
    `two processes use the id of one member: stop the one that runs on a copy of its data, and keep all data (see ${copyPage})`,
  );
}
