import { release15 } from '@raft/base/helpers';
import { type PeerIdentity, parseBootId } from '../../../consensus/state/peer-identity.js';
import { originOf } from '../../loop/own-cluster.js';
import type { ProbeReport, ProbeRequest } from '../../loop/peer-payloads.js';
import { answerFormerMember, skipToPlace, vouchedPlace } from '../rules/addresses.js';
import { activeProcess, notePlace } from '../rules/processes.js';
import type { PeerTable } from '../state/peer-table.js';

/** The response goes to the dialled address, wherever a member says it is. */
export function handleProbe(table: PeerTable, from: PeerIdentity, request: ProbeRequest): ProbeReport {
  const peer = table.of(from.id);
  const place = request.at ?? request;
  notePlace(peer, from.life, place);
  skipToPlace(table, peer, from.life, place);
  answerFormerMember(table, peer, place);
  return reportFor(table, from, request);
}

function reportFor(table: PeerTable, from: PeerIdentity, { starting }: ProbeRequest): ProbeReport {
  const { replica, knownBoots, heldStart } = table.node;
  const leader = replica.leader === null ? null : table.of(replica.leader);
  // A node that is not admitted names none: it may be an old copy, and would cast doubt on its own witness.
  const unanswered = replica.admitted ? table.members.filter((one) => one.awaitsAnswer && !one.hasResponded) : [];
  return {
    release: release15.number,
    origin: originOf(replica),
    incarnation: replica.options.incarnation,
    leader: replica.leader,
    held: heldStart(),
    dials: vouchedPlace(table, table.of(from.id)),
    leaderAt: leader?.hasAnswered === true ? leader.dialled : null,
    leaderLife: leader === null ? null : (activeProcess(leader)?.life ?? null),
    unanswered: unanswered.map(({ id }) => id),
    ...(knownBoots.isSuperseded(from) && { isSuperseded: true }),
    ...(starting !== undefined && {
      isOutdated: knownBoots.knowsLater(parseBootId(starting.id, starting.life), starting.boot, starting.previous),
    }),
  };
}
