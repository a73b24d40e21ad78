import type { RaftErrorCode } from '../contracts/errors.js';
import type { RaftEvent } from './events.js';
import type { Consistency } from './types.js';

/** Entries from `from` to `to`, inclusive. */
export interface EntryRange {
  readonly from: number;
  readonly to: number;
}

/** One write that the storage has made durable. */
export interface DurableWrite {
  readonly durationMs: number;
  /** Bytes of log entries; 0 when only the term, a vote or a compaction was written. */
  readonly bytes: number;
  readonly entries: number;
}

/** One append request sent to a follower. */
export interface SentAppend {
  readonly peer: string;
  readonly bytes: number;
  readonly entries: number;
}

/** A follower has persisted all entries up to `index`. */
export interface AcknowledgedAppend {
  readonly peer: string;
  readonly index: number;
  /** The time from sending the newest of these entries until the follower's acknowledgement arrived. */
  readonly roundTripMs: number;
}

/** Applied entries that belong to one write of the leader. */
export interface AppliedBatch extends EntryRange {
  /** True if the entries were in this node's log before it started. Otherwise absent. */
  readonly isReplay?: boolean;
  readonly durationMs: number;
}

/** Calls of `apply` on this node. */
export interface CallBatch {
  readonly commands: number;
}

/** Calls of `apply` on this node whose commands were committed and applied. */
export interface FinishedCalls extends CallBatch {
  /** The time from the `apply` call to its result, for the slowest call of the batch. */
  readonly durationMs: number;
}

/** Calls of `apply` on this node that failed. */
export interface FailedCalls extends CallBatch {
  /** The error code, or `aborted` if the caller's signal ended the call. */
  readonly reason: RaftErrorCode | 'aborted';
}

export interface FinishedRead {
  readonly consistency: Consistency;
  readonly durationMs: number;
  /** Null on success. `other`: the caller's signal ended the read, or the state machine threw. */
  readonly error: RaftErrorCode | 'other' | null;
}

/**
 * One step of a command that has a trace or a request id.
 *
 * - `forward`: round trip from the called node to the leader, if they differ.
 * - `append`: write to this node's disk.
 * - `replicate`: round trip from the leader to the disk of `peer`.
 * - `commit`: from the leader's append until this node learns that the entry is committed.
 * - `apply`: applied by this node's state machine, with the rest of its batch.
 */
export interface TracedStep {
  readonly step: 'forward' | 'append' | 'replicate' | 'commit' | 'apply';
  /** The W3C `traceparent` that was given to `apply`; empty when only a request id was. */
  readonly trace: string;
  /** Empty when none was given. */
  readonly requestId: string;
  readonly index: number;
  readonly term: number;
  /** The follower for `replicate`, the leader for `forward`, otherwise null. */
  readonly peer: string | null;
  /** Wall-clock milliseconds. */
  readonly startedAt: number;
  readonly durationMs: number;
}

export type SpanAttributes = Readonly<Record<string, string | number | boolean>>;

/** A long-running operation that starts now. */
export interface ObservedSpan {
  readonly name: 'election' | 'snapshot' | 'membership';
  readonly attributes: SpanAttributes;
}

/** The result of a span. */
export interface SpanEnd {
  readonly attributes: SpanAttributes;
  /** Null on success. */
  readonly error: string | null;
}

/**
 * Receives a node's activity as it happens, for metrics and traces. For current values, see `stats()` and
 * `clusterInfo()`.
 *
 * Every method is optional, and an omitted one costs nothing. Methods are called synchronously, once per batch and
 * never per entry, so they must return quickly. An exception is logged and does not affect the node.
 */
export interface Observer {
  /** Every event, including those that `silentEvents` hides from listeners. */
  happened?(event: RaftEvent): void;
  written?(write: DurableWrite): void;
  appendSent?(append: SentAppend): void;
  appendAcknowledged?(append: AcknowledgedAppend): void;
  committed?(entries: EntryRange): void;
  applied?(batch: AppliedBatch): void;
  /** Commands submitted to this node were appended to the leader's log, locally or after forwarding. */
  callsAccepted?(calls: CallBatch): void;
  callsFinished?(calls: FinishedCalls): void;
  callsFailed?(calls: FailedCalls): void;
  readFinished?(read: FinishedRead): void;
  /** Commands with a `trace` or a `requestId` that completed this step together. */
  traced?(steps: readonly TracedStep[]): void;
  /** A span starts. The returned function is called when it ends, unless the node stops first. */
  spanBegan?(span: ObservedSpan): (end: SpanEnd) => void;
}
