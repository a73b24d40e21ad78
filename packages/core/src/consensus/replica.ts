import type { Configuration } from '../contracts/configuration.js';
import { EntryBlock, EntryType, type Proposal } from '../contracts/entry-block.js';
import type { ConsensusMessage, SnapshotMetadata } from '../contracts/messages.js';
import { encodeConfiguration } from '../log/configuration.js';
import type { LogPosition } from '../log/terms.js';
import { dispatch } from './handlers/dispatch.js';
import { checkCommit } from './rules/check-commit.js';
import { checkDisk } from './rules/check-disk.js';
import { checkLoop } from './rules/check-loop.js';
import { checkQuorum } from './rules/check-quorum.js';
import { isFromOtherCluster } from './rules/cluster-epoch.js';
import { compact, compactFurther } from './rules/compaction.js';
import { campaignTimedOut, countOwnVote } from './rules/election.js';
import { tickLeader } from './rules/heartbeats.js';
import { hasOtherIncarnation } from './rules/incarnation-check.js';
import { snapshotChunkStored, snapshotInstalled } from './rules/install-snapshot.js';
import { leaseUntil, tasksUntil } from './rules/lease.js';
import {
  advanceMembership,
  changeMembership,
  type MembershipOutcome,
  type MembershipTarget,
  stepDownIfRemoved,
} from './rules/membership.js';
import { advanceReads, requestRead } from './rules/read-index.js';
import { advanceCommit, appendToLog, type ProposeOutcome, propose, replicate } from './rules/replication.js';
import { restoreEntries } from './rules/restore-entries.js';
import { becomeFollower } from './rules/roles.js';
import { retime, type Timing } from './rules/timing.js';
import { advanceTransfer, beginTransfer, campaignIfAsked, type TransferOutcome } from './rules/transfer.js';
import type { Effects } from './state/effects.js';
import type { Time } from './state/options.js';
import type { PeerIdentity } from './state/peer-identity.js';
import { RaftState } from './state/raft-state.js';

/**
 * One node's consensus, pure: inputs change the state in memory, `drain` says what has to happen in the world. It reads
 * no clock, does no I/O and draws randomness only from `options.random`: the same inputs give the same effects.
 */
export class Replica extends RaftState {
  /** Until when this node is certainly the only leader, in monotonic milliseconds; in the past when it is not known. */
  get leaseUntil(): number {
    return leaseUntil(this);
  }

  /** Until when this node may run leader tasks; in the past when it may not. */
  tasksUntil(now: number): number {
    return tasksUntil(this, now);
  }

  /** When `tick` has to be called next. */
  get deadline(): number {
    const { leadership } = this;
    if (leadership === null) return this.electionDeadline;
    const { heartbeatDeadline, quorumDeadline, transfer, leavesAt } = leadership;
    const stall = this.writes.writingSince + this.options.diskStallTimeoutMs;
    const deadline = Math.min(heartbeatDeadline, stall, leavesAt, transfer?.deadline ?? Number.POSITIVE_INFINITY);
    return this.options.checkQuorum ? Math.min(deadline, quorumDeadline) : deadline;
  }

  // Inputs. Each moves time first, so that a leader that was held up finds out before it does anything else.

  tick(time: Time): void {
    this.advance(time);
    if (this.leadership !== null) tickLeader(this, this.leadership);
    else if (time.now >= this.electionDeadline) campaignTimedOut(this);
  }

  /**
   * The first configuration, agreed on by all of its members: the first entry of every log, in term 1, in which there
   * was no leader. `campaign`: stand for election at once, because the others will not.
   */
  bootstrap(configuration: Configuration, campaign: boolean, time: Time): void {
    this.advance(time);
    if (this.log.lastIndex > 0) return;
    // It may have voted for another founding member, and be in a later term, before it heard that all have accepted.
    if (this.term === 0) this.setHardState(1, null);
    const proposal = { type: EntryType.config, data: encodeConfiguration(configuration) };
    appendToLog(this, EntryBlock.encode(1, 1, { clusterTime: 0, wallTime: 0 }, [proposal]));
    this.electionDeadline = time.now + (campaign ? 0 : this.drawElectionTimeout());
  }

  /** Starts a restored cluster: `block` follows the snapshot, and makes this node the only voter. */
  startRestored(block: EntryBlock, time: Time): void {
    this.advance(time);
    this.setHardState(block.term, null);
    appendToLog(this, block);
    this.electionDeadline = time.now;
  }

  receive(from: PeerIdentity, message: ConsensusMessage, time: Time): void {
    this.advance(time);
    if (isFromOtherCluster(this, message) || hasOtherIncarnation(this, from, message)) return;
    // What is of another term says nothing about the life that follows this leader.
    if (message.term === this.term) this.leadership?.heard(from, this.log.lastIndex + 1, time.now);
    dispatch(this, from.id, message);
  }

  /** Appends proposals, when this node leads; they are settled by what `applyTo` later covers. */
  propose(proposals: readonly Proposal[], time: Time): ProposeOutcome {
    this.advance(time);
    return propose(this, proposals);
  }

  /** Begins a change of the membership, when this node leads and nothing speaks against it. */
  changeMembership(target: MembershipTarget, time: Time): MembershipOutcome {
    this.advance(time);
    return changeMembership(this, target);
  }

  /** Begins to hand leadership over; `target` null picks the voter that is furthest. */
  transferLeadership(target: string | null, time: Time): TransferOutcome {
    this.advance(time);
    return beginTransfer(this, target);
  }

  /** Asks for an index that makes a read linearizable; answered once, in `reads`. */
  readIndex(id: number, time: Time): void {
    this.advance(time);
    requestRead(this, { from: null, id });
  }

  /** The write `id` is durable. */
  persisted(id: number, time: Time): void {
    this.advance(time);
    this.writes.complete(id, (position) => this.log.matches(position.index, position.term));
    compactFurther(this);
    countOwnVote(this);
    campaignIfAsked(this);
    if (this.leadership !== null) this.leadership.commitMayAdvance = true;
  }

  /** The answer to a log read; `blocks` is empty when the entries are gone. */
  logRead(peer: string, from: number, blocks: readonly EntryBlock[], time: Time): void {
    this.advance(time);
    const progress = this.leadership?.progress.get(peer);
    if (progress?.readingFrom !== from) return;
    progress.readingFrom = 0;
    // The question may be that of an earlier leadership: what was replaced since is not to be sent.
    progress.fetched = blocks.every(({ lastIndex, term }) => this.log.matches(lastIndex, term)) ? blocks : [];
  }

  /** Entries after `end` that this node had until its storage was damaged, from another member. */
  restoreEntries(end: LogPosition, blocks: readonly EntryBlock[]): void {
    restoreEntries(this, end, blocks);
  }

  /** Messages to `peer` were lost. */
  unreachable(peer: string, time: Time): void {
    this.advance(time);
    const progress = this.leadership?.progress.get(peer);
    if (progress === undefined || progress.state === 'snapshot') return;
    // The question may be lost too; but a peer that is away is not asked more often than heartbeats go out.
    const isNew = progress.state === 'replicate';
    if (isNew || time.now - progress.sentAt >= this.options.heartbeatIntervalMs) progress.ask();
  }

  /** The snapshot that `peer` needed could not be sent: start over. */
  snapshotFailed(peer: string, time: Time): void {
    this.advance(time);
    const progress = this.leadership?.progress.get(peer);
    if (progress?.state === 'snapshot') progress.becomeProbe();
  }

  /** A chunk is kept, up to `offset`: tell the sender to go on. */
  snapshotChunkStored(from: string, snapshotIndex: number, offset: number, time: Time): void {
    this.advance(time);
    snapshotChunkStored(this, from, snapshotIndex, offset);
  }

  /** All chunks are on the disk and verified. False when the snapshot is no longer wanted. */
  installSnapshot(from: string, snapshot: SnapshotMetadata, time: Time): boolean {
    this.advance(time);
    return snapshotInstalled(this, from, snapshot);
  }

  /** The state machine now has the state of the installed snapshot. */
  restored(): void {
    this.installing = null;
  }

  /** A snapshot of this node's own state is durable, and the entries up to `compactTo` are no longer wanted. */
  snapshotTaken(snapshot: SnapshotMetadata, compactTo: number): void {
    if (snapshot.index <= (this.log.snapshot?.index ?? 0)) return;
    this.log.snapshotTaken(snapshot);
    this.compact(compactTo);
  }

  /** The entries up to `index` are no longer wanted, and go a part at a time. */
  compact(index: number): void {
    compact(this, index);
  }

  /** Takes over another timing while it runs. */
  retime(timing: Timing, time: Time): void {
    this.advance(time);
    retime(this, timing);
  }

  /** A restart would remember a promise of this length: from now on it may be given. */
  promiseStickiness(ms: number): void {
    Object.assign(this.options, { promisedStickinessMs: ms });
  }

  /** Nothing but heartbeats is sent to these members until they are left out again. */
  pauseReplication(peers: ReadonlySet<string>): void {
    this.pausedPeers = peers;
  }

  /** Appends are cut to this size from now on, so that every member can receive them. */
  limitAppends(maxAppendBytes: number): void {
    Object.assign(this.options, { maxAppendBytes });
  }

  /** Gives up leadership, or a candidacy; the others elect a new leader. */
  stepDown(reason: string, time: Time): void {
    this.advance(time);
    if (this.leadership !== null || this.campaign !== null) becomeFollower(this, this.term, null, reason);
  }

  /** Takes everything that has to happen now. */
  drain(): Effects {
    const { leadership, writes } = this;
    this.log.cache.evict(this.options.logCacheBytes, Math.min(this.commit, writes.durableIndex));
    if (leadership !== null) {
      advanceCommit(this, leadership);
      advanceMembership(this, leadership);
      advanceReads(this, leadership);
      replicate(this, leadership);
      advanceTransfer(this, leadership);
      stepDownIfRemoved(this);
    }
    const write = writes.next({ index: this.log.lastIndex, term: this.log.lastTerm }, this.time.now);
    writes.release(this.outbox.messages);
    return this.outbox.take(write, Math.min(this.commit, writes.durableIndex));
  }

  private advance(time: Time): void {
    this.time = time;
    if (this.leadership !== null) checkLoop(this, this.leadership);
    if (this.leadership !== null) checkQuorum(this, this.leadership);
    if (this.leadership !== null) checkDisk(this);
    if (this.leadership !== null && time.now >= this.leadership.commitCheckAt) checkCommit(this, this.leadership);
  }
}
