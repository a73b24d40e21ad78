/** Members exchange introductions outside consensus, which show their reachability, versions and clocks. */
import { statusOf } from '../../loop/failure-detector.js';
import type { Introduction } from '../../loop/peer-payloads.js';
import { askEveryMs, never } from '../state/link.js';
import type { PeerTable } from '../state/peer-table.js';

/** How often a member that responds is asked again. */
const refreshEveryMs = 10_000;
/** A round trip that is this much longer than the last ones is measured again soon, to tell a slow link from a pause. */
const jitterMs = 50;

/** Asks the members that have not responded recently, and those to which messages were lost. */
export function pollIntroductions(table: PeerTable, now: number): void {
  const members = table.node.replica.others();
  for (const peer of table.all) if (!members.includes(peer.id)) peer.link = null;
  for (const id of members) {
    const link = table.openLink(id);
    if (isOutOfReach(table, id, now)) link.brokenAt = now;
    const isFresh = link.outage === null && !link.seemsSlower && now - link.respondedAt < refreshEveryMs;
    if (!isFresh && now - link.askedAt >= askEveryMs) introduce(table, id, now);
  }
}

/** Sends this node's introduction, and measures the round trip of the member's. */
export function introduce(table: PeerTable, id: string, askedAt: number): void {
  const { peerRpc, clock, introduction: own } = table.node;
  // A response that comes after the member's removal must not change the link of its successor.
  const link = table.openLink(id);
  link.askedAt = askedAt;
  link.unansweredSince = Math.min(link.unansweredSince, askedAt);
  peerRpc.ask(id, 'introduce', own(), (introduction) => {
    noteIntroduction(table, id, introduction);
    link.respondedAt = clock.now();
    const tripMs = link.respondedAt - askedAt;
    link.distanceMs = Math.min(link.distanceMs, tripMs);
    link.roundTripsMs.add(tripMs);
    link.seemsSlower = tripMs > 2 * link.roundTripsMs.least! + jitterMs;
    link.unansweredSince = Number.POSITIVE_INFINITY;
    link.outage = null;
    link.wallOffset = { low: introduction.wall - link.respondedAt, high: introduction.wall - askedAt };
    link.skew.compare(introduction, own(), tripMs);
  });
}

export function handleIntroduction(table: PeerTable, from: string, introduction: Introduction): Introduction {
  if (table.node.replica.others().includes(from)) noteIntroduction(table, from, introduction);
  return table.node.introduction();
}

function noteIntroduction(table: PeerTable, id: string, introduction: Introduction): void {
  const { clock, onIntroduced } = table.node;
  const link = table.openLink(id);
  // Only the first introduction of a boot counts, so that a later step of the peer's wall clock does not change its age.
  if (link.introduction?.startedAt !== introduction.startedAt) {
    link.bootedAt = clock.now() - Math.max(0, introduction.wall - introduction.startedAt);
  }
  link.introduction = introduction;
  // A request of the peer gives only a lower bound of its clock offset, since the message's delay is unknown.
  if (link.respondedAt === never) {
    link.wallOffset = { low: introduction.wall - clock.now(), high: Number.POSITIVE_INFINITY };
  }
  onIntroduced(id, introduction);
}

/** A connection that is replaced at once is no break. A silent link is one, even if the transport reports no loss. */
function isOutOfReach(table: PeerTable, id: string, now: number): boolean {
  const { replica, options } = table.node;
  const { outage } = table.linkOf(id);
  if (outage !== null && now - outage.since >= options.electionTimeoutMinMs) return true;
  return (statusOf(replica, id, now) ?? 'active') !== 'active';
}
