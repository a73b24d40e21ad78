import { RaftError } from '@raft/base';
import { wholeMachine } from '@raft/base/internal';
import { majority } from '../../consensus/state/quorum.js';
import { replaceAdvice } from '../../util/advice.js';
import type { Finding, Part, StateHash } from '../loop/peer-payloads.js';
import type { ContextWith } from '../shared/shared-parts.js';
import type { DifferingMembers } from './differing-members.js';
import { agreeing, type DivergenceParts, divergenceManual, stopDiverged } from './divergence.js';
import type { StateHashes } from './state-hashes.js';

/** A follower sends its leader a state hash at most this often. */
const restMs = 250;

/** A follower that has applied nothing for this long sends the leader a hash of its current state. */
const quietMs = 1_000;

type Response = { readonly isBehind: boolean } | null;

export interface ConsistencyCheckParts extends DivergenceParts, ContextWith<'peerRpc' | 'applied'> {
  readonly stateHashes: StateHashes;
  readonly differingMembers: Pick<DifferingMembers, 'compared' | 'members'>;
  /** The applied index; null while the state is changing. */
  idleAt(): number | null;
}

/**
 * Compares the state hashes of all members. A node whose log or state differs from the majority's stops: it runs other
 * code, its state machine is not deterministic, or its memory or storage is corrupt.
 */
export class ConsistencyCheck {
  private comparedAt = Number.NEGATIVE_INFINITY;
  /** A hash that the leader could not compare yet, because it had not applied that entry. */
  private early: StateHash | undefined;
  /**
   * The indexes of the open polls of the voters, by the member whose hash has started each. With only one poll at a time,
   * the frequent hashes of one member would displace the rare ones of another.
   */
  private readonly asking = new Map<string, number>();
  /** By member, the index of the last hash that was fetched in place of one that this node had skipped. */
  private readonly fetched = new Map<string, number>();
  private quiet = { index: 0, since: 0, dueAt: Number.POSITIVE_INFINITY };

  constructor(private readonly parts: ConsistencyCheckParts) {
    const { peerRpc } = parts;
    peerRpc.on('compare', (from, theirs: StateHash) => {
      const waits = this.hasJustSkipped(theirs.index);
      const ours = waits ? undefined : this.hashAt(theirs.index);
      if (ours === undefined) this.compareEarlier(from.id, theirs.index);
      else this.compare(from.id, ours, theirs);
      // An idle follower asks again only if this node is behind, as it is while a snapshot reads its state.
      const hashable = parts.idleAt() ?? parts.applied.current - 1;
      return { isBehind: waits || (ours === undefined && theirs.index > hashable) };
    });
    peerRpc.on('checkpoint', (_, index: number) => this.hashAt(index));
    peerRpc.on('diverged', (from, finding: Finding) => {
      if (from.id === parts.replica.leader) this.heard(finding);
    });
  }

  /**
   * Called when this node has computed a state hash. A follower sends it to the leader for comparison, at most once per
   * `restMs`.
   */
  reached(stateHash: StateHash): void {
    const { replica, peerRpc, clock, stateHashes } = this.parts;
    const { leader, id } = replica;
    if (leader === null || leader === id || clock.now() - this.comparedAt < restMs) return;
    this.comparedAt = clock.now();
    this.early = undefined;
    peerRpc.ask(leader, 'compare', stateHash, (response: Response) => {
      // A leader with a slower digest may always be behind, so a rare hash is sent until it has been compared.
      if (response?.isBehind === true && stateHashes.schedule.periodMs > 1) this.early ??= stateHash;
    });
  }

  /**
   * On an idle follower, sends the leader a hash of the current state. This is needed because an idle cluster does not
   * reach the next index at which all members hash their state.
   */
  poll(now: number): void {
    const { replica, peerRpc, applied, stateHashes, onFailure } = this.parts;
    if (this.early !== undefined) this.reached(this.early);
    if (applied.current !== this.quiet.index) this.quiet = { index: applied.current, since: now, dueAt: now + quietMs };
    const { quiet } = this;
    if (now < quiet.dueAt || replica.leader === null || replica.leader === replica.id) return;
    if (stateHashes.at(quiet.index) === undefined && now - quiet.since < stateHashes.idleDelayMs) return;
    quiet.dueAt = now + quietMs;
    try {
      const stateHash = this.hashAt(quiet.index);
      if (stateHash === undefined) return;
      peerRpc.ask(replica.leader, 'compare', stateHash, (response: Response) => {
        if (response?.isBehind !== true) quiet.dueAt = Number.POSITIVE_INFINITY;
      });
    } catch (error) {
      onFailure(RaftError.from(error, 'RAFT_STATE_MACHINE_FAILED'));
    }
  }

  /**
   * Whether the state is at a skipped index, perhaps only between two writes. Making that hash for a member with a shorter
   * period would cost this node as many digests as that member takes.
   */
  private hasJustSkipped(index: number): boolean {
    const { stateHashes, applied, clock } = this.parts;
    if (applied.current !== index || stateHashes.inPlaceOf(index) === undefined) return false;
    return this.quiet.index !== index || clock.now() - this.quiet.since < quietMs;
  }

  private hashAt(index: number): StateHash | undefined {
    const { stateHashes, idleAt } = this.parts;
    return idleAt() === index ? stateHashes.current(index) : stateHashes.at(index);
  }

  private compare(member: string, ours: StateHash, theirs: StateHash): void {
    const { replica, differingMembers } = this.parts;
    const part = differenceOf(ours, theirs);
    differingMembers.compared(member, this.machinesThatDiffer(ours, theirs));
    if (part !== null) {
      this.findOut(ours.index, part, member);
      return;
    }
    // A majority may need this member, which may have skipped every index at which another one was found to differ.
    for (const other of differingMembers.members) {
      if (other === member || !replica.others().includes(other)) continue;
      this.fetch(other, ours.index, (others) => {
        if (differenceOf(ours, others) === 'state') this.findOut(ours.index, 'state', member);
      });
    }
  }

  /** A member with a shorter period sends hashes that this node has skipped, but it also has those that this node made. */
  private compareEarlier(member: string, index: number): void {
    const ours = this.parts.stateHashes.inPlaceOf(index);
    if (ours === undefined || this.fetched.get(member) === ours.index) return;
    this.fetch(member, ours.index, (theirs) => {
      this.fetched.set(member, ours.index);
      this.compare(member, ours, theirs);
    });
  }

  private fetch(member: string, index: number, found: (theirs: StateHash) => void): void {
    this.parts.peerRpc.ask(member, 'checkpoint', index, (theirs: StateHash | null) => {
      if (theirs !== null) found(theirs);
    });
  }

  /**
   * Collects the hashes of all voters, and sends the majority's value to all members. `cause` is the member whose hash
   * has led here.
   */
  private findOut(index: number, part: Part, cause: string): void {
    const { replica, peerRpc, clock, options, stateHashes } = this.parts;
    if (this.asking.has(cause) || [...this.asking.values()].includes(index) || replica.leadership === null) return;
    this.asking.set(cause, index);
    const found = new Map<string, string>();
    const heard = (id: string, value: string | undefined): void => {
      if (value !== undefined && value !== '') found.set(id, value);
    };
    heard(replica.id, stateHashes.at(index)?.[part]);
    const others = replica.configuration.voters.filter((id) => id !== replica.id);
    for (const id of others) this.fetch(id, index, (theirs) => heard(id, theirs[part]));
    clock.setTimer(() => {
      this.asking.delete(cause);
      const finding = { index, part, agreed: agreeing(found, majority(others.length + 1)) };
      for (const id of replica.others()) peerRpc.ask(id, 'diverged', finding, () => {});
      this.heard(finding);
    }, options.electionTimeoutMinMs);
  }

  /**
   * Handles the leader's report that hashes differ. This node stops only if its own hash differs from the majority's.
   * Not being listed in that majority proves nothing: the node may have responded late.
   */
  private heard({ index, part, agreed }: Finding): void {
    if (part === 'result') return;
    const { replica, options, logger, onFailure, stateHashes } = this.parts;
    const right = agreed?.ids ?? null;
    const ours = stateHashes.at(index)?.[part] ?? '';
    if (right === null || ours === '' || ours === agreed?.value) {
      const deploy = `, or a deploy has changed a handler without a new version. See ${divergenceManual}`;
      logger.error(
        { index, part, right },
        `state hashes differ between members: the state machine may not be deterministic${options.code.isApplications ? deploy : ''}`,
      );
      return;
    }
    const machines = part === 'state' ? this.differing(ours, agreed!.value) : [];
    if (machines.length > 0) {
      stopDiverged(this.parts, { machines, index, right });
      return;
    }
    const what = `the ${part} of node '${replica.id}' differs from that of ${right.join(', ')} at entry ${index}`;
    const why = 'its memory or storage is corrupt, or its state machine is not deterministic';
    const next = replaceAdvice(replica.id);
    const code = part === 'log' ? 'RAFT_LOG_INCONSISTENT' : 'RAFT_STATE_MACHINE_FAILED';
    onFailure(new RaftError(code, `${what}: ${why}. To use it again: ${next}`, { details: { index, part, right } }));
  }

  private machinesThatDiffer(ours: StateHash, theirs: StateHash): readonly string[] {
    if (ours.state === '' || theirs.state === '') {
      const digests = Object.entries(ours.parts ?? {});
      return digests.filter(([name, digest]) => (theirs.parts?.[name] ?? digest) !== digest).map(([name]) => name);
    }
    if (ours.state === theirs.state) return [];
    const machines = this.differing(ours.state, theirs.state);
    return machines.length > 0 ? machines : [wholeMachine];
  }

  /** The names of the application's state machines whose digests differ. */
  private differing(ours: string, theirs: string): readonly string[] {
    const { code, hooks } = this.parts.options;
    return code.isApplications ? (hooks.parts?.differing?.(ours, theirs) ?? [wholeMachine]) : [];
  }
}

function differenceOf(a: StateHash, b: StateHash): Part | null {
  if (a.log !== b.log) return 'log';
  // An empty `state` means that the member's state machine has no digest, so the states cannot be compared.
  return a.state !== b.state && a.state !== '' && b.state !== '' ? 'state' : null;
}
