import type { HeartbeatRequest } from '@raft/core';
import { inspect, type LeadershipView, type ReplicaView } from '../engine/inspect.js';
import type { Host } from '../model.js';
import type { SimulatedProcess } from '../run.js';

interface Start {
  /** By the machine's own clock. */
  readonly at: number;
  readonly limitMs: number;
}

interface Round extends Start {
  readonly run: SimulatedProcess;
  readonly term: number;
  readonly round: number;
}

/**
 * A leader that was stalled for too long must step down. It may still send an overdue heartbeat in the iteration in
 * which it does.
 */
export class HeartbeatChecker {
  private last: Round | null = null;
  /** The violation to report if the node is still leader after this step. */
  private late: string | null = null;
  /** When each round of the present leadership began. A heartbeat leaves later if it waits for the answer to a probe. */
  private readonly starts = new WeakMap<LeadershipView, Start[]>();

  constructor(private readonly host: Host) {}

  sending(run: SimulatedProcess, { term, round }: HeartbeatRequest): void {
    const { last, host } = this;
    if (last !== null && last.run === run && last.term === term && last.round === round) return;
    const { replica } = inspect(run.node)!;
    const starts =
      replica.leadership === null || replica.term !== term ? undefined : this.starts.get(replica.leadership);
    const { at, limitMs } = starts?.[round] ?? this.startNow(replica);
    this.last = { run, term, round, at, limitMs };
    if (last?.run !== run || last.term !== term || round !== last.round + 1) return;
    // The timing may have been changed in between.
    if (at - last.at < Math.max(limitMs, last.limitMs)) return;
    this.late = `${host.id} is still leader in term ${term}, ${Math.round(at - last.at)} ms after its last heartbeat`;
  }

  /** After every step. */
  check(replica: ReplicaView): void {
    const { leadership } = replica;
    if (this.late !== null && leadership !== null) this.host.world.violate('held up is over', this.late);
    this.late = null;
    if (leadership === null) return;
    const starts = this.starts.getOrInsertComputed(leadership, () => []);
    while (starts.length <= leadership.round) starts.push(this.startNow(replica));
  }

  private startNow({ options }: ReplicaView): Start {
    const { clock, world } = this.host;
    return { at: clock.now(world.now), limitMs: options.heartbeatIntervalMs + options.loopStallTimeoutMs + 1 };
  }
}
