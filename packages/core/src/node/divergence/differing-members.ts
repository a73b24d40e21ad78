import type { HealthFinding } from '@raft/base';
import type { Difference } from '../loop/peer-payloads.js';
import type { ContextWith } from '../shared/shared-parts.js';

export interface DifferingMembersParts extends ContextWith<'peerRpc'> {
  onHealthChanged(): void;
}

const sendEveryMs = 1_000;

/**
 * Lists the members whose state `ConsistencyCheck` has found to differ from the leader's, for the health check
 * `state-hashes`. The leader maintains the list, and followers hold copies. While its own list is not empty, a leader
 * keeps sending it and a follower keeps requesting it, so restarts and lost messages do no harm.
 */
export class DifferingMembers {
  readonly #parts: DifferingMembersParts;
  #found: readonly Difference[] = [];
  #sendAt = Number.NEGATIVE_INFINITY;

  constructor(parts: DifferingMembersParts) {
    this.#parts = parts;
    parts.peerRpc.on('differing', (from, theirs: readonly Difference[]) => {
      if (from.id === parts.replica.leader) this.#set(theirs);
      return this.#found;
    });
  }

  get members(): readonly string[] {
    return this.#found.map(({ member }) => member);
  }

  /**
   * Records the leader's comparison with a member. `machines` names the state machines that differ, and may be empty.
   */
  compared(member: string, machines: readonly string[]): void {
    const others = this.#found.filter((one) => one.member !== member);
    this.#set(machines.length === 0 ? others : [...others, { member, leader: this.#parts.replica.id, machines }]);
  }

  poll(now: number): void {
    const { replica, peerRpc } = this.#parts;
    const { leader } = replica;
    if (this.#found.length === 0 || leader === null || now < this.#sendAt) return;
    this.#sendAt = now + sendEveryMs;
    if (leader !== replica.id) {
      peerRpc.ask(leader, 'differing', [], (theirs) => this.#set(theirs));
      return;
    }
    // If this node differed from the former leader and is now the leader itself, list the former leader as the
    // differing member.
    const current = this.#found.map((one) => (one.member === leader ? { ...one, member: one.leader, leader } : one));
    this.#set(current.filter(({ member }) => replica.others().includes(member)));
    for (const id of replica.others()) peerRpc.ask(id, 'differing', this.#found, () => {});
  }

  /**
   * The health finding; null while no members differ. It is never `unhealthy`, because a health probe would then take
   * the whole node out of service, including its intact key-value map.
   */
  finding(): HealthFinding | null {
    if (this.#found.length === 0) return null;
    const { code } = this.#parts.options;
    const lines = this.#found.map(
      ({ member, leader, machines }) =>
        `${[member, leader].sort().join(' and ')} differ in ${machines.map((name) => code.describe(name)).join(' and ')}`,
    );
    return {
      level: 'degraded',
      message: `${lines.sort().join('; ')}, so reads may give different answers`,
      nextStep: "pause any deploy, and choose one member's state for all",
    };
  }

  #set(found: readonly Difference[]): void {
    if (found.length !== this.#found.length) this.#parts.onHealthChanged();
    this.#found = found;
  }
}
