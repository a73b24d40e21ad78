import type { ConsensusMessage } from '@raft/base';
import { countElection } from '../rules/election-backoff.js';
import { becomeFollower } from '../rules/roles.js';
import type { RaftState } from '../state/raft-state.js';
import { handleAppendRequest } from './append-request.js';
import { handleAppendResponse } from './append-response.js';
import { handleHeartbeatRequest } from './heartbeat-request.js';
import { handleHeartbeatResponse } from './heartbeat-response.js';
import { handleReadIndexRequest, handleReadIndexResponse } from './read-index.js';
import { handleSnapshotRequest } from './snapshot-request.js';
import { handleSnapshotResponse } from './snapshot-response.js';
import { rejectStale } from './stale-term.js';
import { handleTimeoutNow } from './timeout-now.js';
import { handleVoteRequest, isSticky } from './vote-request.js';
import { handleVoteResponse } from './vote-response.js';

/** Compares terms first (§5.1), then passes the message to its handler. */
export function dispatch(replica: RaftState, from: string, message: ConsensusMessage): void {
  // Read index messages are valid across terms: a request of an older term is answered after a heartbeat round.
  if (message.type === 'readIndexResponse') {
    handleReadIndexResponse(replica, message);
    return;
  }
  if (message.term > replica.term && !takesTerm(replica, from, message)) return;
  if ((message.type === 'voteRequest' || message.type === 'voteResponse') && !message.preVote) {
    countElection(replica, from);
  }
  if (message.term < replica.term) {
    if (message.type === 'readIndexRequest') handleReadIndexRequest(replica, from, message);
    else rejectStale(replica, from, message);
    return;
  }
  handle(replica, from, message);
}

function handle(replica: RaftState, from: string, message: ConsensusMessage): void {
  switch (message.type) {
    case 'voteRequest':
      return handleVoteRequest(replica, from, message);
    case 'voteResponse':
      return handleVoteResponse(replica, from, message);
    case 'appendRequest':
      return handleAppendRequest(replica, from, message);
    case 'appendResponse':
      return handleAppendResponse(replica, from, message);
    case 'heartbeatRequest':
      return handleHeartbeatRequest(replica, from, message);
    case 'heartbeatResponse':
      return handleHeartbeatResponse(replica, from, message);
    case 'snapshotRequest':
      return handleSnapshotRequest(replica, from, message);
    case 'snapshotResponse':
      return handleSnapshotResponse(replica, from, message);
    case 'readIndexRequest':
      return handleReadIndexRequest(replica, from, message);
    case 'timeoutNowRequest':
      return handleTimeoutNow(replica, from);
    case 'readIndexResponse':
      return;
    default:
      return assertNever(message);
  }
}

/** Adopts a newer term, except from a pre-vote or an ignored candidate. False: the message needs no more handling. */
function takesTerm(replica: RaftState, from: string, message: ConsensusMessage): boolean {
  if (message.type === 'voteRequest') {
    if (message.preVote) {
      handleVoteRequest(replica, from, message);
      return false;
    }
    if (replica.ignoresElectionsOf(from) || (!message.transfer && isSticky(replica))) return false;
  }
  if (message.type === 'voteResponse' && message.preVote && message.granted) {
    handleVoteResponse(replica, from, message);
    return false;
  }
  const leads =
    message.type === 'appendRequest' || message.type === 'heartbeatRequest' || message.type === 'snapshotRequest';
  becomeFollower(replica, message.term, leads ? from : null, `saw term ${message.term}`);
  return true;
}

function assertNever(message: never): never {
  throw new TypeError(`unknown message ${JSON.stringify(message)}`);
}
