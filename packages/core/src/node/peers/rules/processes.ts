/** Tracks the processes that use a peer's id. */
import { isAddress, isDialable } from '../../../log/member-checks.js';
import { isSamePlace, placeText } from '../../../log/places.js';
import { copyPage } from '../../../util/advice.js';
import type { Place } from '../../loop/peer-payloads.js';
import { never } from '../state/link.js';
import type { Peer, Process } from '../state/peer.js';
import type { PeerTable } from '../state/peer-table.js';

/** The last messages of a process that has ended may arrive this much later than the first of its successor. */
const lateMs = 2_000;
/** A process that has been quiet for longer than a member's regular probes has ended. */
const recentMs = 15_000;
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
    const times = { since: now, heardAt: now, activeAt: isProbe ? never : now };
    peer.processes = [...peer.processes, { life, ...times, place: null, isOfOtherCluster: false }].slice(-maxProcesses);
  }
}

/** A probe has said where its sender is. */
export function notePlace({ processes }: Peer, life: string, { address, port }: Place): void {
  const process = processes.find((one) => one.life === life);
  if (process !== undefined && isAddress(address) && isDialable(address)) process.place = { address, port };
}

/** The response that has just come from `place` is that of another cluster's node. */
export function noteOtherCluster(peer: Peer, place: Place): void {
  const process = activeProcess(peer);
  if (process === undefined) return;
  process.isOfOtherCluster = true;
  process.place = place;
}

/** The processes that are still heard, the latest first. */
export function heardProcesses({ node }: PeerTable, { processes }: Peer): Process[] {
  return processes.filter(({ heardAt }) => node.clock.now() - heardAt < recentMs).reverse();
}

/** The node of another cluster that runs under the peer's id. */
export function foreignProcess(table: PeerTable, peer: Peer): Process | undefined {
  return heardProcesses(table, peer).find(({ isOfOtherCluster }) => isOfOtherCluster);
}

/** The peer's process that has last taken part. */
export function activeProcess({ processes }: Peer): Process | undefined {
  return processes.filter(({ activeAt }) => activeAt > never).sort((one, other) => other.activeAt - one.activeAt)[0];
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
  const other = [later.place, earlier.place].find((place) => place && !isSamePlace(place, dialled));
  node.logger.warn(
    { peer: id, address: placeText(dialled), ...(other && { otherAddress: placeText(other) }) },
    `two processes use the id of one member: stop the one that runs on a copy of its data, and keep all data (see ${copyPage})`,
  );
}
