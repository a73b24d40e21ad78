import type { RaftError } from '@raft/core';
import type { Rng } from './engine/random.js';
import { staysLearner } from './learners.js';
import type { Host } from './model.js';

const pauseMs = 1_500;

/**
 * Follows a rejected node's advice: removes the member, empties its storage, adds it again and starts it. Retries on
 * any responding node until that succeeds.
 */
export class Operator {
  private readonly rng: Rng;

  constructor(private readonly host: Host) {
    this.rng = host.world.rng.stream(`operator of ${host.id}`);
  }

  replace(): void {
    this.on('remove', () => this.add());
  }

  /** Empties the machine, and starts it. It joins by itself, or is added. */
  add(): void {
    const { host } = this;
    host.joins = host.world.plan.faults.includes('joins') && !staysLearner(host) && this.rng.chance(0.5);
    host.replaced();
    host.start();
    if (!host.joins) this.on('add', () => {});
  }

  private on(step: 'remove' | 'add', then: () => void): void {
    const { host } = this;
    const { world, id, address } = host;
    const again = (): void => {
      world.schedule(pauseMs, () => this.on(step, then));
    };
    const asked = world.hosts.filter(
      (other) => other !== host && other.isUp && other.harm === null && !other.isFormerMember,
    );
    if (asked.length === 0) {
      again();
      return;
    }
    const other = this.rng.pick(asked);
    const { run } = other;
    const { node } = run!;
    const options = { timeoutMs: 8_000 };
    world.touch(other, run!);
    world.trace.line('', () => `the operator has ${other.id} ${step} ${id}`);
    let settled = false;
    const settle = (next: () => void): void => {
      if (settled) return;
      settled = true;
      other.waiting.delete(abandon);
      // Use a separate step: this one belongs to the other node.
      world.schedule(1, next);
    };
    const abandon = (): void => settle(again);
    other.waiting.add(abandon);
    const call =
      step === 'remove'
        ? node.removeNode(id, options)
        : node.addNode(id, address.address, address.port, { ...options, ...(staysLearner(host) && { learner: true }) });
    call.then(
      () => {
        if (!run!.dead) settle(then);
      },
      (error: RaftError) => {
        if (run!.dead) return;
        world.trace.line('', () => `the operator is told ${error.code}`);
        // Another change may have removed it already.
        settle(step === 'remove' && error.code === 'RAFT_NODE_NOT_FOUND' ? then : again);
      },
    );
  }
}
