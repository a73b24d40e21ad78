import type { ApplyOptions, CallOptions } from '../../api/types.js';
import type { Time } from '../../consensus/state/options.js';
import type { Timer } from '../../contracts/clock.js';
import { LeadershipLostError, RaftError, type RaftErrorJson } from '../../contracts/errors.js';
import type { ProposeResponse } from '../../contracts/messages.js';
import type { Rejection } from '../../sessions/rejection.js';
import {
  leaderElsewhere,
  memoryIsShort,
  neverProposed,
  overloaded,
  tooLarge,
  unreceivable,
} from '../loop/error-factories.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { AppendedProposals, type Batch } from './appended-proposals.js';
import { type ApplyCall, unsettled } from './apply-call.js';
import { commandBytes, maxUrgentBytes, smallBatchBytes } from './commands.js';
import { type Forwarded, Forwarder } from './forwarder.js';
import { LoadShedder } from './load-shedder.js';
import { ProposalQueue, type WorkLimit } from './proposal-queue.js';
import { StagingBuffer } from './staging-buffer.js';
import { UrgentBatchLimit } from './urgent-batch-limit.js';
import type { VersionGate } from './version-gate.js';
import { WorkWindow, type WorkWindowParts } from './work-window.js';

export type ProposalsParts = WorkWindowParts &
  ContextWith<'calls' | 'conditions' | 'ids' | 'proposalMetrics' | 'memory' | 'capabilities' | 'disk'>;

/**
 * A queue of commands that are appended in order. There is one lane for ordinary commands, and one for urgent commands,
 * which may overtake them.
 */
interface Lane<R> {
  readonly queue: ProposalQueue<R>;
  readonly forwarder: Forwarder<R>;
}

/** Urgent calls may exceed `maxPendingProposals` by this factor. */
const urgentReserve = 1.1;

function isUntimed({ giveUpAt }: { readonly giveUpAt: number }): boolean {
  return giveUpAt === Number.POSITIVE_INFINITY;
}

/**
 * Handles the commands submitted to this node: queues them, proposes them or forwards them to the leader, and settles
 * each by the entry applied at its index *and* term.
 *
 * Invariant: no command leaves the queue while an earlier one of its lane may still be lost and repeated, so they are appended in order.
 */
export class Proposals<R> {
  /**
   * Holds the bytes of queued commands. Invariant: those bytes are read only while the call is in the queue, or after
   * it was forwarded, which pins the buffer against reuse.
   */
  readonly staging = new StagingBuffer();
  readonly window: WorkWindow;
  private readonly ordinary: Lane<R>;
  private readonly urgent: Lane<R>;
  private readonly lanes: readonly Lane<R>[];
  private readonly logged: AppendedProposals<R>;
  private readonly shedder: LoadShedder<R>;
  private lastPosition = 0;
  /** After a rejection, nothing is forwarded before this time. */
  private holdUntil = 0;
  /**
   * Ends the pause after a rejection. There is only one timer: each timer retries both lanes (ordinary and urgent), so
   * a timer per rejected batch would double the number of timers at every retry.
   */
  private retryTimer: Timer | null = null;
  /**
   * An upper bound of the calls that left the queue and are pending. They are counted exactly only when this reaches
   * the limit.
   */
  private inFlight = 0;
  /** How many calls were waiting in `VersionGate` at the last `add`. They count towards `maxPendingProposals`. */
  private gated = 0;
  /** When settled calls are next dropped. */
  private sweepAt = 0;
  private readonly urgentLimit = new UrgentBatchLimit();

  constructor(private readonly parts: ProposalsParts) {
    const { calls, clock, options, driver, proposalMetrics, replica } = parts;
    const lane = (): Lane<R> => ({
      queue: new ProposalQueue(calls, clock, options, driver.wake),
      forwarder: new Forwarder(parts, (lost) => this.loseAll(lost)),
    });
    this.ordinary = lane();
    this.urgent = lane();
    this.lanes = [this.urgent, this.ordinary];
    this.window = new WorkWindow(parts);
    const lose = (call: ApplyCall<R>, error: RaftError): void => this.lose(call, error);
    const isCommitted = (index: number, term: number): boolean =>
      index <= replica.commit && replica.log.termAt(index) === term;
    this.logged = new AppendedProposals(calls, proposalMetrics, lose, this.window.usualMs, isCommitted);
    this.shedder = new LoadShedder(parts, this.ordinary.queue, this.window);
  }

  private get forwarded(): readonly Forwarded<R>[] {
    return this.lanes.flatMap(({ forwarder }) => forwarder.pending ?? []);
  }

  /** The batches that left the queue: appended or forwarded. */
  private get taken(): readonly (Batch<R> | Forwarded<R>)[] {
    return [...this.logged.batches, ...this.forwarded];
  }

  private get queued(): number {
    return this.ordinary.queue.all.length + this.urgent.queue.all.length;
  }

  /**
   * The most bytes of this node's commands that are on their way to being applied. The rest waits in the queue, where
   * it delays neither heartbeats nor urgent commands, and can still be rejected. The limit is a fraction of the
   * leader's in-flight window, which several nodes share.
   */
  private get windowBytes(): number {
    return this.parts.options.maxInflightBytes / 4;
  }

  private get roomBytes(): number {
    return Math.max(0, this.windowBytes - this.logged.bytes);
  }

  /** Whether commands are queued that the work window may hold back. */
  get holdsBack(): boolean {
    return this.window.isInUse && this.ordinary.queue.first !== undefined;
  }

  /** Resolves once the ordinary commands have left the queue for whose bytes the log has room now. */
  queuePassed(options: CallOptions): Promise<void> {
    const lastPosition = this.ordinary.queue.lastPositionWithin(this.roomBytes);
    return this.until(() => this.ordinary.queue.hasPassed(lastPosition), options);
  }

  /**
   * Resolves once the queued commands that would fail at a change of leader have left the queue, or this node is not the
   * leader. Returns nothing if there is no such command.
   */
  leaderBoundPassed(timeoutMs: number): Promise<void> | undefined {
    const { replica } = this.parts;
    const { queue } = this.ordinary;
    const last = queue.all.findLast((call) => !call.settled && (call.fence !== undefined || !call.mayForward));
    if (last === undefined) return undefined;
    return this.until(() => replica.leadership === null || queue.hasPassed(last.position), { timeoutMs });
  }

  private until(hasPassed: () => boolean, options: CallOptions): Promise<void> {
    const { conditions, replica } = this.parts;
    return conditions.until(hasPassed, () => neverProposed(replica.leader !== null), options.timeoutMs!, options);
  }

  /** Calls that have not settled. */
  get pending(): number {
    const lists = [...this.lanes.map(({ queue }) => queue.all), ...this.taken.map(({ calls }) => calls)];
    return lists.reduce((sum, calls) => sum + calls.filter((call) => !call.settled).length, 0);
  }

  /**
   * Queues a call, or rejects it if the node is overloaded or short of disk space. `gate` holds back a command that not
   * every member can apply yet, and passes it to `enqueue` later.
   */
  add(call: ApplyCall<R>, options: ApplyOptions | undefined, timeoutMs: number, gate?: VersionGate<R>): void {
    const { calls, disk } = this.parts;
    this.gated = gate?.size ?? 0;
    call.isUrgent = options?.urgent === true && call.bytes <= maxUrgentBytes;
    const rejection = this.overload(call, timeoutMs) ?? disk.admit(call.bytes);
    if (rejection !== null) {
      calls.reject(call, rejection);
      return;
    }
    if (!calls.open(call, timeoutMs, options?.signal)) return;
    call.position = ++this.lastPosition;
    if (!call.isUrgent) {
      call.cost = this.window.costs.of(call.needs, call.isRetry);
      call.burst = this.shedder.growth.joined(call.deadline, timeoutMs);
    }
    if (gate?.holds(call) === true) this.staging.pin();
    else this.enqueue(call);
  }

  enqueue(call: ApplyCall<R>): void {
    (call.isUrgent ? this.urgent : this.ordinary).queue.add(call);
    this.parts.driver.wake();
  }

  /** Why there is no room for another call; null when there is. */
  private overload({ bytes, isUrgent, isRetry }: ApplyCall<R>, timeoutMs: number): RaftError | null {
    const { memory, options } = this.parts;
    const { maxPendingProposals } = options;
    if (this.hasReached(maxPendingProposals * (isUrgent ? urgentReserve : 1) - this.gated)) {
      return this.shedder.noRoom(`${maxPendingProposals} commands of this node are pending`);
    }
    if (!memory.admits(bytes, isUrgent)) return this.shedder.noRoom(memoryIsShort);
    return isUrgent || isRetry ? null : this.shedder.rejection(timeoutMs, this.roomBytes);
  }

  /** Whether this many calls are pending. */
  private hasReached(limit: number): boolean {
    if (this.queued + this.inFlight < limit) return false;
    this.sweep();
    this.inFlight = 0;
    for (const batch of this.taken) {
      if (!('hasNoCallers' in batch || 'isSetAside' in batch)) this.inFlight += batch.calls.length;
    }
    return this.queued + this.inFlight >= limit;
  }

  /** Drops the calls that have timed out. */
  private sweep(): void {
    const { clock, options } = this.parts;
    const now = clock.now();
    if (now < this.sweepAt) return;
    this.sweepAt = now + options.heartbeatIntervalMs;
    for (const { queue } of this.lanes) queue.sweep();
    this.logged.sweep(this.window.isInUse);
  }

  /** Proposes or forwards the queued commands. While a write is in flight, the next batch accumulates. */
  feed(time: Time): void {
    if (this.ordinary.queue.all.length === 0) this.window.queueEmptied();
    if (this.queued === 0) return this.shedder.endTurn(time.now);
    const { replica } = this.parts;
    this.shedder.beginTurn(time.now);
    if (replica.leader !== null) this.shedder.shed(time.now, this.roomBytes);
    if (replica.leadership === null) this.feedLeader(time);
    else if (!replica.writes.writing) this.feedLog(time);
    this.shedder.endTurn(time.now);
    // Overdue batches take time and count no bytes, so they would make the rate seem too low.
    const hasRate = replica.leader !== null && !this.logged.isOverdue(time.now);
    this.shedder.sampleRate(time.now, hasRate ? this.logged.appliedBytes : null, this.windowBytes);
    if (this.shedder.backlog.waitMs(1) > 0) this.sweep();
  }

  private feedLog(time: Time): void {
    const { maxUncommittedBytes } = this.parts.options;
    this.propose(this.take(this.urgent, maxUncommittedBytes), time);
    if (!this.ordinary.queue.gathers(time.now)) this.propose(this.take(this.ordinary, maxUncommittedBytes), time);
    if (this.queued === 0) this.staging.rewind();
  }

  private feedLeader(time: Time): void {
    const { replica, options, capabilities } = this.parts;
    const { leader, term } = replica;
    const notLeader = (): RaftError => leaderElsewhere(replica);
    const maxBytes = Math.min(options.maxAppendBytes, options.maxUncommittedBytes, capabilities.limit.payloadBytes);
    for (const lane of this.lanes) {
      lane.queue.rejectLocal(notLeader);
      if (leader === null || time.now < this.holdUntil) continue;
      const laneBytes = lane === this.urgent ? this.urgentLimit.bytesAt(time.now) : maxBytes;
      const calls = this.take(lane, Math.min(maxBytes, laneBytes));
      if (calls.length === 0) continue;
      this.staging.pin();
      lane.forwarder.send(leader, term, calls);
    }
  }

  /** The next batch of a lane; empty while it has to wait. */
  private take(lane: Lane<R>, maxBytes: number): readonly ApplyCall<R>[] {
    const { term, leadership } = this.parts.replica;
    const { queue, forwarder } = lane;
    if (queue.all.length === 0 || forwarder.pending !== null) return none;
    const room = lane === this.urgent ? maxBytes : this.roomBytes;
    if (room <= 0 || (lane === this.ordinary && this.logged.mayRepeatIn(term))) return none;
    const work = lane === this.ordinary && this.window.isInUse ? this.workRoom() : undefined;
    if (work === null) return none;
    let calls: readonly ApplyCall<R>[];
    // If every call of a batch was dropped, take the next batch. An empty batch causes no further flush, so the
    // remaining calls would be stuck.
    do calls = this.receivable(queue.take(term, leadership !== null, Math.min(room, maxBytes), work));
    while (calls.length === 0 && queue.all.length > 0);
    this.inFlight += calls.length;
    if (lane === this.ordinary) this.shedder.growth.served(calls.length);
    return calls;
  }

  /** How much work the next ordinary batch may hold; null while it has to wait. */
  private workRoom(): WorkLimit | null | undefined {
    const { leader, leadership, term } = this.parts.replica;
    const { queue, forwarder } = this.ordinary;
    const { first } = queue;
    if (first === undefined) return undefined;
    const room = this.window.room(first.timeoutMs, first.usedShareAt(this.parts.clock.now()));
    if (room?.hasWaited !== true || leadership !== null || first.isRepeatableIn(term)) return room;
    // The leader may have died while the commands waited. Sent to it, those without a session would have an unknown outcome.
    forwarder.checkLeader(leader!, term);
    return null;
  }

  /**
   * Rejects the commands that are too large for some member to receive, and returns the rest. Once in the log, such a
   * command would block replication to that member.
   */
  private receivable(calls: readonly ApplyCall<R>[]): readonly ApplyCall<R>[] {
    const { limit } = this.parts.capabilities;
    if (limit.payloadBytes >= this.parts.options.maxLargeCommandBytes) return calls;
    return this.fitting(calls, limit.payloadBytes, (bytes) => unreceivable(bytes, limit));
  }

  private propose(calls: readonly ApplyCall<R>[], time: Time): void {
    if (calls.length === 0) return;
    const { replica, options } = this.parts;
    const outcome = replica.propose(calls, time);
    if (outcome.accepted) this.track(outcome.firstIndex, outcome.term, calls, time.now);
    // Leadership is being transferred, or has just ended: the commands go to the next leader.
    else if (outcome.reason !== 'overloaded') this.requeue(calls);
    else this.rejectBatch(calls, overloaded('too many bytes are not committed yet', options.heartbeatIntervalMs));
  }

  private track(firstIndex: number, term: number, calls: readonly ApplyCall<R>[], takenAt: number): void {
    for (const call of calls) call.proposed = true;
    this.parts.proposalMetrics.accepted(calls.length);
    this.logged.add(firstIndex, term, calls);
    this.window.appended(firstIndex + calls.length - 1, takenAt);
  }

  /** The leader has accepted or rejected a forwarded batch. `appliedIndex` is this node's. */
  answered(from: string, { id, term, firstIndex, error }: ProposeResponse, appliedIndex: number): void {
    const forwarded = this.ordinary.forwarder.answered(from, id) ?? this.urgent.forwarder.answered(from, id);
    if (forwarded === null) return;
    const { replica, proposalMetrics } = this.parts;
    const { calls, sentAt } = forwarded;
    this.resume();
    if (calls.length === 0) return;
    if (error !== '') {
      this.refused(forwarded, RaftError.fromJSON(JSON.parse(error) as RaftErrorJson));
      return;
    }
    if (calls[0]?.isUrgent === true) this.urgentLimit.accepted(sentAt);
    proposalMetrics.forwarded(calls, { leader: from, firstIndex, term, sentAt });
    this.track(firstIndex, term, calls, sentAt);
    // The entries were applied before the response arrived, so their results are gone.
    if (firstIndex <= appliedIndex) this.skipped(appliedIndex);
    // The responding leader has been replaced, and may not know it.
    if (term < replica.term) this.giveUpLater(this.logged.batches.filter((batch) => batch.term < replica.term));
  }

  private refused({ leader, term, calls, sentAt }: Forwarded<R>, rejection: RaftError): void {
    switch (rejection.code) {
      case 'RAFT_COMMAND_TOO_LARGE': {
        // The leader has a lower limit than this node. The commands that fit are sent again.
        const maxBytes = Number(rejection.details.maxCommandBytes);
        const ofMember = rejection.details.member !== undefined;
        const errorOf = (bytes: number): RaftError => (ofMember ? rejection : tooLarge(bytes, maxBytes, leader));
        return this.requeue(this.fitting(calls, maxBytes, errorOf));
      }
      case 'RAFT_TERM_MISMATCH':
        for (const call of calls) if (call.fence !== undefined) this.parts.calls.reject(call, call.errorFor(rejection));
        return this.requeue(calls, 0);
      case 'RAFT_NOT_LEADER':
        // A former leader's rejection is no reason to back off from the current one.
        return this.requeue(calls, term < this.parts.replica.term ? 0 : undefined);
      case 'RAFT_OVERLOADED': {
        const urgentBytes = calls.reduce((sum, { isUrgent, data }) => sum + (isUrgent ? data.length : 0), 0);
        if (urgentBytes <= smallBatchBytes) return this.rejectBatch(calls, rejection);
        this.urgentLimit.rejected(sentAt, this.parts.clock.now());
        return this.requeue(calls, 0);
      }
      default:
        return this.rejectBatch(calls, rejection);
    }
  }

  /** Rejects the commands of more than `maxBytes`, and returns the others. */
  private fitting(
    calls: readonly ApplyCall<R>[],
    maxBytes: number,
    errorOf: (bytes: number) => RaftError,
  ): readonly ApplyCall<R>[] {
    return calls.filter((call) => {
      const bytes = commandBytes(call);
      if (call.settled || bytes <= maxBytes) return !call.settled;
      this.parts.calls.reject(call, call.errorFor(errorOf(bytes)));
      return false;
    });
  }

  /**
   * The leader has rejected these commands. A command that an earlier attempt may have appended is retried instead of
   * reported as not applied.
   */
  private rejectBatch(calls: readonly ApplyCall<R>[], rejection: RaftError): void {
    for (const call of calls) if (!call.uncertain) this.parts.calls.reject(call, rejection);
    if (calls.some((call) => call.uncertain)) this.requeue(calls);
    else this.resume();
  }

  private loseAll(calls: readonly ApplyCall<R>[]): void {
    const error = unsettled(LeadershipLostError, 'leadership or a message was lost while the command was in flight');
    for (const call of calls) this.lose(call, error);
    this.resume();
  }

  /** The proposal was lost. A session command is proposed again; any other fails with `error`. */
  private lose(call: ApplyCall<R>, error: RaftError): void {
    if (call.settled) return;
    if (!call.isRepeatableIn(this.parts.replica.term)) {
      this.parts.calls.reject(call, error.indeterminate ? error : call.errorFor(error));
      return;
    }
    if (error.indeterminate) call.uncertain = true;
    call.proposed = call.uncertain;
    this.enqueue(call);
  }

  /**
   * Puts calls back into the queue, to be retried after a pause. Use it only if this attempt definitely reached no log.
   */
  private requeue(calls: readonly ApplyCall<R>[], pauseMs = this.parts.options.heartbeatIntervalMs): void {
    const { clock, driver } = this.parts;
    for (const call of calls) {
      call.proposed = call.uncertain;
      if (!call.settled) (call.isUrgent ? this.urgent : this.ordinary).queue.add(call);
    }
    this.holdUntil = clock.now() + pauseMs;
    this.retryTimer?.cancel();
    this.retryTimer = clock.setTimer(driver.wake, pauseMs);
  }

  /** Schedules a flush, because the queued commands may no longer have to wait. */
  private resume(): void {
    if (this.queued > 0) this.parts.driver.wake();
  }

  /**
   * The leader has changed or is unknown. Appended commands may still commit and a former leader still responds, so
   * both get a grace period. Commands at the current leader are awaited for as long as it is the leader.
   */
  leaderChanged(leader: string | null, term: number): void {
    this.holdUntil = 0;
    this.shedder.backlog.reset();
    this.window.leaderChanged();
    this.resume();
    const isCurrent = (batch: { readonly term: number }): boolean => leader !== null && batch.term === term;
    for (const batch of this.logged.batches) if (isCurrent(batch)) batch.giveUpAt = Number.POSITIVE_INFINITY;
    this.giveUpLater(this.taken.filter((batch) => isUntimed(batch) && !isCurrent(batch)));
  }

  /** Messages to the peer were lost, possibly including forwarded commands. */
  unreachable(peer: string): void {
    const asked = this.forwarded.filter((one) => one.leader === peer);
    for (const one of asked) one.mayBeLost = true;
    this.giveUpLater(asked.filter(isUntimed));
  }

  private giveUpLater(
    waiting: readonly { giveUpAt: number }[],
    graceMs = 2 * this.parts.options.electionTimeoutMaxMs,
  ): void {
    const { clock } = this.parts;
    const giveUpAt = clock.now() + graceMs;
    const later = waiting.filter((one) => one.giveUpAt > giveUpAt);
    if (later.length === 0) return;
    for (const one of later) one.giveUpAt = giveUpAt;
    clock.setTimer(() => this.giveUp(), graceMs);
  }

  private giveUp(): void {
    const { clock, options, replica } = this.parts;
    const now = clock.now();
    for (const { forwarder } of this.lanes) {
      if (forwarder.pending !== null && forwarder.pending.giveUpAt <= now) forwarder.giveUp();
    }
    const lost = this.logged.giveUp(now, replica.term, options.maxPendingProposals * urgentReserve);
    if (lost.length > 0) this.loseAll(lost);
    else this.resume();
  }

  /** Whether the entries from `first` to `last`, all of `term`, affect any pending call. */
  concerns(first: number, last: number, term: number): boolean {
    return this.awaitsFormerLeader(term) || this.logged.concerns(first, last, term);
  }

  private awaitsFormerLeader(term: number): boolean {
    return (
      (this.ordinary.forwarder.pending?.term ?? term) < term || (this.urgent.forwarder.pending?.term ?? term) < term
    );
  }

  /** The entries from `first` on, all of `term`, are applied with these results, and took these times. */
  applied(first: number, term: number, results: readonly (R | Rejection)[], durationsMs: readonly number[]): void {
    this.logged.applied(first, term, results, durationsMs);
    this.resume();
    if (!this.awaitsFormerLeader(term)) return;
    // An entry of a later term was applied, so a former leader's response will come shortly or never. Wait briefly for
    // it only if the batch has a command that cannot safely be sent again.
    for (const one of this.forwarded.filter((forwarded) => forwarded.term < term)) {
      const waits = !one.mayBeLost && one.calls.some((call) => !call.settled && !call.isRepeatableIn(one.term));
      this.giveUpLater([one], waits ? 2 * this.parts.options.heartbeatIntervalMs : 0);
    }
  }

  /** A snapshot replaced the entries up to `index`. */
  skipped(index: number): void {
    this.logged.skipped(index);
    this.resume();
  }
}

const none: readonly never[] = [];
