/** What a consumer sends and gets. */
import type { KvCondition } from '@raft/kv';
import type { KvClaimedJob, KvQueueAction, KvQueueResult, QueueTxnStep } from '@raft/kv/internal';

/** The minimum timeout of a claim. Giving up on a claim that was applied would count as a stall of its job. */
export const leastClaimTimeoutMs = 30_000;
/**
 * The timeout of the command that unregisters an idle consumer. It can be short, because a failure only delays one job
 * briefly.
 */
export const leaveWithinMs = 1_000;

/**
 * The jobs that one claim has obtained. `token` is the claim's log index, which a worker must present to acknowledge
 * them. `sentAt` is when the claim was sent, so its lease lasts at least its TTL from then.
 */
export interface Claim {
  readonly jobs: readonly KvClaimedJob[];
  readonly token: number;
  readonly lease: string;
  readonly sentAt: number;
}

/** A step that ends or extends a delivery. */
export type Ending = Exclude<
  Extract<KvQueueAction, { readonly token: number }>,
  { readonly action: 'excuse' | 'progress' }
>;

export interface ClaimOptions {
  /** Applied before the claim, in the same command. */
  readonly endings?: readonly Ending[];
  /**
   * A suspect is a job that may crash its worker. `pass` skips all suspects, and `one` claims at most one. By default,
   * suspects are claimed like other jobs.
   */
  readonly stalled?: 'pass' | 'one';
  /** Gets the results of `endings`, and then that of the claim. */
  onResults?(results: readonly KvQueueResult[]): void;
}

export interface Finish {
  readonly ending: Ending;
  /** Applied atomically with `ending`, and only if the delivery is valid. */
  readonly steps: readonly QueueTxnStep[];
  /**
   * Conditions that must hold besides the delivery being valid. If one fails, nothing changes and the delivery
   * continues.
   */
  readonly conditions?: readonly KvCondition<unknown>[];
  /** If above 0, the same command registers the consumer as waiting for this many jobs, which saves an empty claim. */
  readonly wants: number;
}

export interface FinishResult {
  readonly isValid: boolean;
  /** One of the `conditions` has failed. */
  readonly isConflict?: boolean;
  /** The log index of the command. */
  readonly index?: number;
  /** Why the map has not kept the job's result. */
  readonly dropped?: string | undefined;
  /** The consumer is now registered as idle, and must call `claim` or `leave`. */
  readonly isInLine: boolean;
}
