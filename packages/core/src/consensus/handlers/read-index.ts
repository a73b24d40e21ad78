import type { ReadIndexRequest, ReadIndexResponse } from '@raft/base';
import { isConfirmedBy, requestRead } from '../rules/read-index.js';
import type { RaftState } from '../state/raft-state.js';

export function handleReadIndexRequest(replica: RaftState, from: string, { id, term }: ReadIndexRequest): void {
  requestRead(replica, { from, id }, term === replica.term && isConfirmedBy(replica, from));
}

export function handleReadIndexResponse(replica: RaftState, { id, index }: ReadIndexResponse): void {
  replica.outbox.reads.push({ id, index: index === 0 ? null : index });
}
