/** Which messages a peer that is in doubt may get. */
import type { Message } from '@raft/base';
import type { AdmissionRequest } from '../../loop/peer-payloads.js';

const leaderRequests: ReadonlySet<Message['type']> = new Set([
  'voteRequest',
  'appendRequest',
  'heartbeatRequest',
  'snapshotRequest',
  'timeoutNowRequest',
]);

export function isProbe(message: Message): boolean {
  return message.type === 'callRequest' && message.method === 'identify';
}

/** A response has no effect on a process that did not ask, because request ids are random in each boot. */
export function isHarmless(message: Message): boolean {
  return message.type === 'callResponse' || isProbe(message);
}

/**
 * Whether the message could make its receiver follow this node, or record the boot of another node, which may be a copy.
 * Other requests are not among these, because a removed node learns of its removal from them.
 */
export function binds(message: Message, self: string): boolean {
  if (message.type !== 'callRequest') return leaderRequests.has(message.type);
  return message.method === 'admit' && (JSON.parse(message.body) as AdmissionRequest).id !== self;
}

/**
 * A late request for a vote could disturb a leader that this node has heard from since. Entries may be lent to the state
 * machine once `send` has returned, which can modify them. Consensus sends both again.
 */
export function canWait(message: Message): boolean {
  return message.type !== 'voteRequest' && !(message.type === 'appendRequest' && message.blocks.length > 0);
}
