import type { RaftEvent, RaftEventType } from '../api/events.js';
import type { HealthProbe, HealthStatus } from '../api/health.js';
import type { Observer } from '../api/observer.js';
import type { OptionChanges, RaftTuning } from '../api/tuning.js';
import type { CallOptions, ClusterInfo, NodeState, SnapshotInfo, Stats } from '../api/types.js';
import type { Configuration, Role } from '../contracts/configuration.js';
import type { LogEntry } from '../contracts/entry-block.js';
import type { RaftError } from '../contracts/errors.js';
import type { TransportStats } from '../contracts/transport.js';
import { healthStatus } from './health/status.js';
import type { EventListener } from './loop/emitter.js';
import { within } from './loop/with-deadline.js';
import { clusterInfo } from './monitoring/cluster-info.js';
import { type ReadLogOptions, readLog } from './monitoring/read-log.js';
import { statsOf } from './monitoring/stats.js';
import type { NodeParts } from './node-parts.js';

/** Everything that a node says about itself, out of the parts that it is made of. */
export abstract class ReportingNode {
  constructor(private readonly parts: NodeParts) {}

  get nodeId(): string {
    return this.parts.options.nodeId;
  }

  get clusterId(): string {
    return this.parts.options.clusterId;
  }

  get state(): NodeState {
    return this.parts.lifecycle.state;
  }

  /** Why the node failed; null while it has not. */
  get failure(): RaftError | null {
    return this.parts.lifecycle.failure;
  }

  get role(): Role {
    return this.parts.lifecycle.live?.replica.publicRole ?? 'follower';
  }

  get term(): number {
    return this.parts.lifecycle.runtime?.replica.term ?? 0;
  }

  /** The id of the leader of this term, as far as it is known here. */
  get leader(): string | null {
    return this.parts.lifecycle.live?.replica.leader ?? null;
  }

  get isLeader(): boolean {
    return (this.parts.lifecycle.live?.replica.leadership ?? null) !== null;
  }

  /** What the latest snapshot is; null before there is one. */
  get latestSnapshot(): SnapshotInfo | null {
    const snapshot = this.parts.lifecycle.live?.replica.log.snapshot ?? null;
    return snapshot === null ? null : { id: `${snapshot.term}-${snapshot.index}`, ...snapshot };
  }

  /**
   * Entries of this node's log, committed or not, from `from` on, at most `limit`: for looking at them. Default: the last
   * 100. Entries that a snapshot has replaced are refused with `RAFT_COMPACTED`.
   */
  async readLog(options: ReadLogOptions & CallOptions = {}): Promise<readonly LogEntry[]> {
    const { replica, durable } = this.parts.lifecycle.running();
    const { storage, clock } = this.parts.options;
    return within(readLog({ replica, durable, storage }, options), clock, options);
  }

  /** The members and how they do, as this node sees them. */
  clusterInfo(): ClusterInfo {
    return clusterInfo(this.clusterId, this.parts.lifecycle.live);
  }

  stats(): Stats {
    const { nodeId, clusterId, state } = this;
    const { startedAt, uptimeMs } = this.parts.lifecycle;
    const { syncWrites } = this.parts.options;
    return statsOf({ nodeId, clusterId, state, syncWrites, startedAt, uptimeMs }, this.parts.lifecycle.runtime);
  }

  /** What the transport has done since its start; null when it does not count. */
  transportStats(): TransportStats | null {
    return this.parts.options.transport.stats?.() ?? null;
  }

  /** What the last round of health checks has found. They run by themselves, every `healthCheckIntervalMs`. */
  health(): HealthStatus {
    const { state } = this;
    const cluster = this.clusterInfo();
    const wallNow = this.parts.options.clock.wallNow();
    return healthStatus({ state, results: this.parts.monitor.results, cluster, wallNow, why: () => this.why() });
  }

  /** Runs the health checks now. */
  async healthCheck(options?: CallOptions): Promise<HealthStatus> {
    await within(this.parts.monitor.check(), this.parts.options.clock, options);
    return this.health();
  }

  /** Adds a health check of your own. Gives a function that takes it away. */
  addHealthCheck(name: string, probe: HealthProbe): () => void {
    return this.parts.monitor.add(name, probe);
  }

  /** Why this node is not ready, does not lead or refuses writes, and what to do next: in one sentence. */
  why(): string {
    return this.parts.lifecycle.why();
  }

  /**
   * Changes options while the node runs: all of them or, with `RAFT_INVALID_CONFIG`, none. `isHotOption` says which can be
   * changed. Gives what is different now, also by defaults that follow from an option.
   */
  async updateConfig(partial: Partial<RaftTuning>): Promise<OptionChanges> {
    const changes = this.changeOptions(partial);
    this.tellOfConfig(changes);
    return changes;
  }

  /** As `updateConfig`, but nobody hears of it until `tellOfConfig`: for who has more to take over. */
  protected changeOptions(partial: Partial<RaftTuning>): OptionChanges {
    const changes = this.parts.live.change(partial);
    this.parts.lifecycle.live?.retime();
    this.parts.monitor.reschedule();
    return changes;
  }

  /** `changed` names everything that is different now, options or not. */
  protected tellOfConfig(changes: OptionChanges, changed: readonly string[] = Object.keys(changes)): void {
    if (changed.length > 0) this.parts.emitter.emit('config.updated', { changes });
    this.parts.emitter.emit('config.reloaded', { changed });
  }

  /** The configuration in effect and the index of its entry. */
  configuration(): { readonly index: number; readonly configuration: Configuration } {
    const { log } = this.parts.lifecycle.running().replica;
    return { index: log.configurationIndex, configuration: log.configuration };
  }

  /** Has `observer` hear what the node does, for metrics and traces. Gives a function that ends this. */
  observe(observer: Observer): () => void {
    return this.parts.options.observers.add(observer);
  }

  /** Has `listener` hear the events of one type. What it throws, or rejects with, is logged and changes nothing else. */
  on<T extends RaftEventType>(type: T, listener: EventListener<T>): this {
    return this.listen(type, listener, false);
  }

  /** Like `on`, for the next event alone. */
  once<T extends RaftEventType>(type: T, listener: EventListener<T>): this {
    return this.listen(type, listener, true);
  }

  private listen<T extends RaftEventType>(type: T, listener: EventListener<T>, once: boolean): this {
    const { options, emitter } = this.parts;
    if (!options.silentEvents.includes(type)) emitter.on(type, listener, once);
    return this;
  }

  off<T extends RaftEventType>(type: T, listener: EventListener<T>): this {
    this.parts.emitter.off(type, listener);
    return this;
  }

  /** Every event from now on, until the node ends. A reader that falls 10 000 events behind loses the oldest. */
  events(): AsyncIterableIterator<RaftEvent> {
    return this.parts.emitter.stream(this.parts.options.silentEvents);
  }
}
