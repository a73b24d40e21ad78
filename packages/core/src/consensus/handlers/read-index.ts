import type { ReadIndexRequest, ReadIndexResponse } from '../../contracts/messages.js';
import { requestRead } from '../rules/read-index.js';
import type { RaftState } from '../state/raft-state.js';

export function handleReadIndexRequest(replica: RaftState, from: string, { id }: ReadIndexRequest): void {
  requestRead(replica, { from, id });
}

export function handleReadIndexResponse(replica: RaftState, { id, index }: ReadIndexResponse): void {
  replica.outbox.reads.push({ id, index: index === 0 ? null : index });
}
