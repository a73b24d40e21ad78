import { NoLeaderError, NotLeaderError, RaftError, TimeoutError } from '@raft/base';
import type { Replica } from '../../consensus/replica.js';
import type { MessageLimit } from '../../log/message-limit.js';

/** The reason given to a caller whose command is rejected because the node is near its memory limit. */
export const memoryIsShort = 'the log and its queues are close to maxMemoryBytes';

/** Backpressure: the command was rejected before it reached a log. */
export function overloaded(why: string, retryAfterMs: number): RaftError {
  const message = `the command was rejected because ${why}; nothing happened, try again after ${retryAfterMs} ms`;
  return new RaftError('RAFT_OVERLOADED', message, { details: { retryAfterMs } });
}

/** Names the leader that this node knows, and the address of its transport. */
export function notLeader({ id, leader, configuration }: Replica): NotLeaderError {
  const member = configuration.members.find((candidate) => candidate.id === leader);
  const leaderAddress = member === undefined ? null : `${member.address}:${member.port}`;
  return new NotLeaderError({ nodeId: id, leaderId: leader, leaderAddress });
}

/** The error for callers that need this node to be the leader. */
export function leaderElsewhere(replica: Replica): RaftError {
  return replica.leader === null ? new NoLeaderError() : notLeader(replica);
}

/** The error for a command that was meant for another term's leader. */
export function fenced(wanted: number, actual: number): RaftError {
  const message = `the command was for term ${wanted}, but the leader is in term ${actual}; nothing happened`;
  return new RaftError('RAFT_TERM_MISMATCH', message, { details: { wanted, actual } });
}

/** The error for a deadline that passed while the command was queued, or waited for a leader. */
export function neverProposed(knowsLeader: boolean): RaftError {
  if (knowsLeader) {
    const message = 'the deadline passed before the command could be proposed; nothing happened, try again';
    return new TimeoutError(message, { retryable: true });
  }
  const message = 'no leader was elected before the deadline; nothing happened. Are a majority of the nodes up?';
  return new RaftError('RAFT_ELECTION_TIMEOUT', message);
}

/** The command was rejected before it entered a log. `where` names the leader, if the limit is that node's. */
export function tooLarge(bytes: number, maxCommandBytes: number, where?: string): RaftError {
  const whose = where === undefined ? 'the limit' : `the limit of the leader ${where}`;
  const next = 'split it up, or raise raft.max_command_bytes (maxCommandBytes of a RaftNode) on every member';
  const message = `the command has ${bytes} bytes, and ${whose} is ${maxCommandBytes}; ${next}`;
  return new RaftError('RAFT_COMMAND_TOO_LARGE', message, { details: { bytes, maxCommandBytes } });
}

/** The command was rejected before it entered a log, because a member could not receive it. */
export function unreceivable(bytes: number, { member, messageBytes, payloadBytes }: MessageLimit): RaftError {
  const what = `the command has ${bytes} bytes, but member ${member} receives messages of ${messageBytes} bytes, which hold ${payloadBytes}`;
  const next =
    'Split the command, or raise transport.max_message_size (maxMessageBytes of a transport) on every member';
  return new RaftError('RAFT_COMMAND_TOO_LARGE', `${what}. ${next}`, {
    details: { bytes, maxCommandBytes: payloadBytes, member },
  });
}

/** A leader sends to a removed member until that has the news. Meanwhile the member still forwards its callers' requests. */
export function removedSender(id: string): RaftError {
  const message = `node '${id}' was removed from this cluster; nothing happened, use a member`;
  return new RaftError('RAFT_NODE_REMOVED', message, { details: { nodeId: id }, fatal: false });
}
