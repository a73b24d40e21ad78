/** This node's probes, and what follows from their responses: an answer releases the messages that have waited for it. */
import type { Message } from '@raft/base';
import { release15 } from '@raft/base/helpers';
import { originOf } from '../../loop/own-cluster.js';
import type { Place, ProbeReport, ProbeRequest } from '../../loop/peer-payloads.js';
import { isOnlyHint, leaveWrongPlace } from '../rules/addresses.js';
import { supersededAdvice } from '../rules/advice.js';
import { doubtersOf, followsAnother, isAnswer, isOfOtherCluster, noteAwareness, noteData } from '../rules/answers.js';
import { isAmong, nowhere } from '../rules/listings.js';
import { binds } from '../rules/messages.js';
import { noteOtherCluster } from '../rules/processes.js';
import type { Peer } from '../state/peer.js';
import type { PeerTable } from '../state/peer-table.js';

/** A peer of the same cluster is probed again after this many minimum election timeouts. */
const refreshEvery = 10;

/** Probes often while peers disagree or are starting, otherwise rarely. */
export function pollProbes(table: PeerTable, now: number): void {
  const { replica, options, heldStart } = table.node;
  const isStarting = !replica.hasCluster || heldStart() !== null;
  for (const peer of table.probed) {
    const isSettled = !peer.awaitsAnswer && peer.report?.origin === originOf(replica);
    const everyMs = isStarting ? 0 : (isSettled ? refreshEvery : 1) * options.electionTimeoutMinMs;
    if (now - peer.askedAt >= everyMs) sendProbe(table, peer);
  }
}

/** A regular probe says where this node is. `then` runs when the response has arrived. */
export function sendProbe(table: PeerTable, peer: Peer, then?: () => void): void {
  peer.askedAt = table.node.clock.now();
  const at = table.node.ownAddress();
  // A member of 0.14.0 would follow a copy to that address. It gets it only if it dials this process, or shares its registry.
  const isKnown = peer.hasAnswered ? peer.unawareness === null : isRegisteredAsDialled(table, peer);
  ask(table, peer, { ...(isKnown ? at : nowhere), at }, then);
}

function isRegisteredAsDialled({ registry }: PeerTable, { id, dialled }: Peer): boolean {
  return dialled !== null && isAmong(dialled, [registry?.find(id)]);
}

/** Sends an extra probe because a message waits, at most twice in a heartbeat interval. */
export function hurry(table: PeerTable, peer: Peer): void {
  const { clock, options } = table.node;
  const now = clock.now();
  if (now - peer.hurriedAt < options.heartbeatIntervalMs / 2) return;
  peer.hurriedAt = now;
  ask(table, peer, nowhere);
}

/** Sends a message that need not wait for an answer. A member with another leader gets a probe instead of one that binds it. */
export function pass(table: PeerTable, peer: Peer, message: Message): void {
  const { underlyingTransport, replica } = table.node;
  if (followsAnother(peer) && binds(message, replica.id)) hurry(table, peer);
  else underlyingTransport.send(peer.id, message);
}

/** Sends the held messages. Those for a member that was removed before it answered are dropped. */
export function release(table: PeerTable, peer: Peer): void {
  const { held } = peer;
  peer.held = null;
  if (held !== null && peer.hasAnswered) for (const message of held.messages) pass(table, peer, message);
}

function ask(table: PeerTable, asked: Peer, request: ProbeRequest, then?: () => void): void {
  const { peerRpc, clock, logger } = table.node;
  const { id, dialled: place } = asked;
  const sentAt = clock.now();
  const responded = (report: ProbeReport | null): void => {
    const peer = table.of(id);
    const isTooOld = report === null || release15.isTooOld(report.release);
    if (isTooOld && !peer.isTooOld) logger.error({ peer: id }, release15.tooOldError(id).message);
    peer.isTooOld = isTooOld;
    if (isTooOld) return;
    handleReport(table, peer, report, place, clock.now() - sentAt);
    then?.();
  };
  // Only a release that knows no probes responds with an error.
  peerRpc.ask(id, 'identify', request, responded, () => responded(null));
}

/** `place` is where the peer was dialled when the probe left. */
function handleReport(table: PeerTable, peer: Peer, report: ProbeReport, place: Place | null, tookMs: number): void {
  peer.report = report;
  peer.loss = null;
  if (place !== null && isOfOtherCluster(table, report) && isOnlyHint(table, peer, place)) {
    noteOtherCluster(peer, place);
    peer.forgetReport('a node of another cluster runs under its id');
    leaveWrongPlace(table, peer);
    return;
  }
  peer.silence = null;
  noteAwareness(table, peer, report);
  if (place !== null && isAnswer(table, peer, place)) {
    handleAnswer(table, peer, place, tookMs);
  } else {
    // Their reports may be out of date.
    for (const doubter of doubtersOf(table, peer)) if (doubter.hasAnswered) ask(table, doubter, nowhere);
  }
  // A member's answer may have come before the report that speaks against it.
  for (const other of report.unanswered.map((id) => table.of(id))) {
    if (other.dialled !== null && !isAnswer(table, other, other.dialled)) other.answeredAt = null;
  }
  if (report.isSuperseded === true) logSuperseded(table);
  noteData(table, peer, report);
  table.node.onReport(peer.id, report);
}

function handleAnswer(table: PeerTable, peer: Peer, place: Place, tookMs: number): void {
  if (peer.awaitsAnswer) table.node.onAnswer(peer.id, tookMs);
  if (peer.dialled !== null) peer.answeredAt = place;
  if (!peer.hasAnswered) return;
  // The transport has not seen that loss, and so does not report its end.
  if (peer.isGivenUp) table.openLink(peer.id).endOutage();
  peer.isGivenUp = false;
  release(table, peer);
}

function logSuperseded(table: PeerTable): void {
  const advice = supersededAdvice(table);
  if (advice === null || table.hasLoggedSuperseded) return;
  table.hasLoggedSuperseded = true;
  table.node.logger.error({}, `${table.node.replica.id} ${advice}`);
}
