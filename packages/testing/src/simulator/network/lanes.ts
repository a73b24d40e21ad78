import type { Lane } from '@raft/base/helpers';
import type { Message, MessageType } from '@raft/core';

/** The simulator's own copy of the contract's lanes. */
const lanes: Partial<Record<MessageType, Lane>> = {
  appendRequest: 'log',
  appendResponse: 'log',
  proposeRequest: 'log',
  proposeResponse: 'log',
  snapshotRequest: 'snapshot',
  snapshotResponse: 'snapshot',
};

export function laneOf(message: Message): Lane {
  return lanes[message.type] ?? 'control';
}
