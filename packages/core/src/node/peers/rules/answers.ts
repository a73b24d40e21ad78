/** What a peer's response to a probe shows, and what the lack of one does. */
import { memberOf } from '../../../log/configuration.js';
import { sourceOf } from '../../../log/origin.js';
import { originOf } from '../../loop/own-cluster.js';
import type { Place, ProbeReport } from '../../loop/peer-payloads.js';
import type { Peer } from '../state/peer.js';
import type { PeerTable } from '../state/peer-table.js';
import { isAmong, isContradicted, listedPlaces } from './listings.js';
import { activeProcess } from './processes.js';

/** A distant member needs some round trips to connect in turn. */
const silentAfterMs = 3_000;
/**
 * Two processes with one id close each other's connections, and addresses are tried in turn, so a shorter gap is no outage.
 * In a longer one, the member may have had a leader or a restart.
 */
const longestGapMs = 10_000;
/** Longer than a restart or an election. */
const longestWaitMs = 60_000;

/**
 * Whether the peer's report from `place` shows that it belongs with this process. It does if the peer has an address
 * for this id. Otherwise the peer answers any process, at the address of its handshake: it may be a member that lags, or
 * the original of a test system that has added this node.
 */
export function isAnswer(table: PeerTable, peer: Peer, place: Place): boolean {
  const { replica } = table.node;
  const { report } = peer;
  if (report === null || report.dials !== null || report.leader === replica.id) return true;
  if (report.origin === '') {
    // A new member has no cluster yet.
    const expected = memberOf(replica.configuration, peer.id)?.incarnation ?? '';
    if (expected === '' || expected === report.incarnation) return true;
    // It is about to replace the member, and would later record the boot of a copy that still asks for admission.
    if (!replica.admitted) return false;
  }
  const isElsewhere = isContradicted(table, peer, place);
  if (isElsewhere && listedPlaces(table, peer).length > 0) return false;
  // A member may be missing from the registry, or silent to another, only because of a broken link. After a minute
  // without a leader, no other cluster seems to serve it.
  return (!isElsewhere && doubtersOf(table, peer).length === 0) || isLeaderlessFor(peer, longestWaitMs);
}

/** The members that dial this node, and get no answer from the peer. */
export function doubtersOf(table: PeerTable, { id }: Peer): Peer[] {
  return table.members.filter(({ report }) => report?.dials != null && report.unanswered.includes(id));
}

/** Whether the responder has the data of another cluster, or waits to start one from a backup or a recovery. */
export function isOfOtherCluster({ node }: PeerTable, { origin, held }: ProbeReport): boolean {
  const ours = originOf(node.replica);
  if (ours === '') return false;
  return held === null ? origin !== '' && origin !== ours : held.source !== sourceOf(ours);
}

/** Notes whether a member's node has that member's data. */
export function noteData({ node: { replica } }: PeerTable, peer: Peer, report: ProbeReport): void {
  const member = memberOf(replica.configuration, peer.id);
  if (member === undefined) return;
  if ([replica.configuration.origin, ''].includes(report.origin)) peer.rejectedAt = null;
  if ([report.incarnation, ''].includes(member.incarnation)) peer.mismatchedIncarnation = null;
  // Only the leader records a mismatch, because a follower's configuration may be out of date.
  else if (replica.leadership !== null) peer.mismatchedIncarnation = member.incarnation;
}

/** Whether the member's node was rejected for another cluster's data. False once the member has another address. */
export function isRejected({ node }: PeerTable, { id, rejectedAt }: Peer): boolean {
  return rejectedAt !== null && isAmong(rejectedAt, [memberOf(node.replica.configuration, id)]);
}

export function noteAwareness(table: PeerTable, peer: Peer, report: ProbeReport): void {
  const { clock, replica } = table.node;
  // A node of another cluster follows no leader of this one, and needs its messages to learn of the mistake.
  if (
    peer.dialled === null ||
    report.origin !== originOf(replica) ||
    report.dials !== null ||
    onlyLags(table, peer, report)
  ) {
    peer.unawareness = null;
    return;
  }
  const now = clock.now();
  const { led = null, leaderlessSince = null, reportedAt = now } = peer.unawareness ?? {};
  const since = now - reportedAt > longestGapMs ? null : leaderlessSince;
  peer.unawareness =
    report.leader === null
      ? { led, leaderlessSince: since ?? now, reportedAt: now }
      : { led: { from: led?.from ?? now, to: now }, leaderlessSince: null, reportedAt: now };
}

/** Whether the member follows another leader. After it has lost that leader, this holds for as long again, up to a minute. */
export function followsAnother(peer: Peer): boolean {
  const led = peer.unawareness?.led ?? null;
  return led !== null && !isLeaderlessFor(peer, Math.min(led.to - led.from, longestWaitMs));
}

/** The transport has connected to the peer. */
export function noteConnection(peer: Peer, now: number): void {
  if (peer.dialled === null || !peer.awaitsAnswer) return;
  const { since = now, isLogged = false } = peer.silence ?? {};
  peer.silence = { since, place: peer.dialled, closedAt: Number.POSITIVE_INFINITY, isLogged };
}

/** Whether the member has accepted connections for long, and has not answered. */
export function isSilent({ silence }: Peer, now: number): boolean {
  if (silence === null) return false;
  return Math.min(now, silence.closedAt) - silence.since >= silentAfterMs && now - silence.closedAt < longestGapMs;
}

/** Whether the member follows this node, or a process that knows this node. */
function onlyLags(table: PeerTable, { id }: Peer, { leader: leaderId, leaderLife }: ProbeReport): boolean {
  if (leaderId === table.node.replica.id) return true;
  if (leaderId === null || leaderId === id) return false;
  const leader = table.of(leaderId);
  // An address would not do, because a test system may resolve the same names to its own machines.
  return leader.unawareness === null && leader.hasAnswered && leaderLife === activeProcess(leader)?.life;
}

function isLeaderlessFor({ unawareness }: Peer, ms: number): boolean {
  return unawareness?.leaderlessSince != null && unawareness.reportedAt - unawareness.leaderlessSince >= ms;
}
