import type { RaftErrorCode } from '../contracts/errors.js';
import type { RaftEvent } from './events.js';
import type { Consistency } from './types.js';

/** Entries from `from` to `to`, both included. */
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

/** Entries on their way to one follower, in one message. */
export interface SentAppend {
  readonly peer: string;
  readonly bytes: number;
  readonly entries: number;
}

/** A follower has everything up to `index` on its disk. */
export interface AcknowledgedAppend {
  readonly peer: string;
  readonly index: number;
  /** From sending the newest of these entries to the acknowledgement. */
  readonly roundTripMs: number;
}

/** Entries that the state machine has applied, out of one write of the leader. */
export interface AppliedBatch extends EntryRange {
  readonly durationMs: number;
}

/** Calls of `apply` on this node. */
export interface CallBatch {
  readonly commands: number;
}

/** Calls of `apply` on this node whose commands were committed and applied. */
export interface FinishedCalls extends CallBatch {
  /** From the call to its result, of the one that waited longest. */
  readonly durationMs: number;
}

/** Calls of `apply` on this node that have ended with an error. */
export interface FailedCalls extends CallBatch {
  /** The code of the error, or `aborted` when the caller's signal has ended it. */
  readonly reason: RaftErrorCode | 'aborted';
}

export interface FinishedRead {
  readonly consistency: Consistency;
  readonly durationMs: number;
  /** Null when the read has succeeded. `other`: the caller's signal has ended it, or the state machine has thrown. */
  readonly error: RaftErrorCode | 'other' | null;
}

/**
 * One step of a command that was given a trace or a request id.
 *
 * - `forward`: from the node that was called to the leader and back, when these are two.
 * - `append`: written to this node's disk.
 * - `replicate`: from the leader to the disk of `peer` and back.
 * - `commit`: from its place in the leader's log to the knowledge of this node that it is committed.
 * - `apply`: applied by this node's state machine, together with what was written with it.
 */
export interface TracedStep {
  readonly step: 'forward' | 'append' | 'replicate' | 'commit' | 'apply';
  /** The W3C `traceparent` that was given to `apply`; empty when only a request id was. */
  readonly trace: string;
  /** Empty when none was given. */
  readonly requestId: string;
  readonly index: number;
  readonly term: number;
  /** The follower, of `replicate`; the leader, of `forward`; else null. */
  readonly peer: string | null;
  /** Wall-clock milliseconds. */
  readonly startedAt: number;
  readonly durationMs: number;
}

export type SpanAttributes = Readonly<Record<string, string | number | boolean>>;

/** Something that takes a while, and begins now. */
export interface ObservedSpan {
  readonly name: 'election' | 'snapshot' | 'membership';
  readonly attributes: SpanAttributes;
}

/** How it ended. */
export interface SpanEnd {
  readonly attributes: SpanAttributes;
  /** Null when it has succeeded. */
  readonly error: string | null;
}

/**
 * Hears what a node does as it happens: for metrics and traces. Figures of a moment are in `stats()` and `clusterInfo()`.
 *
 * Every method is optional, and what nobody asks for costs nothing. Each is called once for a batch, never for each entry,
 * within the node's own turn of the event loop: count and return. One that throws is logged and harms nobody.
 */
export interface Observer {
  /** Every event, also those that `silentEvents` keeps from listeners. */
  happened?(event: RaftEvent): void;
  written?(write: DurableWrite): void;
  appendSent?(append: SentAppend): void;
  appendAcknowledged?(append: AcknowledgedAppend): void;
  committed?(entries: EntryRange): void;
  applied?(batch: AppliedBatch): void;
  /** Commands of this node's callers were appended to the leader's log, here or elsewhere. */
  callsAccepted?(calls: CallBatch): void;
  callsFinished?(calls: FinishedCalls): void;
  callsFailed?(calls: FailedCalls): void;
  readFinished?(read: FinishedRead): void;
  /** Only for commands that were given a `trace` or a `requestId`: those that took this step together. */
  traced?(steps: readonly TracedStep[]): void;
  /** Something begins. What is returned is called at its end, unless the node ends first. */
  spanBegan?(span: ObservedSpan): (end: SpanEnd) => void;
}
