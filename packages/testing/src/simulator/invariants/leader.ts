import type { Configuration } from '@raft/core';
import { bootIdOf } from '../disk/records.js';
import { inspect, type ProgressView, type ReplicaView } from '../engine/inspect.js';
import type { Host } from '../model.js';
import type { SimulatedProcess } from '../run.js';

interface Leading {
  readonly run: SimulatedProcess;
  readonly term: number;
  lastIndex: number;
  uncommitted: number;
  /** The configuration at the last check. */
  configuration: Configuration;
  readonly matches: Map<string, { readonly progress: ProgressView; readonly match: number }>;
}

/** The invariants of a leader. */
export class LeaderChecker {
  private leading: Leading | null = null;

  constructor(private readonly host: Host) {}

  /** Checks a new leader: one per term, with every entry committed before it (§5.4). */
  elected(run: SimulatedProcess, { leadership, term, log }: ReplicaView): void {
    if (leadership === null) {
      this.leading = null;
      return;
    }
    if (this.leading !== null && this.leading.run === run && this.leading.term === term) return;
    // Entries appended since the election go through the regular checks.
    const lastIndex = leadership.firstIndex - 1;
    const { configuration } = log.configurationAt(lastIndex);
    this.leading = { run, term, lastIndex, configuration, uncommitted: 0, matches: new Map() };
    const { ledger } = this.host.world;
    ledger.leads(this.host.id, term);
    this.checkElection(configuration.voters, term);
    if (configuration.oldVoters !== null) this.checkElection(configuration.oldVoters, term);
    const last = ledger.lastCommittedBefore(term);
    const own = log.termAt(last.index);
    const isThere = last.index < log.start.index || own === last.term;
    if (isThere) return;
    const what = `is leader in term ${term} without entry ${last.index} of term ${last.term}, which was committed before`;
    this.violate('leader completeness', what);
  }

  /** The commit index of a leader moved: by an entry of its own term, durable on a majority of every active set. */
  committed(replica: ReplicaView, news: boolean): void {
    const { commit, term, log } = replica;
    const at = log.termAt(commit);
    if (at !== term) {
      this.violate('own term only', `commits entry ${commit} of term ${String(at)} by counting, in term ${term}`);
    }
    if (!news) return;
    // A step may commit by one configuration and then append the next.
    const before = this.leading?.configuration ?? log.configuration;
    if (this.isDurable(before, commit, term) || this.isDurable(log.configuration, commit, term)) return;
    const holders = log.configuration.members.filter(({ id }) => this.holds(id, commit, term)).map(({ id }) => id);
    this.violate(
      'committed is durable',
      `commits entry ${commit} of term ${term}, durable on ${holders.join(', ') || 'none'} only`,
    );
  }

  /** Whether this run was leader at the last check. It may have committed and stepped down in one step. */
  hasLed(run: SimulatedProcess): boolean {
    return this.leading?.run === run;
  }

  check(run: SimulatedProcess, replica: ReplicaView): void {
    const { leading } = this;
    if (leading === null || leading.run !== run) return;
    const { log, leadership } = replica;
    if (log.lastIndex < leading.lastIndex) {
      this.violate('leader append-only', `leads, and its log went from ${leading.lastIndex} to ${log.lastIndex}`);
    }
    if (log.configurationIndex > leading.lastIndex) this.checkConfiguration(replica);
    this.checkCompletion(replica);
    leading.lastIndex = log.lastIndex;
    leading.configuration = log.configuration;
    for (const [peer, progress] of leadership!.progress) {
      this.checkProgress(leading, replica, peer, progress);
      if (progress.round <= leadership!.round) continue;
      this.violate('progress', `has a response from ${peer} for round ${progress.round}, which has not begun`);
    }
    this.checkUncommitted(leading, leadership!.uncommittedBytes);
    if (replica.commit === log.lastIndex && leadership!.uncommittedBytes > 0) {
      this.violate('uncommitted is bounded', `counts ${leadership!.uncommittedBytes} bytes, and all is committed`);
    }
  }

  /** Elected by a majority of every active set, and by nobody else's votes (thesis 4.3). */
  private checkElection(voters: readonly string[], term: number): void {
    const { id, world, disk } = this.host;
    const { hardState } = disk.durableLog;
    const forItself = hardState.term > term || (hardState.term === term && hardState.vote === id);
    const granted = voters.filter((voter) => (voter === id ? forItself : world.host(voter)?.watch.votedFor(id, term)));
    if (2 * granted.length > voters.length) return;
    this.violate(
      'elected by a majority',
      `is leader in term ${term} with the votes of ${granted.join(', ') || 'nobody'} of ${voters.join(', ')}`,
    );
  }

  /** Durable on a majority of every active set of voters. */
  private isDurable({ voters, oldVoters }: Configuration, index: number, term: number): boolean {
    const byMajority = (ids: readonly string[]): boolean =>
      2 * ids.filter((id) => this.holds(id, index, term)).length > ids.length;
    return byMajority(voters) && (oldVoters === null || byMajority(oldVoters));
  }

  private holds(id: string, index: number, term: number): boolean {
    return this.host.world.host(id)?.holds(index, term) === true;
  }

  /** Proposals are accepted only below the limit, except a single one. The leader's own entries are small. */
  private checkUncommitted(leading: Leading, bytes: number): void {
    const { uncommitted } = leading;
    leading.uncommitted = bytes;
    const limit = this.host.world.plan.tuning.maxUncommittedBytes + 4_096;
    if (uncommitted === 0 || bytes <= uncommitted || bytes <= limit) return;
    this.violate('uncommitted is bounded', `added to ${uncommitted} uncommitted bytes, and holds ${bytes} now`);
  }

  /**
   * Checks an appended configuration: one change at a time, only after an entry of the leader's term, and voters change
   * only through a joint configuration (thesis 4.3).
   */
  private checkConfiguration({ log, commit, leadership }: ReplicaView): void {
    const { configurationIndex: index, configuration } = log;
    // A new leader may not know yet what its predecessor has committed.
    const known = Math.max(commit, this.host.world.ledger.lastCommitted);
    const before = log.configurationAt(index - 1);
    if (before.index > known) {
      this.violate('one change at a time', `has configurations ${before.index} and ${index} uncommitted`);
    }
    if (commit < leadership!.firstIndex) {
      this.violate('own term first', `appends configuration ${index} before it has committed an entry of its term`);
    }
    const isJoint = configuration.oldVoters !== null || before.configuration.oldVoters !== null;
    const now = votersOf(configuration);
    const then = votersOf(before.configuration);
    if (!isJoint && !areSame(now, then)) this.violate('joint consensus', `goes from ${then.join()} to ${now.join()}`);
    if (before.configuration.oldVoters === null || configuration.oldVoters !== null) return;
    const isAsked = ({ voters, learners }: Configuration): string => `${voters.join()} with ${learners.join()}`;
    if (isAsked(configuration) === isAsked(before.configuration)) return;
    this.violate('joint consensus', `ends a change to ${isAsked(before.configuration)} in ${isAsked(configuration)}`);
  }

  /** The leader must leave a joint configuration as soon as it and an entry of the leader's term are committed. */
  private checkCompletion({ log, commit, leadership }: ReplicaView): void {
    const { configurationIndex: index, configuration } = log;
    if (configuration.oldVoters === null || index > commit || commit < leadership!.firstIndex) return;
    // During a transfer, the next leader completes it.
    if (leadership!.transfer?.sent === true) return;
    this.violate('joint consensus', `has committed the joint configuration ${index}, and does not leave it`);
  }

  /** Entries that a follower acknowledged in an earlier boot may have been lost, so only this boot counts. */
  private checkBoot(term: number, peer: string, { life, match }: ProgressView): void {
    const follower = this.host.world.host(peer);
    if (follower?.harm !== 'damaged' || follower.run === null) return;
    const replica = inspect(follower.run.node)?.replica;
    if (replica === undefined || replica.term !== term || match <= replica.log.lastIndex) return;
    if (bootIdOf(follower.disk.durably('i')!) !== life) return;
    this.violate('match is durable', `counts ${match} entries for ${peer}, which has ${replica.log.lastIndex} left`);
  }

  private checkProgress(leading: Leading, { log }: ReplicaView, peer: string, progress: ProgressView): void {
    const { match, next, window, state } = progress;
    // A member that was removed and added again starts over.
    const known = leading.matches.get(peer);
    const before = known?.progress === progress ? known.match : 0;
    if (match > next - 1) this.violate('progress', `has match ${match} and next ${next} for ${peer}`);
    if (match < before) this.violate('match never regresses', `moved the match of ${peer} from ${before} to ${match}`);
    this.checkBoot(leading.term, peer, progress);
    if (match > before) {
      leading.matches.set(peer, { progress, match });
      const term = log.termAt(match);
      const follower = this.host.world.host(peer);
      // A later leader may since have replaced the acknowledged entries.
      const hasMovedOn = (follower?.disk.durableLog.hardState.term ?? 0) > leading.term;
      if (term !== undefined && !hasMovedOn && follower?.holds(match, term) === false) {
        this.violate(
          'match is durable',
          `counts entry ${match} of term ${term} for ${peer}, which has not made it durable`,
        );
      }
    }
    const { maxInflightAppends, maxInflightBytes } = this.host.world.plan.tuning;
    if (window.count > maxInflightAppends || (window.count > 1 && window.bytes > maxInflightBytes)) {
      const what = `has ${window.count} appends and ${window.bytes} bytes on their way to ${peer} (${state})`;
      this.violate('window is bounded', what);
    }
  }

  private violate(invariant: string, what: string): void {
    this.host.world.violate(invariant, `${this.host.id} ${what}`);
  }
}

/** Each voter with its incarnation. A new incarnation is a different voter. */
function votersOf({ members, voters }: Configuration): string[] {
  return voters.map((id) => `${id}@${members.find((member) => member.id === id)?.incarnation ?? ''}`);
}

/** A previously unknown incarnation matches any. */
function areSame(now: readonly string[], then: readonly string[]): boolean {
  const isSame = (voter: string, i: number): boolean => voter === then[i] || `${voter.split('@')[0]}@` === then[i];
  return now.length === then.length && now.every(isSame);
}
