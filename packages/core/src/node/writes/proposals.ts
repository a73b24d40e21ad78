import { type ApplyOptions, type CallOptions, type ProposeResponse, RaftError, type RaftErrorJson } from '@raft/base';
import type { Time } from '../../consensus/state/options.js';
import type { Rejection } from '../../sessions/rejection.js';
import { leaderElsewhere, neverProposed, overloaded, tooLarge, unreceivable } from '../loop/error-factories.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { AppendedProposals } from './appended-proposals.js';
import type { ApplyCall } from './apply-call.js';
import { commandBytes, maxUrgentBytes, smallBatchBytes } from './commands.js';
import { type ApplyTimes, FlowControl, type FlowControlParts } from './flow-control.js';
import type { Forwarded } from './forwarder.js';
import { GracePeriods } from './grace-periods.js';
import { type Lane, Lanes } from './lanes.js';
import { StagingBuffer } from './staging-buffer.js';
import { UrgentBatchLimit } from './urgent-batch-limit.js';
import type { VersionGate } from './version-gate.js';
import { type WorkLimit, WorkWindow, type WorkWindowParts } from './work-limit/work-window.js';

export type ProposalsParts = WorkWindowParts &
  FlowControlParts &
  ContextWith<'conditions' | 'ids' | 'proposalMetrics' | 'capabilities' | 'disk'>;

/**
 * Routes the commands submitted to this node: from their queue into the log or to the leader, and from the applied
 * entries back to their callers.
 *
 * Invariant: no command leaves the queue while an earlier one of its lane may still be lost and repeated, so they are appended in order.
 */
export class Proposals<R> {
  /**
   * Holds the bytes of queued commands. Invariant: those bytes are read only while the call is in the queue, or after
   * it was forwarded, which pins the buffer against reuse.
   */
  readonly staging = new StagingBuffer();
  private readonly lanes: Lanes<R>;
  private readonly window: WorkWindow;
  private readonly logged: AppendedProposals<R>;
  private readonly flow: FlowControl<R>;
  private readonly grace: GracePeriods<R>;
  private readonly urgentLimit = new UrgentBatchLimit();
  private lastPosition = 0;

  constructor(private readonly parts: ProposalsParts) {
    const { calls, proposalMetrics, replica } = parts;
    this.lanes = new Lanes(parts);
    this.window = new WorkWindow(parts);
    const lose = (call: ApplyCall<R>, error: RaftError): void => this.lanes.lose(call, error);
    const isCommitted = (index: number, term: number): boolean =>
      index <= replica.commit && replica.log.termAt(index) === term;
    this.logged = new AppendedProposals(calls, proposalMetrics, lose, this.window.usualMs, isCommitted);
    this.flow = new FlowControl(parts, this.lanes, this.logged, this.window);
    this.grace = new GracePeriods(parts, this.lanes, this.logged);
  }

  /** The number of calls that have not settled. */
  get pending(): number {
    const { both, forwarded } = this.lanes;
    const batches = [...this.logged.batches, ...forwarded];
    const lists = [...both.map(({ queue }) => queue.all), ...batches.map(({ calls }) => calls)];
    return lists.reduce((sum, calls) => sum + calls.filter((call) => !call.settled).length, 0);
  }

  /**
   * Resolves once the commands that the work window may hold back have left the queue, as far as the log has room for
   * their bytes now. Returns nothing if there is no such command.
   */
  queuePassed(options: () => CallOptions): Promise<void> | undefined {
    const { queue } = this.lanes.ordinary;
    const { first } = queue;
    if (!this.window.isInUse || first === undefined) return undefined;
    if (this.window.takesAll(queue.all, first.timeoutMs)) return undefined;
    const lastPosition = queue.lastPositionWithin(this.flow.roomBytes);
    return this.until(() => queue.hasPassed(lastPosition), options());
  }

  /**
   * Resolves once the queued commands that would fail at a change of leader have left the queue, or this node is not the
   * leader. Returns nothing if there is no such command.
   */
  leaderBoundPassed(timeoutMs: number): Promise<void> | undefined {
    const { replica } = this.parts;
    const { queue } = this.lanes.ordinary;
    const last = queue.all.findLast((call) => !call.settled && (call.fence !== undefined || !call.mayForward));
    if (last === undefined) return undefined;
    return this.until(() => replica.leadership === null || queue.hasPassed(last.position), { timeoutMs });
  }

  private until(hasPassed: () => boolean, options: CallOptions): Promise<void> {
    const { conditions, replica } = this.parts;
    return conditions.until(hasPassed, () => neverProposed(replica.leader !== null), options.timeoutMs!, options);
  }

  /**
   * Queues a call, or rejects it if the node is overloaded or short of disk space. `gate` holds back a command that not
   * every member can apply yet, and passes it to `enqueue` later.
   */
  add(call: ApplyCall<R>, options: ApplyOptions | undefined, timeoutMs: number, gate?: VersionGate<R>): void {
    const { calls, disk } = this.parts;
    call.isUrgent = options?.urgent === true && call.bytes <= maxUrgentBytes;
    const rejection = this.flow.rejection(call, timeoutMs, gate?.size ?? 0) ?? disk.admit(call.bytes);
    if (rejection !== null) {
      calls.reject(call, rejection);
      return;
    }
    if (!calls.open(call, timeoutMs, options?.signal)) return;
    call.position = ++this.lastPosition;
    if (!call.isUrgent) {
      call.cost = this.window.costs.of(call.needs, call.isRetry);
      this.flow.joined(call, timeoutMs);
    }
    if (gate?.holds(call) === true) this.staging.pin();
    else this.enqueue(call);
  }

  enqueue(call: ApplyCall<R>): void {
    this.lanes.enqueue(call);
  }

  /** Proposes or forwards the queued commands. While a write is in flight, the next batch accumulates. */
  feed(time: Time): void {
    const { replica } = this.parts;
    if (this.lanes.ordinary.queue.all.length === 0) this.window.queueEmptied();
    if (this.lanes.queued === 0) return this.flow.noteQueue(time.now);
    this.flow.beginFlush(time.now);
    if (replica.leadership === null) this.feedLeader(time);
    else if (!replica.writes.writing) this.feedLog(time);
    this.flow.endFlush(time.now);
  }

  private feedLog(time: Time): void {
    const { maxUncommittedBytes } = this.parts.options;
    const { ordinary, urgent } = this.lanes;
    this.propose(this.take(urgent, maxUncommittedBytes), time);
    if (!ordinary.queue.gathers(time.now)) this.propose(this.takeOrdinary(maxUncommittedBytes), time);
    if (this.lanes.queued === 0) this.staging.rewind();
  }

  private feedLeader({ now }: Time): void {
    const { replica, options, capabilities } = this.parts;
    const { leader, term } = replica;
    const notLeader = (): RaftError => leaderElsewhere(replica);
    const maxBytes = Math.min(options.maxAppendBytes, options.maxUncommittedBytes, capabilities.limit.payloadBytes);
    for (const lane of this.lanes.both) {
      lane.queue.rejectLocal(notLeader);
      if (leader === null || this.lanes.isPaused(now)) continue;
      const calls =
        lane === this.lanes.urgent
          ? this.take(lane, Math.min(maxBytes, this.urgentLimit.bytesAt(now)))
          : this.takeOrdinary(maxBytes);
      if (calls.length === 0) continue;
      this.staging.pin();
      lane.forwarder.send(leader, term, calls);
    }
  }

  /** Like `take`, within the limits that only ordinary commands have. */
  private takeOrdinary(maxBytes: number): readonly ApplyCall<R>[] {
    const { replica, clock } = this.parts;
    const { ordinary } = this.lanes;
    const { queue, forwarder } = ordinary;
    if (queue.all.length === 0 || forwarder.pending !== null) return none;
    const bytes = Math.min(this.flow.roomBytes, maxBytes);
    if (bytes <= 0 || this.logged.mayRepeatIn(replica.term)) return none;
    const first = this.window.isInUse ? queue.first : undefined;
    if (first === undefined) return this.take(ordinary, bytes);
    const room = this.window.room(first.timeoutMs, first.usedShareAt(clock.now()));
    if (room === null) return none;
    const maySend = !room.hasWaited || replica.leadership !== null || first.isRepeatableIn(replica.term);
    if (maySend) return this.take(ordinary, bytes, room);
    // The leader may have died while the commands waited. A command without a session that is sent to a dead leader has an
    // unknown outcome.
    forwarder.checkLeader(replica.leader!, replica.term);
    return none;
  }

  /** The next batch of a lane; empty while the lane has to wait. */
  private take({ queue, forwarder }: Lane<R>, maxBytes: number, work?: WorkLimit): readonly ApplyCall<R>[] {
    const { term, leadership } = this.parts.replica;
    if (forwarder.pending !== null) return none;
    let calls: readonly ApplyCall<R>[] = none;
    // If every call of a batch was dropped, take the next batch. An empty batch causes no further flush, so the
    // remaining calls would be stuck.
    while (calls.length === 0 && queue.all.length > 0) {
      calls = this.receivable(queue.take(term, leadership !== null, maxBytes, work));
    }
    this.flow.taken(calls);
    return calls;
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

  private propose(calls: readonly ApplyCall<R>[], time: Time): void {
    if (calls.length === 0) return;
    const { replica, options } = this.parts;
    const outcome = replica.propose(calls, time);
    if (outcome.accepted) return this.track(outcome.firstIndex, outcome.term, calls, time.now);
    // Leadership is being transferred, or has just ended: the commands go to the next leader.
    if (outcome.reason !== 'overloaded') return this.lanes.requeue(calls);
    this.lanes.rejectBatch(calls, overloaded('too many bytes are not committed yet', options.heartbeatIntervalMs));
  }

  private track(firstIndex: number, term: number, calls: readonly ApplyCall<R>[], takenAt: number): void {
    for (const call of calls) call.proposed = true;
    this.parts.proposalMetrics.accepted(calls.length);
    this.logged.add(firstIndex, term, calls);
    const lastIndex = firstIndex + calls.length - 1;
    // The response of a leader can arrive after the commit, which then cannot be timed.
    if (lastIndex <= this.parts.replica.commit) return;
    this.window.appended(lastIndex, takenAt);
    this.flow.appended(lastIndex, takenAt);
  }

  /** The leader has accepted or rejected a forwarded batch. `appliedIndex` is this node's. */
  answered(from: string, { id, term, firstIndex, error }: ProposeResponse, appliedIndex: number): void {
    const { ordinary, urgent } = this.lanes;
    const forwarded = ordinary.forwarder.answered(from, id) ?? urgent.forwarder.answered(from, id);
    if (forwarded === null) return;
    const { calls, sentAt } = forwarded;
    this.lanes.resume();
    if (calls.length === 0) return;
    if (error !== '') {
      this.rejected(forwarded, RaftError.fromJSON(JSON.parse(error) as RaftErrorJson));
      return;
    }
    if (calls[0]?.isUrgent === true) this.urgentLimit.accepted(sentAt);
    this.parts.proposalMetrics.forwarded(calls, { leader: from, firstIndex, term, sentAt });
    this.track(firstIndex, term, calls, sentAt);
    // The entries were applied before the response arrived, so their results are gone.
    if (firstIndex <= appliedIndex) this.skipped(appliedIndex);
    this.grace.accepted(term);
  }

  private rejected({ leader, term, calls, sentAt }: Forwarded<R>, rejection: RaftError): void {
    switch (rejection.code) {
      case 'RAFT_COMMAND_TOO_LARGE': {
        // The leader has a lower limit than this node. The commands that fit are sent again.
        const maxBytes = Number(rejection.details.maxCommandBytes);
        const ofMember = rejection.details.member !== undefined;
        const errorOf = (bytes: number): RaftError => (ofMember ? rejection : tooLarge(bytes, maxBytes, leader));
        return this.lanes.requeue(this.fitting(calls, maxBytes, errorOf));
      }
      case 'RAFT_TERM_MISMATCH':
        for (const call of calls) if (call.fence !== undefined) this.parts.calls.reject(call, call.errorFor(rejection));
        return this.lanes.requeue(calls, 0);
      case 'RAFT_NOT_LEADER':
        // A former leader's rejection is no reason to back off from the current one.
        return this.lanes.requeue(calls, term < this.parts.replica.term ? 0 : undefined);
      case 'RAFT_OVERLOADED': {
        const urgentBytes = calls.reduce((sum, { isUrgent, data }) => sum + (isUrgent ? data.length : 0), 0);
        if (urgentBytes <= smallBatchBytes) return this.lanes.rejectBatch(calls, rejection);
        this.urgentLimit.rejected(sentAt, this.parts.clock.now());
        return this.lanes.requeue(calls, 0);
      }
      default:
        return this.lanes.rejectBatch(calls, rejection);
    }
  }

  /** The leader has changed, or is unknown. */
  leaderChanged(leader: string | null, term: number): void {
    this.flow.leaderChanged();
    this.window.leaderChanged();
    this.lanes.leaderChanged();
    this.grace.leaderChanged(leader, term);
  }

  /** Messages to the peer were lost. */
  unreachable(peer: string): void {
    this.grace.unreachable(peer);
  }

  /** The entries up to `index` may be applied. */
  committed(index: number): void {
    this.window.committed(index);
  }

  /** See `AppendedProposals.rejectCommitted`. */
  rejectCommitted(why: RaftError): void {
    this.logged.rejectCommitted(why);
  }

  /** The entries from `first` on, all of `term`, are applied. Each has its result in `results`, and its time in `durationsMs`. */
  applied(
    first: number,
    term: number,
    results: readonly (R | Rejection)[],
    durationsMs: readonly number[],
    times: ApplyTimes,
  ): void {
    const last = first + results.length - 1;
    this.flow.applied(last, times);
    this.window.applied(last, durationsMs, times.now);
    if (!this.logged.concerns(first, last, term) && !this.grace.awaitsLeaderBefore(term)) return;
    this.logged.applied(first, term, results, durationsMs);
    this.lanes.resume();
    this.grace.applied(term);
  }

  /** A snapshot replaced the entries up to `index`. */
  skipped(index: number): void {
    this.logged.skipped(index);
    this.lanes.resume();
  }
}

const none: readonly never[] = [];
