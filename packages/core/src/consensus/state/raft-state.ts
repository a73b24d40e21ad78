import type { Configuration, Member, Role } from '../../contracts/configuration.js';
import type { ConsensusMessage, SnapshotMetadata } from '../../contracts/messages.js';
import { isLearner, isVoter, memberOf } from '../../log/configuration.js';
import type { RaftLog } from '../../log/raft-log.js';
import type { HardState, ReplicaEvent } from './effects.js';
import type { Leadership } from './leader-state.js';
import type { ReplicaOptions, Time } from './options.js';
import { Outbox } from './outbox.js';
import { WriteQueue } from './write-queue.js';

/**
 * The state of one node's consensus, and the small steps that its rules share. The functions of `rules/` and `handlers/` change
 * it; everything else goes through the inputs of `Replica`.
 */
export class RaftState {
  term: number;
  vote: string | null;
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  /** The leader of `term`, as far as it is known. */
  leader: string | null = null;
  commit: number;
  /** The commit index in the last append from a leader; beyond `commit` while this node lacks entries. */
  leaderCommit = 0;
  /** The votes being gathered: for a pre-vote while still a follower, or as a candidate. */
  campaign: Campaign | null = null;
  leadership: Leadership | null = null;
  /** The snapshot that is replacing the log and the state machine. */
  installing: SnapshotMetadata | null = null;
  /** The last committed configuration. */
  committedConfiguration: Configuration;
  committedConfigurationIndex: number;
  /** Up to here the log is no longer wanted. */
  compactableTo = 0;
  electionDeadline: number;
  /** When a leader was last heard; before that, when the node started. */
  leaderHeardAt: number;
  /** Vote requests are ignored until then, because a leader was heard (thesis 4.2.3). It never goes back. */
  stickyUntil = Number.NEGATIVE_INFINITY;
  /** Enough of the others have accepted this life of the node. Before that it does not stand, and is not spoken to. */
  admitted = true;
  /** A damaged record of the log is being written again: until then this node does not stand, and is not spoken to. */
  repairing = false;
  /** The leader of this term has asked this node to stand for election, once its disk has caught up. */
  askedToCampaign = false;
  /** How often in a row this node has stepped down because it could not commit. */
  commitStalls = 0;
  pausedPeers: ReadonlySet<string> = new Set();
  time: Time;
  readonly writes: WriteQueue;
  readonly outbox = new Outbox();

  constructor(
    readonly options: ReplicaOptions,
    readonly log: RaftLog,
    hardState: HardState,
    time: Time,
    /** What is known to be committed: the state machine had applied it before the restart. */
    committed = 0,
  ) {
    this.term = hardState.term;
    this.vote = hardState.vote;
    this.commit = Math.max(committed, log.snapshot?.index ?? 0);
    const committedPart = log.configurationAt(this.commit);
    this.committedConfiguration = committedPart.configuration;
    this.committedConfigurationIndex = committedPart.index;
    this.writes = new WriteQueue(log.lastIndex);
    this.time = time;
    this.leaderHeardAt = time.now;
    this.electionDeadline = time.now + this.drawElectionTimeout();
    // Before the restart it may have promised a leader not to help anybody else: that still holds. What is known of the
    // promise may be damaged.
    const promisedMs = Math.max(options.promisedStickinessMs, options.leaderStickinessMs);
    if (hardState.term > 1) this.stickyUntil = time.now + promisedMs;
  }

  get id(): string {
    return this.options.nodeId;
  }

  get configuration(): Configuration {
    return this.log.configuration;
  }

  /** False for a new node, and for a restored one that has not started or joined its new cluster yet. */
  get hasCluster(): boolean {
    return this.log.configuration.members.length > 0;
  }

  /** The role with learners told apart: a member without a vote. */
  get publicRole(): Role {
    if (this.role === 'follower' && isLearner(this.configuration, this.id)) return 'learner';
    return this.role;
  }

  send(to: string, message: ConsensusMessage): void {
    this.outbox.messages.push({ to, message });
  }

  emit(event: ReplicaEvent): void {
    this.outbox.events.push(event);
  }

  setHardState(term: number, vote: string | null): void {
    this.term = term;
    this.vote = vote;
    this.writes.setHardState({ term, vote });
  }

  setRole(role: RaftState['role'], reason: string): void {
    if (role === this.role) return;
    const from = this.publicRole;
    this.role = role;
    this.emit({ type: 'role', from, to: this.publicRole, term: this.term, reason });
  }

  setLeader(leader: string | null): void {
    if (leader === this.leader) return;
    this.leader = leader;
    this.emit({ type: 'leader', leader, term: this.term });
  }

  resetElectionDeadline(): void {
    this.electionDeadline = this.time.now + this.drawElectionTimeout();
  }

  isVoter(id: string): boolean {
    return isVoter(this.configuration, id);
  }

  /** Whether a committed change has removed the node, and nothing in the log has added it again. */
  wasRemoved(id: string): boolean {
    if (this.committedConfiguration.removed?.includes(id) !== true) return false;
    return memberOf(this.configuration, id) === undefined;
  }

  /**
   * The elections of a removed node disturb nobody while there is a leader (thesis 4.2.3). Without one it is answered: it
   * may have been added again by entries that only it still has, and then nobody else could be elected.
   */
  ignoresElectionsOf(id: string): boolean {
    return this.leader !== null && this.wasRemoved(id);
  }

  /** Everybody in the configuration but this node. */
  others(): string[] {
    return this.otherMembers().map(({ id }) => id);
  }

  otherMembers(): readonly Member[] {
    return this.configuration.members.filter(({ id }) => id !== this.id);
  }

  protected drawElectionTimeout(): number {
    const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max, electionPriority, random } = this.options;
    const handicap = electionPriority === null ? 0 : 1 - electionPriority / 100;
    return min + (random() + handicap) * (max - min);
  }
}

/** An election under way. */
export interface Campaign {
  readonly preVote: boolean;
  /** The leader asked for it, so that the others' stickiness does not apply. */
  readonly transfer: boolean;
  readonly startedAt: number;
  readonly votes: Map<string, boolean>;
}
