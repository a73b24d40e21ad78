import type { SnapshotRequest } from '@raft/base';
import { hasSnapshotEntries, respondToSnapshot } from '../rules/install-snapshot.js';
import { onLeaderMessage } from '../rules/leader-contact.js';
import type { RaftState } from '../state/raft-state.js';

/** Passes a chunk of the leader's snapshot on for storing, unless this node already has its entries (§7). */
export function handleSnapshotRequest(replica: RaftState, from: string, message: SnapshotRequest): void {
  onLeaderMessage(replica, from);
  if (hasSnapshotEntries(replica, message.snapshot)) {
    respondToSnapshot(replica, from, {
      snapshotIndex: message.snapshot.index,
      offset: message.snapshot.size,
      installed: true,
    });
    return;
  }
  if (replica.installing !== null) return;
  replica.outbox.chunks.push({ from, request: message });
}
