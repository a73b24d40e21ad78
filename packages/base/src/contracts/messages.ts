import type { Configuration, Member } from './configuration.js';
import type { EntryBlock } from './entry-block.js';

/** Requests a vote or, with `preVote`, asks whether one would be granted (thesis 9.6). */
export interface VoteRequest {
  readonly type: 'voteRequest';
  /** The candidate's term; for a pre-vote the term it would campaign in. */
  readonly term: number;
  readonly preVote: boolean;
  /**
   * Whether the leader asked for this election (TimeoutNow). Voters then take part although they have just heard from a
   * leader (thesis 4.2.3).
   */
  readonly transfer: boolean;
  readonly lastIndex: number;
  readonly lastTerm: number;
}

export interface VoteResponse {
  readonly type: 'voteResponse';
  /** The requested term for a granted pre-vote; otherwise the voter's own term. */
  readonly term: number;
  readonly preVote: boolean;
  readonly granted: boolean;
}

/** Entries to append after `prevIndex`; without blocks it only carries the commit index. */
export interface AppendRequest {
  readonly type: 'appendRequest';
  readonly term: number;
  readonly prevIndex: number;
  readonly prevTerm: number;
  /** The leader's commit index. */
  readonly commit: number;
  /** The leader's latest heartbeat round. The response echoes it, which confirms the round. */
  readonly round: number;
  /** Consecutive entries from `prevIndex + 1`. */
  readonly blocks: readonly EntryBlock[];
  /** The request carries only the commit index, so a follower that accepts it need not respond. */
  readonly isCommitOnly?: boolean;
}

export interface AppendResponse {
  readonly type: 'appendResponse';
  readonly term: number;
  readonly round: number;
  readonly accepted: boolean;
  /** Accepted: the log is durable and matches the leader's up to here. Rejected: the request's `prevIndex`. */
  readonly index: number;
  /** Rejected: the last position at which the follower's log can match the leader's (§5.3). Otherwise 0. */
  readonly hintIndex: number;
  readonly hintTerm: number;
}

export interface HeartbeatRequest {
  readonly type: 'heartbeatRequest';
  readonly term: number;
  /**
   * The leader's commit index, capped at the highest index that the receiver has acknowledged, since a heartbeat does
   * not compare the logs.
   */
  readonly commit: number;
  readonly round: number;
  /**
   * True if the leader needs no lease. The follower then need not promise to withhold its vote after this heartbeat.
   */
  readonly waivesLease?: boolean;
}

export interface HeartbeatResponse {
  readonly type: 'heartbeatResponse';
  readonly term: number;
  readonly round: number;
  /** For how many milliseconds after the heartbeat the sender will not vote or campaign. Leases depend on this. */
  readonly stickinessMs: number;
}

/** Describes a snapshot, without its data. */
export interface SnapshotMetadata {
  /** The last entry whose effects the snapshot contains, and its term. */
  readonly index: number;
  readonly term: number;
  /** The committed configuration as of `index`, and the index of its entry. */
  readonly configuration: Configuration;
  readonly configurationIndex: number;
  /** Cluster time of the entry at `index`. */
  readonly clusterTime: number;
  /** Bytes of the whole stream. */
  readonly size: number;
  /** CRC-32 of the whole stream. */
  readonly checksum: number;
  /** Wall-clock milliseconds. Informational. */
  readonly created: number;
}

/** One chunk of a snapshot. The first has offset 0; the last ends at `snapshot.size`. */
export interface SnapshotRequest {
  readonly type: 'snapshotRequest';
  readonly term: number;
  readonly round: number;
  readonly snapshot: SnapshotMetadata;
  readonly offset: number;
  readonly data: Uint8Array;
}

export interface SnapshotResponse {
  readonly type: 'snapshotResponse';
  readonly term: number;
  readonly round: number;
  /** The snapshot that this response refers to. */
  readonly snapshotIndex: number;
  /** The offset that the receiver wants next; the snapshot's size once it has everything. */
  readonly offset: number;
  /** The receiver's log now starts after this snapshot, or held its entries already. */
  readonly installed: boolean;
}

/** Tells the receiver to campaign at once (thesis 3.10). */
export interface TimeoutNowRequest {
  readonly type: 'timeoutNowRequest';
  readonly term: number;
}

/** Asks the leader for the index that a linearizable read must wait for (thesis 6.4). */
export interface ReadIndexRequest {
  readonly type: 'readIndexRequest';
  readonly term: number;
  /** Chosen by the sender, echoed in the response. */
  readonly id: number;
}

export interface ReadIndexResponse {
  readonly type: 'readIndexResponse';
  readonly term: number;
  readonly id: number;
  /** The read index, or 0 if the responder is not the leader. */
  readonly index: number;
}

/** Messages between the consensus modules of two nodes. Each carries the sender's term. */
export type ConsensusMessage =
  | VoteRequest
  | VoteResponse
  | AppendRequest
  | AppendResponse
  | HeartbeatRequest
  | HeartbeatResponse
  | SnapshotRequest
  | SnapshotResponse
  | TimeoutNowRequest
  | ReadIndexRequest
  | ReadIndexResponse;

/** Commands forwarded to the leader. Accepted or rejected as a whole. */
export interface ProposeRequest {
  readonly type: 'proposeRequest';
  readonly id: number;
  /** The request is rejected if the leader's term differs; 0 accepts any term. */
  readonly term: number;
  readonly commands: readonly ForwardedCommand[];
}

export interface ForwardedCommand {
  readonly data: Uint8Array;
  /** W3C `traceparent` of the caller, or empty. */
  readonly trace: string;
  /** Part of a client session: becomes an entry of type `session`. */
  readonly session: boolean;
}

/** The commands were appended from `firstIndex` on in `term`; or they were not, and `error` says why. */
export interface ProposeResponse {
  readonly type: 'proposeResponse';
  readonly id: number;
  readonly term: number;
  readonly firstIndex: number;
  /** Empty if accepted; otherwise the JSON form of a `RaftError`. Rejected commands were definitely not appended. */
  readonly error: string;
}

/** A call to another node's public API: membership, transfer and the like. Bodies are JSON. */
export interface CallRequest {
  readonly type: 'callRequest';
  readonly id: number;
  readonly method: string;
  readonly body: string;
}

export interface CallResponse {
  readonly type: 'callResponse';
  readonly id: number;
  readonly body: string;
  /** Empty on success; else the JSON form of a `RaftError`. */
  readonly error: string;
}

/** A proposed initial configuration, which all of its members must accept. */
export interface FormationProposal {
  /** Later proposals have higher ids. */
  readonly id: string;
  /** Empty if only the id matters: the sender rejects all proposals with a lower id. */
  readonly members: readonly Member[];
}

/**
 * The bootstrap protocol: `query` requests the receiver's state, `status` responds, `propose` asks it to accept the
 * proposal, and `commit` announces that all members have accepted it.
 */
export interface FormationMessage {
  readonly type: 'formation';
  readonly phase: 'query' | 'status' | 'propose' | 'commit';
  /** The sender has accepted nothing, has accepted `proposal`, or belongs to a cluster. */
  readonly state: 'fresh' | 'accepted' | 'formed';
  /** The proposal, or the highest one that the sender knows of and is part of; null if there is none. */
  readonly proposal: FormationProposal | null;
  /** The sender's initial members, or its current members, sorted. Learners other than the receiver may be missing. */
  readonly peers: readonly string[];
}

/** All messages between nodes. */
export type Message =
  ConsensusMessage | ProposeRequest | ProposeResponse | CallRequest | CallResponse | FormationMessage;

export type MessageType = Message['type'];

/**
 * Lanes prevent head-of-line blocking: `control` carries small, urgent messages (votes, heartbeats), `log` carries
 * entries, and `snapshot` carries bulk data. Order is preserved only within a lane.
 */
export type Lane = 'control' | 'log' | 'snapshot';

const lanes: Readonly<Record<MessageType, Lane>> = {
  voteRequest: 'control',
  voteResponse: 'control',
  appendRequest: 'log',
  appendResponse: 'log',
  heartbeatRequest: 'control',
  heartbeatResponse: 'control',
  snapshotRequest: 'snapshot',
  snapshotResponse: 'snapshot',
  timeoutNowRequest: 'control',
  readIndexRequest: 'control',
  readIndexResponse: 'control',
  proposeRequest: 'log',
  proposeResponse: 'log',
  callRequest: 'control',
  callResponse: 'control',
  formation: 'control',
};

/** The lane that a message travels in. */
export function laneOf(message: Message): Lane {
  return lanes[message.type];
}

/** Room reserved in a message for everything but its payload, such as per-entry fields. */
export const messageOverheadBytes = 64 * 1024;
