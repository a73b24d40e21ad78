import type { ConsensusMessage } from '@raft/base';
import { memberOf } from '../../log/configuration.js';
import type { PeerIdentity } from '../state/peer-identity.js';
import type { RaftState } from '../state/raft-state.js';

/**
 * Whether to ignore a message because of an incarnation mismatch: the sender uses a member's id with different storage,
 * so it may have lost its hard state. Its votes and acknowledgements never count. But this node's configuration may be
 * stale and the member re-added since, so its messages as leader are accepted, as are its vote requests while there is
 * no leader.
 */
export function hasOtherIncarnation(replica: RaftState, from: PeerIdentity, message: ConsensusMessage): boolean {
  const expected = memberOf(replica.configuration, from.id)?.incarnation;
  if (expected === undefined || expected === '' || expected === from.incarnation) return false;
  if (comesFromLeader(message) || (message.type === 'voteRequest' && replica.leader === null)) return false;
  replica.emit({ type: 'identityConflict', peer: from.id, expected, actual: from.incarnation });
  return true;
}

/**
 * Whether the local configuration predates this node's incarnation: it was readmitted as a learner and has not caught
 * up. Until it has, it does not know the membership, including its own.
 */
export function precedesOwnData({ configuration, id, options }: RaftState): boolean {
  const known = memberOf(configuration, id)?.incarnation;
  return known !== undefined && known !== '' && known !== options.incarnation;
}

/** The sender of such a message was elected by a majority, which checked its incarnation. */
function comesFromLeader({ type }: ConsensusMessage): boolean {
  return (
    type === 'appendRequest' ||
    type === 'heartbeatRequest' ||
    type === 'snapshotRequest' ||
    type === 'timeoutNowRequest' ||
    type === 'readIndexResponse'
  );
}
