import type {
  ConsensusMessage,
  EntryBlock,
  Role,
  SnapshotMetadata,
  SnapshotRequest,
  SnapshotResponse,
} from '@raft/base';
import type { LogPosition } from '../../log/terms.js';

/** Term and vote (§5). They are stored as one record, so they are always updated together. */
export interface HardState {
  readonly term: number;
  /** The candidate voted for in `term`, or null. */
  readonly vote: string | null;
}

/**
 * One atomic, synced write. Its parts take effect in this order: hard state, snapshot, truncation, blocks, compaction.
 */
export interface LogWrite {
  /** Passed back to `persisted`. Writes are numbered from 1 and made one at a time. */
  readonly id: number;
  readonly hardState: HardState | null;
  /** A snapshot that replaces the entire log. Its data are already stored. */
  readonly install: SnapshotMetadata | null;
  /** Entries from here on are removed before `blocks` are added; null when none are. */
  readonly truncateFrom: number | null;
  readonly blocks: readonly EntryBlock[];
  /** The end of the log once all of this is written. */
  readonly end: LogPosition;
  /** Entries up to here are no longer needed; null when nothing was compacted. */
  readonly compactTo: LogPosition | null;
}

export interface OutgoingMessage {
  readonly to: string;
  readonly message: ConsensusMessage;
}

/** Entries that left the cache and that a follower needs. */
export interface LogReadRequest {
  readonly peer: string;
  readonly from: number;
  readonly maxEntries: number;
  readonly maxBytes: number;
}

/** The result of `readIndex`: serve the read once `index` is applied; null if no read index could be obtained. */
export interface ReadResult {
  readonly id: number;
  readonly index: number | null;
}

export interface IncomingChunk {
  readonly from: string;
  readonly request: SnapshotRequest;
}

export interface ReceivedSnapshotResponse {
  readonly from: string;
  readonly response: SnapshotResponse;
}

export type ReplicaEvent =
  | { readonly type: 'role'; readonly from: Role; readonly to: Role; readonly term: number; readonly reason: string }
  | { readonly type: 'leader'; readonly leader: string | null; readonly term: number }
  | {
      readonly type: 'elected';
      readonly term: number;
      readonly votesReceived: number;
      readonly votesTotal: number;
      readonly electionDurationMs: number;
    }
  /** No contact with a leader for an election timeout. */
  | { readonly type: 'electionTimeout' }
  /** The follower has given up on its leader because the transport reported it as down, before the election timeout. */
  | { readonly type: 'leaderDown'; readonly leader: string }
  | { readonly type: 'diskStalled'; readonly sinceMs: number }
  | { readonly type: 'loopStalled'; readonly lateMs: number }
  /** Entry `index` has not reached `peers`, and cannot commit without them. */
  | {
      readonly type: 'commitStalled';
      readonly sinceMs: number;
      readonly index: number;
      readonly peers: readonly string[];
    }
  | { readonly type: 'electionFailed'; readonly term: number }
  | { readonly type: 'truncated'; readonly from: number; readonly to: number }
  | { readonly type: 'configuration'; readonly index: number }
  | { readonly type: 'configurationCommitted'; readonly index: number }
  /** A peer acknowledged an index beyond the leader's log, so its log belongs to another cluster. */
  | { readonly type: 'foreignLog'; readonly peer: string; readonly index: number }
  | { readonly type: 'transferFailed'; readonly target: string; readonly reason: 'timeout' | 'notVoter' }
  | { readonly type: 'identityConflict'; readonly peer: string; readonly expected: string; readonly actual: string };

/**
 * The effects of the inputs so far. Execute send, write and apply in that order, and the rest in any order. Nothing in
 * `messages` depends on a write that is not yet durable.
 */
export interface Effects {
  readonly messages: readonly OutgoingMessage[];
  readonly write: LogWrite | null;
  /** Entries up to here are committed and durable here: apply them. */
  readonly applyTo: number;
  readonly reads: readonly ReadResult[];
  readonly logReads: readonly LogReadRequest[];
  /**
   * The followers to which sending the latest snapshot should now begin. A follower is not listed again while that send
   * lasts.
   */
  readonly snapshotsWanted: readonly string[];
  readonly chunks: readonly IncomingChunk[];
  readonly snapshotResponses: readonly ReceivedSnapshotResponse[];
  readonly events: readonly ReplicaEvent[];
  /** Deferred work should not wait for the next input: drain again in the next event-loop iteration. */
  readonly again: boolean;
}
