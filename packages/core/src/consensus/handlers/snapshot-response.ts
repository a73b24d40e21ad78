import type { SnapshotResponse } from '@raft/base';
import type { RaftState } from '../state/raft-state.js';

/** A follower requests the next chunk, or has installed the snapshot and can receive entries again. */
export function handleSnapshotResponse(replica: RaftState, from: string, message: SnapshotResponse): void {
  const { leadership, time } = replica;
  const progress = leadership?.progress.get(from);
  if (leadership === null || progress === undefined) return;
  progress.lastContact = time.now;
  progress.snapshotOffset = message.offset;
  replica.outbox.snapshotResponses.push({ from, response: message });
  if (!message.installed) return;
  progress.match = Math.max(progress.match, message.snapshotIndex);
  progress.next = Math.max(progress.next, progress.match + 1);
  leadership.commitMayAdvance = true;
  if (progress.state === 'snapshot') progress.becomeProbe();
}
