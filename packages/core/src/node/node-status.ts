import type {
  CallOptions,
  ClusterInfo,
  Configuration,
  FailedCalls,
  HealthProbe,
  HealthStatus,
  LogEntry,
  MemberReport,
  MemberReportOptions,
  NodeState,
  Observer,
  OptionChanges,
  RaftEvent,
  RaftTuning,
  ReadLogOptions,
  Role,
  SnapshotInfo,
  Stats,
  TlsListener,
  TransportStats,
} from '@raft/base';
import { RaftError } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import {
  type EventListener,
  having,
  type MachineInsight,
  plainCopy,
  type RaftEventType,
  type StateAccess,
  shown,
  withCallOptions,
} from '@raft/base/internal';
import { externalStateOf } from '../disk/checkpoint.js';
import { healthStatus } from './health/status.js';
import { clusterInfo } from './monitoring/cluster-info.js';
import { machineInsightOf } from './monitoring/machine-insight.js';
import { readLog } from './monitoring/read-log.js';
import { statsOf } from './monitoring/stats.js';
import type { NodeParts } from './node-parts.js';
import { Reports } from './runtime/reports.js';

/** The part of `RaftNode` that reports status, events and health, and changes options. */
export abstract class ReportingNode {
  /** Set by `adminServer` to the port that it listens on, so that the middleware does not take it for the application's. */
  adminServerPort: number | undefined;
  private readonly reports: Reports;

  constructor(
    /** @internal */
    protected readonly parts: NodeParts,
  ) {
    this.reports = new Reports(this, parts);
    parts.lifecycle.onLoaded = (runtime) => this.reports.serve(runtime);
  }

  get nodeId(): string {
    return this.parts.options.nodeId;
  }

  get clusterId(): string {
    return this.parts.options.clusterId;
  }

  /** Whether this node's storage is encrypted. The stream of `backup()` is not: pass it through `encryptBackup`. */
  get isEncrypted(): boolean {
    return this.parts.options.storage.isEncrypted === true;
  }

  /** The size limit of this node's commands. */
  get maxCommandBytes(): number {
    return this.parts.options.maxCommandBytes;
  }

  /** The timeouts of calls that give none. */
  get defaultTimeoutsMs(): { readonly write: number; readonly read: number } {
    return { write: this.parts.options.applyTimeoutMs, read: this.parts.options.readTimeoutMs };
  }

  /** @internal Fails a node that was not started, because a step before its `start` has failed. */
  failStart(error: unknown): void {
    this.parts.lifecycle.failStart(RaftError.from(error, 'RAFT_INVALID_CONFIG'));
  }

  /**
   * Counts writes that have failed in a client or a server of this node, without reaching it. `isThrottled`: a client's
   * own low limit has rejected them, which says nothing about the cluster.
   */
  countFailedCalls(calls: FailedCalls, { isThrottled = false } = {}): void {
    this.parts.lifecycle.live?.proposalMetrics.count(calls, isThrottled);
  }

  get state(): NodeState {
    return this.parts.lifecycle.state;
  }

  /** Why the node failed; null while it has not. */
  get failure(): RaftError | null {
    return this.parts.lifecycle.failure;
  }

  /**
   * Settles once the node has ended and closed its storage: resolves after `stop`, and rejects with `failure` if the
   * node or its start has failed. A program that never reads this property gets no unhandled rejection.
   */
  get closed(): Promise<void> {
    return this.parts.lifecycle.ending.closed;
  }

  get role(): Role {
    return this.parts.lifecycle.live?.replica.publicRole ?? 'follower';
  }

  get term(): number {
    return this.parts.lifecycle.runtime?.replica.term ?? 0;
  }

  /** The id of the current term's leader, if known. */
  get leader(): string | null {
    return this.parts.lifecycle.live?.replica.leader ?? null;
  }

  get isLeader(): boolean {
    return (this.parts.lifecycle.live?.replica.leadership ?? null) !== null;
  }

  /** The latest snapshot's metadata; null without one. */
  get latestSnapshot(): SnapshotInfo | null {
    const { replica, snapshots } = this.parts.lifecycle.live ?? {};
    const snapshot = replica?.log.snapshot ?? null;
    if (snapshot === null) return null;
    const stored = snapshots?.latest?.metadata === snapshot ? snapshots.latest : null;
    return plainCopy({ id: `${snapshot.term}-${snapshot.index}`, ...snapshot, ...externalStateOf(stored) });
  }

  /**
   * Returns up to `limit` entries of this node's log from `from` on, committed or not, for inspection. Default: the
   * last 100. Rejects with `RAFT_COMPACTED` for entries that a snapshot has replaced.
   */
  async readLog(options?: ReadLogOptions & CallOptions): Promise<readonly LogEntry[]> {
    const { lifecycle } = this.parts;
    const entries = readLog(lifecycle.running(), options ?? {}).catch((error: unknown) => {
      lifecycle.throwIfClosed(error);
      throw error;
    });
    return withCallOptions(entries, this.parts.options.clock, options);
  }

  /** The members and their status, as this node sees them. */
  clusterInfo(): ClusterInfo {
    return clusterInfo(this.clusterId, this.parts.lifecycle.live);
  }

  stats(): Stats {
    const { nodeId, clusterId, state } = this;
    const { startedAt, uptimeMs } = this.parts.lifecycle;
    const { syncWrites } = this.parts.options;
    return statsOf({ nodeId, clusterId, state, syncWrites, startedAt, uptimeMs }, this.parts.lifecycle.runtime);
  }

  /**
   * Requests a member's report on itself over the peer transport. It needs no leader. Rejects with
   * `RAFT_CONNECTION_FAILED` if the member is known to be unreachable, `RAFT_TIMEOUT` after `timeoutMs` (default 1,000),
   * and `RAFT_CLUSTER_MISMATCH` if this node is not in its
   * configuration.
   */
  memberReport(id: string, options?: MemberReportOptions): Promise<MemberReport> {
    return this.reports.of(id, options ?? {});
  }

  /**
   * Offers a section of this node's report to members that request it by name. `provide` gets their argument and returns
   * JSON. Replaces a section of the same name. Returns a function that removes it.
   */
  addReportSection(name: string, provide: (argument: unknown) => unknown): () => void {
    const { sections } = this.reports;
    const key = shown(name);
    sections.set(key, provide);
    return () => {
      if (sections.get(key) === provide) sections.delete(key);
    };
  }

  /** The state machine's own metrics, for `@raft/observability`. Null unless it is the key-value map. */
  jobFigures(): unknown {
    const { hooks, clock } = this.parts.options;
    return hooks.metrics?.(clock.wallNow()) ?? null;
  }

  /** The users of the state machine, for servers. Undefined unless the state machine is the key-value map. */
  get access(): StateAccess | undefined {
    return this.parts.options.hooks.access;
  }

  /** @internal */
  get machineInsight(): MachineInsight {
    return machineInsightOf(this.parts.options, this);
  }

  /** The transport's metrics since its start; null if it collects none. */
  transportStats(): TransportStats | null {
    return plainCopy(having(this.parts.options.transport, 'stats')?.stats() ?? null);
  }

  /** The results of the last round of health checks, which run every `healthCheckIntervalMs`. */
  health(): HealthStatus {
    const { state } = this;
    const cluster = this.clusterInfo();
    const wallNow = this.parts.options.clock.wallNow();
    const results = plainCopy(this.parts.monitor.results);
    return healthStatus({ state, results, cluster, wallNow, why: () => this.why() });
  }

  /** Runs the health checks now. */
  async healthCheck(options?: CallOptions): Promise<HealthStatus> {
    await withCallOptions(this.parts.monitor.check(), this.parts.options.clock, options);
    return this.health();
  }

  /** @internal Runs a health check ahead of its interval. */
  checkHealthSoon(name: string): void {
    this.parts.monitor.checkSoon(name);
  }

  /** Adds a server's certificate to the check `certificates`. Returns a function that removes it. */
  watchCertificate(listener: TlsListener): () => void {
    const { monitor } = this.parts;
    monitor.tlsListeners.add(listener);
    monitor.checkSoon('certificates');
    return () => void monitor.tlsListeners.delete(listener);
  }

  /**
   * Adds a custom health check, which returns `{ level, message }`, or null if it does not apply. Returns a function that
   * removes it.
   */
  addHealthCheck(name: string, probe: HealthProbe): () => void {
    if (typeof probe !== 'function') throw invalidArgument('addHealthCheck takes a name, and then a function');
    return this.parts.monitor.add(shown(name), probe);
  }

  /** Explains in one sentence why this node is not ready, has no leader or rejects writes, and what to do next. */
  why(): string {
    return this.parts.lifecycle.why();
  }

  /**
   * Changes options at run time: all of them or, with `RAFT_INVALID_CONFIG`, none. `isHotOption` says which can be
   * changed. Returns the changes, including derived defaults.
   */
  async updateConfig(partial: Partial<RaftTuning>): Promise<OptionChanges> {
    const changes = this.changeOptions(partial);
    this.tellOfConfig(changes);
    return changes;
  }

  /** Like `updateConfig`, but emits no events until `tellOfConfig`. For subclasses that apply more settings. */
  protected changeOptions(partial: Partial<RaftTuning>): OptionChanges {
    const changes = this.parts.live.change(partial);
    this.parts.lifecycle.live?.retime();
    if (('limitApplyBacklog' in changes || 'yieldLeadership' in changes) && this.state === 'running') {
      this.parts.lifecycle.live?.peers.introduceAgain();
    }
    this.parts.monitor.reschedule();
    return changes;
  }

  /**
   * Emits the configuration events. `changed` names everything that changed, including settings that are not options.
   */
  protected tellOfConfig(changes: OptionChanges, changed: readonly string[] = Object.keys(changes)): void {
    if (changed.length > 0) this.parts.emitter.emit('config.updated', { changes });
    this.parts.emitter.emit('config.reloaded', { changed });
  }

  /** The configuration in effect and the index of its entry. */
  configuration(): { readonly index: number; readonly configuration: Configuration } {
    const { log } = this.parts.lifecycle.running().replica;
    return { index: log.configurationIndex, configuration: plainCopy(log.configuration) };
  }

  /** Adds an observer, for metrics and traces. Returns a function that removes it. */
  observe(observer: Observer): () => void {
    return this.parts.options.observers.add(observer);
  }

  /** Adds a listener for one event type. If it throws or rejects, the error is logged and has no other effect. */
  on<T extends RaftEventType>(type: T, listener: EventListener<T>): this {
    return this.listen(type, listener, { once: false });
  }

  /** Like `on`, for the next event only. */
  once<T extends RaftEventType>(type: T, listener: EventListener<T>): this {
    return this.listen(type, listener, { once: true });
  }

  private listen<T extends RaftEventType>(
    type: T,
    listener: EventListener<T>,
    { once }: { readonly once: boolean },
  ): this {
    const { options, emitter } = this.parts;
    if (!options.silentEvents.includes(type)) emitter.on(type, listener, once);
    return this;
  }

  /** @internal */
  listenerCount(type: RaftEventType): number {
    return this.parts.emitter.listenerCount(type);
  }

  off<T extends RaftEventType>(type: T, listener: EventListener<T>): this {
    this.parts.emitter.off(type, listener);
    return this;
  }

  /** Every event from now on, until the node stops. A reader that falls 10 000 events behind loses the oldest. */
  events(): AsyncIterableIterator<RaftEvent> {
    return this.parts.emitter.stream(this.parts.options.silentEvents);
  }
}
