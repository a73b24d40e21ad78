/** What `why()` and the log say about copies and moves. Each explanation has the next step, and is null if it does not apply. */
import { release15 } from '@raft/base/helpers';
import { parseBootId } from '../../../consensus/state/peer-identity.js';
import { memberOf } from '../../../log/configuration.js';
import { placeText } from '../../../log/places.js';
import { backupAdvice, copyPage, updateCall } from '../../../util/advice.js';
import { isLoopback } from '../../../util/loopback.js';
import type { Place } from '../../loop/peer-payloads.js';
import type { Peer } from '../state/peer.js';
import type { PeerTable } from '../state/peer-table.js';
import { candidates, isThere } from './addresses.js';
import { isSilent } from './answers.js';
import { isAmong } from './listings.js';
import { foreignProcess, heardProcesses } from './processes.js';

/** A `join` list that has only one address, or still has the old one, moves nobody. */
const wholeList = 'which must list where all members are now';

/** The option in which this node's operator lists the members' addresses. */
export function addressSetting({ peers, join }: PeerTable['node']['options']): string {
  if (join.length > 0) return 'join';
  return peers.length > 0 ? 'peers' : 'join or peers';
}

/** Members accept this node's connections without an answer. It cannot tell whether it is a copy, has moved, or is behind a firewall. */
export function unansweredAdvice(table: PeerTable): string | null {
  const tooOld = table.probed.find(({ isTooOld }) => isTooOld);
  if (tooOld !== undefined) return `cannot count on all members: ${release15.tooOldError(tooOld.id).message}`;
  const silent = table.members.filter((peer) => isSilent(peer, table.node.clock.now()));
  if (silent.length === 0) return null;
  const { id: self } = table.node.replica;
  const names = silent.map(({ id, silence }) => `${id} (${placeText(silence!.place)})`).join(' and ');
  const cause = `can connect to ${names}, but gets no answer: another process may run on these data, and get the answers`;
  const copy = `If these data are a copy, stop this process (see ${copyPage})`;
  return `${cause}. ${copy}. ${ownMoveAdvice(table, silent)}. Otherwise check that the members can connect to ${self}`;
}

function ownMoveAdvice({ node }: PeerTable, silent: readonly Peer[]): string {
  const { id: self, configuration, leader } = node.replica;
  const stored = memberOf(configuration, self);
  const own = node.ownAddress();
  const place = stored === undefined || isUsable(own, stored) ? own : null;
  const ids = silent.map(({ id }) => id).join(' and ');
  const restart = `restart ${ids} with ${place === null ? 'its address' : placeText(place)} in join or peers, ${wholeList}`;
  // Here the membership has the address. That does not reach a member that takes nothing from this node.
  const missed = `${ids} missed a move of ${self}, ${restart}`;
  if (leader !== null) return `If ${missed}`;
  if (isAmong(own, [stored])) return `If ${self} is not at ${placeText(own)}, correct its settings; if ${missed}`;
  const moved = `If ${self} has moved, run ${updateCall(self, place)} on another member; if the others have no leader, ${restart}`;
  // Settings that have lost the address, as when `join` replaces `peers`, give a default, which looks like a move.
  if (stored === undefined) return moved;
  return `If ${self} should still be at ${placeText(stored)}, put that address into its settings. ${moved}`;
}

/** A node that listens on a wildcard address takes loopback for its own. */
function isUsable(stated: Place, stored: Place): boolean {
  return !isLoopback(stated) || isLoopback(stored);
}

/** Warns once for each member that has become silent. */
export function logSilence(table: PeerTable, now: number): void {
  const { logger, replica } = table.node;
  const added = table.members.filter((peer) => isSilent(peer, now) && !peer.silence!.isLogged);
  for (const { silence } of added) silence!.isLogged = true;
  if (added.length > 0) logger.warn({}, `${replica.id} ${unansweredAdvice(table)}`);
}

/** This node misses members, and does not take the processes under their ids for them. */
export function ignoredAdvice(table: PeerTable): string | null {
  const advice = table.members
    .filter((peer) => table.linkOf(peer.id).outage !== null && !isThere(table, peer))
    .flatMap((peer) => foreignAdvice(table, peer) ?? moveAdvice(table, peer) ?? []);
  return advice.length === 0 ? null : advice.join('. It also ');
}

function ignoring(id: string, place: Place | null): string {
  return `cannot reach ${id}, and ignores the process that runs as ${id}${place === null ? '' : ` at ${placeText(place)}`}`;
}

function foreignAdvice(table: PeerTable, peer: Peer): string | null {
  const process = foreignProcess(table, peer);
  if (process === undefined) return null;
  const { id: self } = table.node.replica;
  const test = `If that is a test system, stop it, give it a registry of its own, and start ${peer.id}`;
  const join = `first ${backupAdvice(self)}, then stop ${self}, move its data directory aside, and add it to that cluster`;
  return `${ignoring(peer.id, process.place)}, because it belongs to another cluster, such as a restored or recovered one. ${test}. If that cluster has replaced this one, ${join}`;
}

/** A process with the member's data says that it is at an address that no operator has given. */
function moveAdvice(table: PeerTable, peer: Peer): string | null {
  const { replica, options } = table.node;
  const { id } = peer;
  const member = memberOf(replica.configuration, id)!;
  const stated = heardProcesses(table, peer)
    .filter(({ life }) => [parseBootId(id, life).incarnation, ''].includes(member.incarnation))
    .find(({ place }) => place !== null && !isAmong(place, candidates(table, peer)))?.place;
  if (stated == null) return null;
  const place = isUsable(stated, member) ? stated : null;
  const restart = `restart ${replica.id} with its new address in ${addressSetting(options)}, ${wholeList}`;
  const step = `run ${updateCall(id, place)}${replica.leader === null ? ` on a member that has a leader, or else ${restart}` : ''}`;
  return `${ignoring(id, place)}, because it may be a copy. If ${id} has moved, ${step}. See CHANGELOG.md, 0.15.0, step 20. If it is a copy, stop it, and start ${id} (see ${copyPage})`;
}

/** Members drop this node's messages, because a later boot of its data was admitted. */
export function supersededAdvice(table: PeerTable): string | null {
  const { id: self, admitted } = table.node.replica;
  const ids = table.members.filter(({ report }) => report?.isSuperseded === true).map(({ id }) => id);
  // Before its admission, such a node is about to be rejected.
  if (ids.length === 0 || !admitted) return null;
  const cause = `is ignored by ${ids.join(' and ')}, because another process has started as ${self} on these data or a copy of them`;
  return `${cause}: stop the process that should not run, keep the data of both, and see ${copyPage}`;
}
