import type { ApplyOptions } from '../../api/types.js';
import type { Replica } from '../../consensus/replica.js';
import type { Time } from '../../consensus/state/options.js';
import type { Clock } from '../../contracts/clock.js';
import { EntryType } from '../../contracts/entry-block.js';
import { LeadershipLostError, RaftError, type RaftErrorJson } from '../../contracts/errors.js';
import type { ProposeResponse } from '../../contracts/messages.js';
import type { Transport } from '../../contracts/transport.js';
import type { Rejection } from '../../sessions/rejection.js';
import type { Capabilities } from '../limits/capabilities.js';
import type { DiskReserve } from '../limits/disk-reserve.js';
import { leaderElsewhere, memoryIsShort, overloaded, tooLarge, unreceivable } from '../loop/error-factories.js';
import type { Memory } from '../loop/memory-budget.js';
import type { Calls } from '../loop/pending-calls.js';
import type { RequestIds } from '../loop/request-ids.js';
import type { ProposalMetrics } from '../telemetry/proposal-metrics.js';
import { AppendedProposals, type Batch } from './appended-proposals.js';
import { commandBytes } from './commands.js';
import { type ApplyCall, unsettled } from './proposal.js';
import { ProposalQueue, type QueueLimits } from './proposal-queue.js';
import { StagingBuffer } from './staging-buffer.js';
import type { VersionGate } from './version-gate.js';

interface Forwarded<R> {
  readonly leader: string;
  /** All or none of them repeatable. */
  readonly calls: readonly ApplyCall<R>[];
  /** The term of that leader. */
  readonly term: number;
  readonly sentAt: number;
  /** As in `Batch`: when to stop waiting for the response. */
  giveUpAt: number;
}

/** Maximum commands per message: the limit of the wire protocol. */
const maxForwarded = 65_536;

function isUntimed({ giveUpAt }: { readonly giveUpAt: number }): boolean {
  return giveUpAt === Number.POSITIVE_INFINITY;
}

function isRepeatable<R>({ calls }: Forwarded<R>): boolean {
  return calls[0]!.repeatable;
}

/** A command's size in a message, including its fields. */
function carriedBytes<R>({ data, trace }: ApplyCall<R>): number {
  return data.length + trace.length + 16;
}

export interface ProposalLimits extends QueueLimits {
  readonly maxPendingProposals: number;
  readonly maxCommandBytes: number;
  /** A larger batch is forwarded in several messages. */
  readonly maxAppendBytes: number;
  readonly heartbeatIntervalMs: number;
  readonly electionTimeoutMaxMs: number;
}

/**
 * Handles the commands submitted to this node: queues them, proposes them or forwards them to the leader, and settles
 * each by the entry applied at its index *and* term.
 */
export class Proposals<R> {
  /** Invariant: a staged command is read only while its call is in the queue, or after it was forwarded and so pinned. */
  readonly staging = new StagingBuffer();
  private readonly queue: ProposalQueue<R>;
  private readonly logged: AppendedProposals<R>;
  private readonly forwarded = new Map<number, Forwarded<R>>();
  /** After a rejection, nothing is forwarded before this time. */
  private holdUntil = 0;
  /** An upper bound of the calls that left the queue and are pending; recounted at the limit. */
  private inFlight = 0;
  /** Calls that the version gate held at the last `add`. */
  private gated = 0;
  /** When settled calls are next dropped. */
  private sweepAt = 0;

  constructor(
    private readonly calls: Calls,
    private readonly clock: Clock,
    private readonly transport: Transport,
    private readonly limits: ProposalLimits,
    private readonly wake: () => void,
    private readonly ids: RequestIds,
    private readonly proposalMetrics: ProposalMetrics,
    private readonly memory: Pick<Memory, 'admits'>,
    private readonly capabilities: Pick<Capabilities, 'limit'>,
    private readonly disk: Pick<DiskReserve, 'admit'>,
  ) {
    this.queue = new ProposalQueue(calls, clock, limits, wake);
    this.logged = new AppendedProposals(calls, proposalMetrics, (call, error) => this.lose(call, error));
  }

  /** The batches that left the queue: appended or forwarded. */
  private get taken(): readonly (Batch<R> | Forwarded<R>)[] {
    return [...this.logged.batches, ...this.forwarded.values()];
  }

  /** Calls that have not settled. */
  get pending(): number {
    const lists = [this.queue.all, ...this.taken.map(({ calls }) => calls)];
    return lists.reduce((sum, calls) => sum + calls.filter((call) => !call.settled).length, 0);
  }

  /** `gate` may keep the call, and pass it to `enqueue` later. */
  add(call: ApplyCall<R>, options: ApplyOptions | undefined, timeoutMs: number, gate?: VersionGate<R>): void {
    this.gated = gate?.size ?? 0;
    const rejection = this.rejection(call);
    if (rejection !== null) {
      this.calls.reject(call, overloaded(rejection, this.limits.heartbeatIntervalMs));
      return;
    }
    const noRoom = this.disk.admit(call.bytes);
    if (noRoom !== null) {
      this.calls.reject(call, noRoom);
      return;
    }
    if (!this.calls.open(call, timeoutMs, options?.signal)) return;
    if (gate?.holds(call) === true) this.staging.pin();
    else this.enqueue(call);
  }

  enqueue(call: ApplyCall<R>): void {
    this.queue.add(call);
    this.wake();
  }

  /** Why there is no room for another call; null when there is. */
  private rejection(call: ApplyCall<R>): string | null {
    if (this.isFull) return `${this.limits.maxPendingProposals} commands of this node are pending`;
    return this.memory.admits(call.bytes) ? null : memoryIsShort;
  }

  /** Whether `maxPendingProposals` is reached. */
  private get isFull(): boolean {
    const maxPendingProposals = this.limits.maxPendingProposals - this.gated;
    if (this.queue.all.length + this.inFlight < maxPendingProposals) return false;
    this.sweep();
    this.inFlight = 0;
    for (const { calls } of this.taken) this.inFlight += calls.length;
    return this.queue.all.length + this.inFlight >= maxPendingProposals;
  }

  /** Drops the calls that have timed out, at any stage. */
  private sweep(): void {
    const now = this.clock.now();
    if (now < this.sweepAt) return;
    this.sweepAt = now + this.limits.heartbeatIntervalMs;
    this.queue.sweep();
    this.logged.sweep();
    for (const [id, { calls }] of this.forwarded) if (calls.every(({ settled }) => settled)) this.forwarded.delete(id);
  }

  /** Proposes or forwards the queued commands. While a write is in flight, the next batch accumulates. */
  feed(replica: Replica, time: Time, leaderAddress: (id: string) => string | null): void {
    if (this.queue.all.length === 0) return;
    if (replica.leadership !== null) {
      if (replica.writes.writing || this.queue.gathers(time.now)) return;
      this.propose(replica, this.take(replica.term, true), time);
      if (this.queue.all.length === 0) this.staging.rewind();
      return;
    }
    const { id: nodeId, leader } = replica;
    this.queue.rejectLocal(() => {
      const address = leader === null ? null : leaderAddress(leader);
      return leaderElsewhere({ nodeId, leaderId: leader, leaderAddress: address });
    });
    if (leader === null || time.now < this.holdUntil) return;
    this.forward(leader, replica.term, this.take(replica.term, false));
    // A follower has no write whose completion would trigger the next batch.
    if (this.queue.all.length > 0) this.wake();
  }

  private take(term: number, leads: boolean): readonly ApplyCall<R>[] {
    let calls: readonly ApplyCall<R>[];
    // An empty batch triggers nothing, so the calls behind it would be stuck.
    do calls = this.receivable(this.queue.take(term, leads));
    while (calls.length === 0 && this.queue.all.length > 0);
    this.inFlight += calls.length;
    return calls;
  }

  /** A command that a member cannot receive would block all later entries to it. */
  private receivable(calls: readonly ApplyCall<R>[]): readonly ApplyCall<R>[] {
    const { limit } = this.capabilities;
    if (limit.payloadBytes >= this.limits.maxCommandBytes) return calls;
    return this.fitting(calls, limit.payloadBytes, (bytes) => unreceivable(bytes, limit));
  }

  private propose(replica: Replica, calls: readonly ApplyCall<R>[], time: Time): void {
    if (calls.length === 0) return;
    const outcome = replica.propose(calls, time);
    if (!outcome.accepted && outcome.reason === 'transferring') {
      // Leadership is being transferred: they go to the next leader.
      this.requeue(calls);
      return;
    }
    if (!outcome.accepted) {
      this.rejectBatch(calls, overloaded('too many bytes are not committed yet', this.limits.heartbeatIntervalMs));
      return;
    }
    this.track(outcome.firstIndex, outcome.term, calls);
  }

  private track(firstIndex: number, term: number, calls: readonly ApplyCall<R>[]): void {
    for (const call of calls) call.proposed = true;
    this.proposalMetrics.accepted(calls.length);
    this.logged.add(firstIndex, term, calls);
  }

  private forward(leader: string, term: number, calls: readonly ApplyCall<R>[]): void {
    this.staging.pin();
    const maxBytes = Math.min(this.limits.maxAppendBytes, this.capabilities.limit.payloadBytes);
    let from = 0;
    while (from < calls.length) {
      const { fence, type } = calls[from]!;
      let to = from + 1;
      let bytes = carriedBytes(calls[from]!);
      while (to < calls.length && calls[to]!.fence === fence && calls[to]!.type === type) {
        bytes += carriedBytes(calls[to]!);
        if (bytes > maxBytes || to - from === maxForwarded) break;
        to++;
      }
      const group = calls.slice(from, to);
      const id = this.ids.next();
      for (const call of group) call.proposed = true;
      const sentAt = this.clock.now();
      const forwarded = { leader, calls: group, term, sentAt, giveUpAt: Number.POSITIVE_INFINITY };
      this.forwarded.set(id, forwarded);
      // The request or the response may be lost unnoticed.
      if (isRepeatable(forwarded)) this.giveUpLater([forwarded], this.limits.electionTimeoutMaxMs);
      const commands = group.map(({ data, trace }) => ({ data, trace, session: type === EntryType.session }));
      this.transport.send(leader, { type: 'proposeRequest', id, term: fence ?? 0, commands });
      from = to;
    }
  }

  /** The leader has accepted or rejected a forwarded batch. `appliedIndex` and `currentTerm` are this node's. */
  answered(
    from: string,
    { id, term, firstIndex, error }: ProposeResponse,
    appliedIndex: number,
    currentTerm: number,
  ): void {
    const forwarded = this.forwarded.get(id);
    if (forwarded === undefined || forwarded.leader !== from) return;
    this.forwarded.delete(id);
    const { calls, sentAt } = forwarded;
    if (error === '') {
      this.proposalMetrics.forwarded(calls, { leader: from, firstIndex, term, sentAt });
      this.track(firstIndex, term, calls);
      // The entries were applied before the response arrived, so their results are gone.
      if (firstIndex <= appliedIndex) this.skipped(appliedIndex);
      // That leader has been replaced, and may not know it.
      if (term < currentTerm) this.giveUpLater(this.logged.batches.filter((batch) => batch.term < currentTerm));
      return;
    }
    const rejection = RaftError.fromJSON(JSON.parse(error) as RaftErrorJson);
    if (rejection.code === 'RAFT_COMMAND_TOO_LARGE') this.limited(from, rejection, calls);
    else if (rejection.code !== 'RAFT_NOT_LEADER') this.rejectBatch(calls, rejection);
    // A former leader's rejection is no reason to back off from the current one.
    else this.requeue(calls, forwarded.term < currentTerm ? 0 : this.limits.heartbeatIntervalMs);
  }

  /** The leader has a lower command size limit than this node. The commands that fit are resent. */
  private limited(leader: string, rejection: RaftError, calls: readonly ApplyCall<R>[]): void {
    const maxCommandBytes = Number(rejection.details.maxCommandBytes);
    const ofMember = rejection.details.member !== undefined;
    this.requeue(
      this.fitting(calls, maxCommandBytes, (bytes) =>
        ofMember ? rejection : tooLarge(bytes, maxCommandBytes, leader),
      ),
    );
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
      const rejection = errorOf(bytes);
      this.calls.reject(call, call.uncertain ? unsettled(LeadershipLostError, rejection.message) : rejection);
      return false;
    });
  }

  /**
   * The leader rejected them. A command that an earlier attempt may have appended is retried instead of reported as not
   * applied.
   */
  private rejectBatch(calls: readonly ApplyCall<R>[], rejection: RaftError): void {
    for (const call of calls) if (!call.uncertain) this.calls.reject(call, rejection);
    if (calls.some((call) => call.uncertain)) this.requeue(calls);
  }

  /** The proposal was lost. A session command is proposed again; any other fails with `error`. */
  private lose(call: ApplyCall<R>, error: RaftError): void {
    if (!call.repeatable || call.settled) {
      this.calls.reject(call, error);
      return;
    }
    if (error.indeterminate) call.uncertain = true;
    call.proposed = call.uncertain;
    this.queue.add(call);
    this.wake();
  }

  /** This attempt definitely reached no log: retries after a pause. */
  private requeue(calls: readonly ApplyCall<R>[], pauseMs = this.limits.heartbeatIntervalMs): void {
    for (const call of calls) call.proposed = call.uncertain;
    this.queue.putBack(calls);
    this.holdUntil = this.clock.now() + pauseMs;
    this.clock.setTimer(this.wake, pauseMs);
  }

  /**
   * The leader has changed or is unknown. Appended commands may still commit and a former leader still responds, so
   * both get a grace period. Commands at the current leader are awaited for as long as it is the leader.
   */
  leaderChanged(leader: string | null, term: number): void {
    this.holdUntil = 0;
    if (this.queue.all.length > 0) this.wake();
    const isCurrent = (batch: { readonly term: number }): boolean => leader !== null && batch.term === term;
    for (const batch of this.logged.batches) if (isCurrent(batch)) batch.giveUpAt = Number.POSITIVE_INFINITY;
    this.giveUpLater(this.taken.filter((batch) => isUntimed(batch) && !isCurrent(batch)));
  }

  /** Messages to the peer were lost, possibly including forwarded commands. */
  unreachable(peer: string): void {
    const asked = [...this.forwarded.values()].filter((one) => one.leader === peer);
    this.giveUpLater(asked.filter(isRepeatable), 2 * this.limits.heartbeatIntervalMs);
    this.giveUpLater(asked.filter(isUntimed));
  }

  private giveUpLater(waiting: readonly { giveUpAt: number }[], graceMs = 2 * this.limits.electionTimeoutMaxMs): void {
    const giveUpAt = this.clock.now() + graceMs;
    const later = waiting.filter((one) => one.giveUpAt > giveUpAt);
    if (later.length === 0) return;
    for (const one of later) one.giveUpAt = giveUpAt;
    this.clock.setTimer(() => this.giveUp(), graceMs);
  }

  private giveUp(): void {
    const now = this.clock.now();
    const forwarded = [...this.forwarded].filter(([, { giveUpAt }]) => giveUpAt <= now);
    for (const [id] of forwarded) this.forwarded.delete(id);
    const lost = [...forwarded.flatMap(([, { calls }]) => calls), ...this.logged.giveUp(now)];
    if (lost.length === 0) return;
    const error = unsettled(LeadershipLostError, 'leadership was lost while the command was in flight');
    for (const call of lost) this.lose(call, error);
  }

  /** Whether the entries from `first` to `last`, all of `term`, affect any pending call. */
  concerns(first: number, last: number, term: number): boolean {
    for (const forwarded of this.forwarded.values()) if (forwarded.term < term) return true;
    return this.logged.concerns(first, last, term);
  }

  /** The entries from `first` on, all of `term`, are applied with these results. */
  applied(first: number, term: number, results: readonly (R | Rejection)[]): void {
    this.logged.applied(first, term, results);
    // An older leader has responded by now, or will shortly respond that it is not the leader.
    const asked = [...this.forwarded.values()].filter((forwarded) => forwarded.term < term);
    this.giveUpLater(asked, 2 * this.limits.heartbeatIntervalMs);
  }

  /** A snapshot replaced the entries up to `index`. */
  skipped(index: number): void {
    this.logged.skipped(index);
  }
}
