import type { Message } from '@raft/core';
import { type BlockRecord, formationOf, incarnationOf, type SnapshotRecord } from '../disk/records.js';
import { inspect, type ReplicaView } from '../engine/inspect.js';
import type { Host, HostChecks } from '../model.js';
import type { SimulatedMachine, SimulatedProcess } from '../run.js';
import { DeliveryChecker } from './deliveries.js';
import { checkDurableBeforeSend } from './durable-before-send.js';
import { HeartbeatChecker } from './heartbeats.js';
import { StateChecker } from './state.js';

/** The key of the initial members that a node has accepted. */
const formationKey = 'f';

/** Passes everything that one host does to the invariants. */
export class HostChecker implements HostChecks {
  /** By term and incarnation. */
  private readonly votes = new Map<number, Map<string, string>>();
  readonly deliveries: DeliveryChecker;
  /** The run and term in which the node's vote was last checked. */
  private remembered: { readonly run: SimulatedProcess; readonly term: number } | null = null;
  /** Truncated entries that may still be on disk, and the commit index at that time. */
  private givenUp: {
    readonly run: SimulatedProcess;
    readonly from: number;
    readonly committed: number;
    removedAt: number;
  }[] = [];
  private readonly state: StateChecker;
  private readonly heartbeats: HeartbeatChecker;

  constructor(private readonly host: Host) {
    this.deliveries = new DeliveryChecker(host);
    this.state = new StateChecker(host);
    this.heartbeats = new HeartbeatChecker(host);
  }

  check(run: SimulatedProcess): void {
    const runtime = inspect(run.node);
    if (runtime === null) return;
    const { id, isFormerMember, world } = this.host;
    if (isFormerMember) {
      if (runtime.replica.admitted) {
        world.violate('former members are rejected', `${id} takes part with its old storage`);
      }
      return;
    }
    world.clones.check(this.host);
    if (runtime.replica.admitted) {
      this.checkAdmission();
      this.checkMemory(run, runtime.replica);
    }
    this.state.check(run, runtime);
    this.heartbeats.check(runtime.replica);
    if (this.host.world.plan.leases) this.deliveries.reads.checkLease(run, runtime.replica);
  }

  sending(run: SimulatedProcess, to: string, message: Message): void {
    if (message.type === 'heartbeatRequest') this.heartbeats.sending(run, message);
    this.deliveries.sending(run, to, message);
    checkDurableBeforeSend(this.host, to, message);
  }

  /** A node whose storage was replaced must never be admitted (docs/internals/identity.md). */
  private checkAdmission(): void {
    const { id, harm, world } = this.host;
    if (harm !== 'wiped' && harm !== 'copied') return;
    // A non-voter has no votes to lose, and may be readmitted as a learner.
    if (!this.isCounted()) this.host.harm = 'replaced';
    else world.violate('old data are refused', `${id} takes part although its storage was ${harm}`);
  }

  /** An admitted node must still have its vote, or else have a new incarnation. */
  private checkMemory(run: SimulatedProcess, { term, vote }: ReplicaView): void {
    if (this.remembered?.run === run && this.remembered.term === term) return;
    this.remembered = { run, term };
    const known = this.votes.get(term)?.get(incarnationOf(this.host.disk.durably('i')));
    if (known === undefined || known === vote) return;
    this.host.world.violate('one vote', `${this.host.id} has forgotten that it voted for ${known} in term ${term}`);
  }

  /** The latest configuration that another machine knows has it as a voter. */
  private isCounted(): boolean {
    const { host } = this;
    let latest = { index: -1, isVoter: false };
    for (const other of host.world.hosts) {
      if (other === host || other.run === null) continue;
      const log = inspect(other.run.node)?.replica.log;
      if (log === undefined || log.configurationIndex < latest.index) continue;
      const { voters, oldVoters } = log.configuration;
      latest = { index: log.configurationIndex, isVoter: [...voters, ...(oldVoters ?? [])].includes(host.id) };
    }
    return latest.isVoter;
  }

  formed(members: readonly string[]): void {
    const { id: self, disk, world } = this.host;
    const founding = formationOf(disk.durably(formationKey))?.id ?? '';
    world.founding ??= founding;
    if (founding !== world.founding) world.violate('one cluster', `${self} founds another one with ${members.join()}`);
    for (const { id, disk: other, wasHarmed } of world.hosts) {
      if (!members.includes(id) || wasHarmed || formationOf(other.durably(formationKey))?.id === founding) continue;
      world.violate('founded by all', `${self} founds the cluster, and ${id} has not accepted it`);
    }
  }

  votedFor(candidate: string, term: number): boolean {
    return [...(this.votes.get(term)?.values() ?? [])].includes(candidate);
  }

  granted(term: number, candidate: string): void {
    this.deliveries.granted(term, candidate);
    const incarnation = incarnationOf(this.host.disk.durably('i'));
    const votes = this.votes.get(term) ?? new Map<string, string>();
    this.votes.set(term, votes);
    const known = votes.get(incarnation);
    votes.set(incarnation, candidate);
    if (known === undefined || known === candidate) return;
    this.host.world.violate('one vote', `${this.host.id} voted for ${known} and for ${candidate} in term ${term}`);
  }

  applied(run: SimulatedProcess, index: number, command: number): void {
    const { id, world } = this.host;
    // What the lost cluster committed after the recovered state is not in this ledger.
    if (this.host.isFormerMember) return;
    const { ledger } = world;
    world.clones.applied(this.host, command);
    ledger.state(id, index, run.machine.chain, 'applied');
    ledger.command(id, command, index);
    // The node appended the entry itself, so no response to its caller can be lost.
    if (ledger.leaderOf(ledger.termCommittedAt(index) ?? 0) === id) run.appliedOwn.set(command, world.now);
  }

  restored({ chain, lastIndex }: SimulatedMachine): void {
    if (lastIndex > 0 && !this.host.isFormerMember) {
      this.host.world.ledger.state(this.host.id, lastIndex, chain, 'restored');
    }
  }

  // The log on the disk.

  replaces(run: SimulatedProcess, from: number): void {
    const { ledger } = this.host.world;
    this.givenUp.push({ run, from, committed: ledger.lastCommitted, removedAt: Number.POSITIVE_INFINITY });
  }

  appended(block: BlockRecord, previousTerm: number | undefined): void {
    this.host.world.ledger.seen(block, previousTerm, `on the disk of ${this.host.id}`);
  }

  removed(index: number, term: number): void {
    const { ledger } = this.host.world;
    // The leader replaces the entries after a corrupt record.
    if (this.host.harm !== null || ledger.termCommittedAt(index) !== term) return;
    // An entry truncated before it was committed counted towards no quorum, so a write may remove it.
    const { run, world } = this.host;
    this.givenUp = this.givenUp.filter((one) => one.run === run && one.removedAt >= world.now);
    const known = this.givenUp.find(({ from, committed }) => from <= index && index > committed);
    if (known !== undefined) {
      known.removedAt = world.now;
      return;
    }
    this.host.world.violate(
      'committed stays',
      `${this.host.id} removes entry ${index} of term ${term}, which is committed`,
    );
  }

  gap(message: string): void {
    // Corrupt entries are missing until they are repaired.
    if (this.host.harm !== null) return;
    this.host.world.violate('no gap', `on the disk of ${this.host.id}, ${message}`);
  }

  leftover(message: string): void {
    this.host.world.violate('no gap', `on the disk of ${this.host.id}, ${message}`);
  }

  snapshot(record: SnapshotRecord): void {
    const { id, disk, world, isFormerMember } = this.host;
    if (!isFormerMember) world.ledger.snapshot(id, record);
    if (record.isCheckpoint !== true) return;
    world.coverage.checkpoints++;
    // Only a persistent state machine takes checkpoints.
    const synced = (disk.application as { lastApplied(): number }).lastApplied();
    if (synced < record.index) {
      world.violate(
        'checkpoints are durable',
        `${id} stores a checkpoint at ${record.index} of a state that is synced up to ${synced}`,
      );
    }
  }

  snapshotLost(index: number): void {
    if (this.host.harm !== null) return;
    this.host.world.violate(
      'snapshot is whole',
      `${this.host.id} removes its snapshot at ${index} before it has another`,
    );
  }
}
