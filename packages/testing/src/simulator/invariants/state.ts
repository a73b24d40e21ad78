import type { Configuration } from '@raft/core';
import type { ReplicaView, RuntimeView } from '../engine/inspect.js';
import { missingOf } from '../fault-budget.js';
import type { Host } from '../model.js';
import type { SimulatedProcess } from '../run.js';
import { LeaderChecker } from './leader.js';

/** A node's state at the last check. */
interface Seen {
  readonly run: SimulatedProcess;
  term: number;
  vote: string | null;
  commit: number;
  applied: number;
}

/** Term, vote, commit and applied index of one node, and their order, after every step. */
export class StateChecker {
  private seen: Seen | null = null;
  private readonly leader: LeaderChecker;

  constructor(private readonly host: Host) {
    this.leader = new LeaderChecker(host);
  }

  check(run: SimulatedProcess, runtime: RuntimeView): void {
    const { replica } = runtime;
    const seen = this.seen?.run === run ? this.seen : this.recovered(run, replica);
    this.checkTerm(seen, replica);
    const led = this.leader.hasLed(run);
    this.leader.elected(run, replica);
    if (replica.commit !== seen.commit) this.checkCommit(seen, replica, led);
    const applied = runtime.applied.current;
    if (applied < seen.applied) this.violate('monotonic', `applied index went from ${seen.applied} to ${applied}`);
    seen.applied = applied;
    this.checkOrder(runtime);
    this.checkDurableIndex(replica);
    this.leader.check(run, replica);
  }

  /** The first check of a run: all durable state was recovered. */
  private recovered(run: SimulatedProcess, replica: ReplicaView): Seen {
    const { term, vote, commit } = replica;
    if (this.host.harm === null) this.checkDurable(replica);
    else this.checkDamage(replica);
    this.seen = { run, term, vote, commit: 0, applied: 0 };
    if (commit > 0) this.checkCommit(this.seen, replica);
    return this.seen;
  }

  /** A log that has lost acknowledged entries must not be treated as complete. */
  private checkDamage({ log }: ReplicaView): void {
    const missing = missingOf(this.host, log);
    if (missing === null) this.host.promised = null;
    else if (log.isWhole) {
      this.violate(
        'damage is noticed',
        `starts with ${log.lastIndex} entries and treats the log as complete, although it had ${missing.lastIndex}`,
      );
    }
  }

  private checkDurable({ term, vote, log }: ReplicaView): void {
    const { hardState, lastIndex, lastTerm } = this.host.disk.durableLog;
    const forgets =
      term < hardState.term || (term === hardState.term && hardState.vote !== null && vote !== hardState.vote);
    if (forgets) this.violate('durable', `starts in term ${term} with vote ${String(vote)}, not as it was durable`);
    if (log.lastIndex < lastIndex || (log.termAt(lastIndex) ?? lastTerm) !== lastTerm) {
      this.violate('durable', `starts with a log that ends at ${log.lastIndex}, not ${lastIndex}/${lastTerm}`);
    }
  }

  /** What the node considers durable must be durable, because a leader counts its own copy by that. */
  private checkDurableIndex({ writes, log, installing }: ReplicaView): void {
    const { durableIndex } = writes;
    if (installing !== null || durableIndex < log.start.index) return;
    const term = log.termAt(durableIndex);
    if (term !== undefined && this.host.holds(durableIndex, term)) return;
    this.violate('counted is durable', `takes entry ${durableIndex} of term ${String(term)} for durable`);
  }

  private checkTerm(seen: Seen, { term, vote }: ReplicaView): void {
    if (term < seen.term) this.violate('monotonic', `term went from ${seen.term} to ${term}`);
    if (term === seen.term && vote !== seen.vote && seen.vote !== null) {
      this.violate('one vote', `changed its vote in term ${term} from ${seen.vote} to ${String(vote)}`);
    }
    seen.term = term;
    seen.vote = vote;
  }

  private checkCommit(seen: Seen, replica: ReplicaView, led = false): void {
    const { commit, log, term, leadership } = replica;
    if (commit < seen.commit) this.violate('monotonic', `commit index went from ${seen.commit} to ${commit}`);
    const { ledger } = this.host.world;
    const from = Math.max(seen.commit + 1, log.start.index, 1);
    const isLeader = leadership !== null;
    let news = false;
    for (let index = from; index <= commit; index++) {
      const at = log.termAt(index);
      if (at === undefined) {
        this.violate('order', `entry ${index} is committed and not in its log, which ends at ${log.lastIndex}`);
        break;
      }
      if (ledger.commit(this.host.id, index, at, term, isLeader || led)) news = true;
      const placed = log.configurationAt(index);
      if (news && placed.index === index) this.configured(index, placed.configuration);
    }
    if (isLeader) this.leader.committed(replica, news);
    seen.commit = commit;
  }

  private configured(index: number, configuration: Configuration): void {
    const { ledger, coverage, hosts } = this.host.world;
    ledger.configurations.set(index, configuration);
    // A repair also changes the membership, but only for the repaired node.
    const isAsked = this.host.world.plan.faults.includes('membership');
    if (isAsked && hosts.some(({ harm }) => harm !== null)) coverage.changesWhileHarmed++;
  }

  private checkOrder({ replica, applied, applier }: RuntimeView): void {
    const { log, commit, installing } = replica;
    const snapshot = log.snapshot?.index ?? 0;
    if (log.start.index > snapshot) {
      this.violate('order', `its log starts at ${log.start.index}, its snapshot ends at ${snapshot}`);
    }
    const isRestoring = installing !== null || applier.awaitsRestore || applier.restore !== null;
    if (!isRestoring && snapshot > applied.current) {
      this.violate('order', `its snapshot at ${snapshot} is ahead of what it applied, ${applied.current}`);
    }
    const known = log.configurationAt(commit).index;
    if (known > commit) {
      this.violate('order', `has forgotten the configuration before ${known}, and committed ${commit}`);
    }
    const { configurationIndex } = log;
    const term = log.termAt(configurationIndex);
    if (term !== undefined && this.host.world.ledger.isConfiguration(configurationIndex, term) === false) {
      this.violate(
        'order',
        `uses entry ${configurationIndex} as its configuration, but it is not a configuration entry`,
      );
    }
    if (log.configurationIndex > log.lastIndex) {
      this.violate(
        'order',
        `has the configuration of entry ${log.configurationIndex}, and its log ends at ${log.lastIndex}`,
      );
    }
    if (applied.current > commit) this.violate('order', `applied ${applied.current} entries, but committed ${commit}`);
    if (commit > log.lastIndex) this.violate('order', `committed ${commit} entries, but has ${log.lastIndex}`);
  }

  private violate(invariant: string, what: string): void {
    this.host.world.violate(invariant, `${this.host.id} ${what}`);
  }
}
