import { LeadershipLostError, type RaftError, type Timer } from '@raft/base';
import type { ContextWith } from '../shared/shared-parts.js';
import { type ApplyCall, unsettled } from './apply-call.js';
import { type Forwarded, Forwarder } from './forwarder.js';
import { ProposalQueue } from './proposal-queue.js';

/** A queue of commands that are appended in order, and the batch of that queue which is on its way to the leader. */
export interface Lane<R> {
  readonly queue: ProposalQueue<R>;
  readonly forwarder: Forwarder<R>;
}

/**
 * The commands that no leader has accepted yet. Urgent commands have their own lane, and may overtake the ordinary ones.
 * Every way back into a queue is in this class, so it alone decides whether a command is proposed again.
 */
export class Lanes<R> {
  readonly ordinary: Lane<R>;
  readonly urgent: Lane<R>;
  /** The urgent lane comes first. */
  readonly both: readonly Lane<R>[];
  /** After a rejection, nothing is forwarded before this time. */
  #pausedUntil = 0;
  /** Ends that pause. The timer retries both lanes, so a timer per rejected batch would double the timers at every retry. */
  #retryTimer: Timer | null = null;

  constructor(private readonly parts: ContextWith<'calls' | 'driver' | 'ids'>) {
    const { calls, clock, options, driver } = parts;
    const lane = (): Lane<R> => ({
      queue: new ProposalQueue(calls, clock, options, driver.wake),
      forwarder: new Forwarder(parts, (lost) => this.loseAll(lost)),
    });
    this.ordinary = lane();
    this.urgent = lane();
    this.both = [this.urgent, this.ordinary];
  }

  /** The calls in both queues, including those that have timed out since the last sweep. */
  get queued(): number {
    return this.ordinary.queue.all.length + this.urgent.queue.all.length;
  }

  get forwarded(): readonly Forwarded<R>[] {
    return this.both.flatMap(({ forwarder }) => forwarder.pending ?? []);
  }

  isPaused(now: number): boolean {
    return now < this.#pausedUntil;
  }

  /** A rejection by the former leader is no reason to keep the new leader waiting. */
  leaderChanged(): void {
    this.#pausedUntil = 0;
    this.resume();
  }

  enqueue(call: ApplyCall<R>): void {
    this.#queueOf(call).add(call);
    this.parts.driver.wake();
  }

  /** Schedules a flush, because the queued commands may no longer have to wait. */
  resume(): void {
    if (this.queued > 0) this.parts.driver.wake();
  }

  /** Puts calls back into their queues, to be retried after a pause. Use it only if this attempt has reached no log. */
  requeue(calls: readonly ApplyCall<R>[], pauseMs = this.parts.options.heartbeatIntervalMs): void {
    const { clock, driver } = this.parts;
    for (const call of calls) {
      call.proposed = call.uncertain;
      if (!call.settled) this.#queueOf(call).add(call);
    }
    this.#pausedUntil = clock.now() + pauseMs;
    this.#retryTimer?.cancel();
    this.#retryTimer = clock.setTimer(driver.wake, pauseMs);
  }

  /**
   * The leader has rejected these commands. A command that an earlier attempt may have appended is retried instead of
   * reported as not applied.
   */
  rejectBatch(calls: readonly ApplyCall<R>[], rejection: RaftError): void {
    for (const call of calls) if (!call.uncertain) this.parts.calls.reject(call, rejection);
    if (calls.some((call) => call.uncertain)) this.requeue(calls);
    else this.resume();
  }

  /** The proposal was lost. A session's command is proposed again, and any other command fails with `error`. */
  lose(call: ApplyCall<R>, error: RaftError): void {
    if (call.settled) return;
    if (!call.isRepeatableIn(this.parts.replica.term)) {
      this.parts.calls.reject(call, error.indeterminate ? error : call.errorFor(error));
      return;
    }
    if (error.indeterminate) call.uncertain = true;
    call.proposed = call.uncertain;
    this.enqueue(call);
  }

  /** Like `lose`, for commands whose outcome is unknown. */
  loseAll(calls: readonly ApplyCall<R>[]): void {
    const error = unsettled(LeadershipLostError, 'leadership or a message was lost while the command was in flight');
    for (const call of calls) this.lose(call, error);
    this.resume();
  }

  #queueOf({ isUrgent }: ApplyCall<R>): ProposalQueue<R> {
    return (isUrgent ? this.urgent : this.ordinary).queue;
  }
}
