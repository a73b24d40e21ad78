import { LeadershipLostError, type RaftError } from '@raft/base';
import { Rejection } from '../../sessions/rejection.js';
import type { Calls } from '../loop/pending-calls.js';
import type { ProposalMetrics } from '../telemetry/proposal-metrics.js';
import { type ApplyCall, stoppedBeforeResult, unsettled } from './apply-call.js';

/** Calls whose commands are at consecutive indexes of one term. */
interface Batch<R> {
  readonly firstIndex: number;
  readonly term: number;
  readonly calls: readonly ApplyCall<R>[];
  /** The size of the batch's commands, while they count against the node's limit of bytes. */
  bytes: number;
  /** When the calls are abandoned because their leader is gone; Infinity while it is the leader. */
  giveUpAt: number;
  /** All of the batch's calls had settled at the last sweep. */
  hasNoCallers?: true;
  /** The batch was committed at its `giveUpAt`, so its calls no longer count against the node's limit of pending calls. */
  isSetAside?: true;
}

function lastIndexOf<R>({ firstIndex, calls }: Batch<R>): number {
  return firstIndex + calls.length - 1;
}

function bytesOf(parts: readonly { readonly bytes: number }[]): number {
  let sum = 0;
  for (const { bytes } of parts) sum += bytes;
  return sum;
}

function uncount<R>(calls: readonly ApplyCall<R>[]): void {
  for (const call of calls) call.setUnapplied(false);
}

function isBefore<R>(one: Batch<R>, other: Batch<R>): boolean {
  return one.term < other.term || (one.term === other.term && one.firstIndex < other.firstIndex);
}

/**
 * Calls whose commands a leader has appended. Each is settled by the entry applied at its index *and* term. A lagging
 * node has very many, so an apply examines only the oldest batches.
 */
export class AppendedProposals<R> {
  /** Sorted by term, then index, so the next applied entries always concern the first batches. */
  private all: Batch<R>[] = [];
  /** The sum of the batches' `bytes`. */
  bytes = 0;
  /** The bytes of the batches that were applied since the start. */
  appliedBytes = 0;
  /** The term for which `mayRepeatIn` was last false, so that a long backlog is examined only once. */
  private clearTerm = 0;

  constructor(
    private readonly calls: Calls,
    private readonly proposalMetrics: ProposalMetrics,
    /** The call's command was not applied, or its outcome is unknown. */
    private readonly lose: (call: ApplyCall<R>, error: RaftError) => void,
    /** How long an entry of any member takes to apply. */
    private readonly usualMs: () => number,
    private readonly isCommitted: (index: number, term: number) => boolean,
  ) {}

  /** The node stops. Rejects the calls whose commands are committed, which must not be told that they may still commit. */
  rejectCommitted(why: RaftError): void {
    let error: RaftError | undefined;
    for (const { firstIndex, term, calls } of this.all) {
      for (const [i, call] of calls.entries()) {
        if (call.settled || !this.isCommitted(firstIndex + i, term)) continue;
        error ??= stoppedBeforeResult(why, 'the command is committed, but this node has no result for it');
        this.calls.reject(call, error);
      }
    }
  }

  get batches(): readonly Batch<R>[] {
    return this.all;
  }

  /** Whether the next batch to be applied is past its `giveUpAt`, so that its bytes no longer count. */
  isOverdue(now: number): boolean {
    return (this.all[0]?.giveUpAt ?? Number.POSITIVE_INFINITY) <= now;
  }

  add(firstIndex: number, term: number, calls: readonly ApplyCall<R>[]): void {
    const batch = { firstIndex, term, calls, bytes: bytesOf(calls), giveUpAt: Number.POSITIVE_INFINITY };
    this.bytes += batch.bytes;
    if (term < this.clearTerm) this.clearTerm = 0;
    for (const call of calls) call.setUnapplied(true);
    let at = this.all.length;
    // The leader's responses may arrive out of order.
    while (at > 0 && isBefore(batch, this.all[at - 1]!)) at--;
    this.all.splice(at, 0, batch);
  }

  /**
   * Drops the batches whose calls have all settled, so that their bytes keep no pending command out of the log. With
   * `countsWork`, ordinary batches stay, because the state machine has yet to apply them. The work window bounds their number.
   */
  sweep(countsWork: boolean): void {
    const kept: Batch<R>[] = [];
    for (const batch of this.all) {
      if (batch.calls.every(({ settled }) => settled)) batch.hasNoCallers = true;
      if (batch.hasNoCallers !== true || (countsWork && batch.calls[0]?.isUrgent === false)) kept.push(batch);
      else uncount(batch.calls);
    }
    this.keep(kept);
  }

  private keep(batches: Batch<R>[]): void {
    this.all = batches;
    this.bytes = bytesOf(batches);
  }

  /**
   * Whether a command of a term before `term` may yet be lost and proposed again. A committed command has its place in
   * the order, and would be repeated only as a duplicate.
   */
  mayRepeatIn(term: number): boolean {
    if (term === this.clearTerm) return false;
    for (const batch of this.all) {
      if (batch.term >= term) break;
      if (this.isCommitted(lastIndexOf(batch), batch.term)) continue;
      if (batch.calls.some((call) => !call.settled && call.isRepeatableIn(term))) return true;
    }
    this.clearTerm = term;
    return false;
  }

  /**
   * Removes the batches past their `giveUpAt`, and returns their calls. A committed batch only waits for this node's state
   * machine, so such batches stay, up to about `maxSetAside` calls. They take no room from later commands.
   */
  giveUp(now: number, term: number, maxSetAside: number): readonly ApplyCall<R>[] {
    const kept: Batch<R>[] = [];
    const over: Batch<R>[] = [];
    let room = maxSetAside;
    for (const batch of this.all) {
      const isDue = batch.giveUpAt <= now;
      if (isDue && room > 0 && this.isCommitted(lastIndexOf(batch), batch.term)) this.setAside(batch, term);
      if (batch.isSetAside) room -= batch.calls.filter(({ settled }) => !settled).length;
      (isDue && !batch.isSetAside ? over : kept).push(batch);
    }
    this.keep(kept);
    for (const { calls } of over) uncount(calls);
    return over.flatMap(({ calls }) => calls);
  }

  private setAside(batch: Batch<R>, term: number): void {
    batch.isSetAside = true;
    batch.bytes = 0;
    // A session's command is proposed again if a snapshot replaces its entry.
    for (const call of batch.calls) if (!call.isRepeatableIn(term)) this.calls.release(call);
  }

  /** Whether the entries from `first` to `last`, all of `term`, settle any of the pending calls. */
  concerns(first: number, last: number, term: number): boolean {
    const next = this.all[0];
    if (next === undefined || next.term > term) return false;
    return next.term < term || (next.firstIndex <= last && lastIndexOf(next) >= first);
  }

  /** The entries from `first` on, all of `term`, are applied with these results, and took these times. */
  applied(first: number, term: number, results: readonly (R | Rejection)[], durationsMs: readonly number[] = []): void {
    const last = first + results.length - 1;
    let done = 0;
    for (; done < this.all.length; done++) {
      const batch = this.all[done]!;
      if (batch.term > term || (batch.term === term && batch.firstIndex > last)) break;
      // Terms never decrease along the log, so no entry of an older term can follow.
      if (batch.term < term) this.overwritten(batch, term);
      else this.settle(batch, first, results, durationsMs);
      if (batch.term === term && lastIndexOf(batch) > last) break;
    }
    if (done === 0) return;
    const ended = this.all.splice(0, done);
    for (const { calls } of ended) uncount(calls);
    const bytes = bytesOf(ended);
    this.bytes -= bytes;
    this.appliedBytes += bytes;
  }

  private settle(
    { firstIndex, term, calls }: Batch<R>,
    first: number,
    results: readonly (R | Rejection)[],
    durationsMs: readonly number[],
  ): void {
    const from = Math.max(first, firstIndex);
    const to = Math.min(first + results.length, firstIndex + calls.length) - 1;
    const openedAt = calls[from - firstIndex]?.openedAt;
    if (openedAt !== undefined && to >= from) this.proposalMetrics.finished(to - from + 1, openedAt);
    for (let index = from; index <= to; index++) {
      const call = calls[index - firstIndex]!;
      const result = results[index - first]!;
      call.setUnapplied(false);
      // A retry may be a duplicate, which costs nothing whatever its kind does.
      const ms = durationsMs[index - first] ?? 0;
      if (!call.isInDoubt) call.cost?.add(ms);
      else if (call.cost?.isOfRetries === true) call.cost.add(Math.max(ms, this.usualMs()));
      if (result instanceof Rejection) this.calls.reject(call, result.error);
      else this.calls.resolve(call, { value: result, index, term });
    }
  }

  /**
   * Reports the batch's pending calls as not applied. An entry of the later term `by` was applied before theirs, so
   * theirs can never commit.
   */
  private overwritten({ term, calls }: Batch<R>, by: number): void {
    const error = overwritten(term, by);
    for (const call of calls) if (!call.settled) this.lose(call, error);
  }

  /** A snapshot replaced the entries up to `index`, so their outcomes are unknown. */
  skipped(index: number): void {
    const error = unsettled(LeadershipLostError, 'a snapshot replaced the entry before its result was known');
    const rest: Batch<R>[] = [];
    for (const batch of this.all) {
      const count = Math.max(0, index + 1 - batch.firstIndex);
      const replaced = batch.calls.slice(0, count);
      uncount(replaced);
      for (const call of replaced) this.lose(call, error);
      // Keep only the remaining calls, so that none is reported as lost twice.
      if (count === 0) rest.push(batch);
      else if (count < batch.calls.length) {
        rest.push({ ...batch, firstIndex: index + 1, calls: batch.calls.slice(count) });
      }
    }
    this.keep(rest);
  }
}

function overwritten(proposedIn: number, committedIn: number): RaftError {
  const what = `the command of term ${proposedIn} was replaced by an entry of term ${committedIn}`;
  const message = `${what}: it was not applied and never will be; try again`;
  return new LeadershipLostError(message, { indeterminate: false, retryable: true });
}
