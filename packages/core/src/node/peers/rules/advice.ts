/** What `why()` and the log say about copies and moves. Each explanation has the next step, and is null if it does not apply. */
import { release15 } from '@raft/base/helpers';
import { backupAdvice, copyPage } from '../../../util/advice.js';
import type { Place } from '../../loop/peer-payloads.js';
import type { Peer } from '../state/peer.js';
import type { PeerTable } from '../state/peer-table.js';
import { isThere } from './addresses.js';
import { isSilent } from './answers.js';
import { heardCopy } from './copies.js';
import { configuredPlace, listedPlaces, mayTell, textOf } from './listings.js';

/** Members accept this node's connections without an answer. It cannot tell whether it is a copy, has moved, or is behind a firewall. */
export function unansweredAdvice(table: PeerTable): string | null {
  const tooOld = table.probed.find(({ isTooOld }) => isTooOld);
  if (tooOld !== undefined) return `cannot count on all members: ${release15.tooOldError(tooOld.id).message}`;
  const { id: self } = table.node.replica;
  const silent = table.members.filter((peer) => isSilent(peer, table.node.clock.now()));
  if (silent.length === 0) return null;
  const problems = silent.flatMap((peer) => listingProblem(table, peer, peer.silence!.place) ?? []);
  const names = silent.map(({ id, silence }) => `${id} (${textOf(silence!.place)})`).join(' and ');
  const cause = `can connect to ${names}, but gets no answer: another process may run on these data, and get the answers`;
  const copy = `If these data are a copy, stop this process (see ${copyPage})`;
  const fix =
    problems.length === 0
      ? `then restart this one, or run updateNode('${self}') on a member`
      : `correct its own settings, where ${problems.join(' and ')}, and restart it`;
  const moved = `If ${self} has moved, stop its former process, ${fix}`;
  return `${cause}. ${copy}. ${moved}. Otherwise check that the members can connect to ${self}`;
}

/** Warns once for each member that has become silent. */
export function logSilence(table: PeerTable, now: number): void {
  const { logger, replica } = table.node;
  const added = table.members.filter((peer) => isSilent(peer, now) && !peer.silence!.isLogged);
  for (const { silence } of added) silence!.isLogged = true;
  if (added.length > 0) logger.warn({}, `${replica.id} ${unansweredAdvice(table)}`);
}

/** This node misses a member, and does not take the process under that id for it. */
export function ignoredAdvice(table: PeerTable): string | null {
  const { replica } = table.node;
  const missing = table.members.find(
    (peer) => table.linkOf(peer.id).outage !== null && !isThere(table, peer) && heardCopy(table, peer),
  );
  if (missing === undefined) return null;
  const { id } = missing;
  const { evidence, elsewhere } = heardCopy(table, missing)!;
  const process = `the process that runs as ${id}${elsewhere === null ? '' : ` at ${textOf(elsewhere)}`}`;
  const cause = `cannot reach ${id}, and ignores ${process}`;
  if (evidence === 'ranBeside') {
    const moved = `If ${id} has moved there, restart that process, or run updateNode('${id}')`;
    return `${cause}, because it may be a copy: if it is one, stop it, and start ${id} (see ${copyPage}). ${moved}`;
  }
  const test = `If that is a test system, stop it, give it a registry of its own, and start ${id}`;
  const join = `first ${backupAdvice(replica.id)}, then stop ${replica.id}, move its data directory aside, and add it to that cluster`;
  return `${cause}, because it belongs to another cluster, such as a restored or recovered one. ${test}. If that cluster has replaced this one, ${join}`;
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

/** Why the messages that were held for the peer count as lost. */
export function lossReason(table: PeerTable, peer: Peer): string {
  const problem = peer.dialled === null ? null : listingProblem(table, peer, peer.dialled);
  const reason = 'it has not confirmed that it dials this process';
  return problem === null ? reason : `${reason}, and ${problem}`;
}

/** What `peers` or the registry have wrong, if this node has moved and the member is at `place`. */
function listingProblem(table: PeerTable, peer: Peer, place: Place): string | null {
  if (mayTell(table, peer, place)) return null;
  const source = configuredPlace(table, peer) === undefined && table.registry !== null ? 'the registry' : 'peers';
  const [listed] = listedPlaces(table, peer);
  if (listed !== undefined) return `${source} lists ${peer.id} at ${textOf(listed)}`;
  return table.registry?.hasResponded === false ? null : `${source} does not list ${peer.id}`;
}
