import type { HeartbeatRequest } from '@raft/core';
import { inspect, type ReplicaView } from '../engine/inspect.js';
import type { Host } from '../model.js';
import type { SimulatedProcess } from '../run.js';

interface Round {
  readonly run: SimulatedProcess;
  readonly term: number;
  readonly round: number;
  /** By the machine's own clock. */
  readonly at: number;
  readonly limitMs: number;
}

/**
 * A leader that was stalled for too long must step down. It may still send an overdue heartbeat in the iteration in
 * which it does.
 */
export class HeartbeatChecker {
  private last: Round | null = null;
  /** The violation to report if the node is still leader after this step. */
  private late: string | null = null;

  constructor(private readonly host: Host) {}

  sending(run: SimulatedProcess, { term, round }: HeartbeatRequest): void {
    const { last, host } = this;
    const at = host.clock.now(host.world.now);
    if (last !== null && last.run === run && last.term === term && last.round === round) return;
    const { heartbeatIntervalMs, loopStallTimeoutMs } = inspect(run.node)!.replica.options;
    const limitMs = heartbeatIntervalMs + loopStallTimeoutMs + 1;
    this.last = { run, term, round, at, limitMs };
    if (last?.run !== run || last.term !== term || round !== last.round + 1) return;
    // The timing may have been changed in between.
    if (at - last.at < Math.max(limitMs, last.limitMs)) return;
    this.late = `${host.id} is still leader in term ${term}, ${Math.round(at - last.at)} ms after its last heartbeat`;
  }

  /** After every step. */
  check({ leadership }: ReplicaView): void {
    if (this.late !== null && leadership !== null) this.host.world.violate('held up is over', this.late);
    this.late = null;
  }
}
