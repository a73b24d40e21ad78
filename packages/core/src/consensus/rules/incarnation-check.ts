import type { ConsensusMessage } from '../../contracts/messages.js';
import { memberOf } from '../../log/configuration.js';
import type { PeerIdentity } from '../state/peer-identity.js';
import type { RaftState } from '../state/raft-state.js';

/**
 * Whether to ignore what a node says under a member's name, because its data are not that member's: it may have forgotten
 * what it promised. It is never counted. But this node's configuration may be an old one, and the member may have been
 * added again since: then it can lead, and where nobody leads it has to be answered.
 */
export function hasOtherIncarnation(replica: RaftState, from: PeerIdentity, message: ConsensusMessage): boolean {
  const expected = memberOf(replica.configuration, from.id)?.incarnation;
  if (expected === undefined || expected === '' || expected === from.incarnation) return false;
  if (comesFromLeader(message) || (message.type === 'voteRequest' && replica.leader === null)) return false;
  replica.emit({ type: 'identityConflict', peer: from.id, expected, actual: from.incarnation });
  return true;
}

/**
 * Whether the configuration here is from before this node got its data: it was let in anew, and has not caught up. Until
 * then it cannot say who is a member, and not even that it is one.
 */
export function precedesOwnData({ configuration, id, options }: RaftState): boolean {
  const known = memberOf(configuration, id)?.incarnation;
  return known !== undefined && known !== '' && known !== options.incarnation;
}

/** Who sends this was elected by a majority, and they knew whom. */
function comesFromLeader({ type }: ConsensusMessage): boolean {
  return (
    type === 'appendRequest' ||
    type === 'heartbeatRequest' ||
    type === 'snapshotRequest' ||
    type === 'timeoutNowRequest' ||
    type === 'readIndexResponse'
  );
}
