import { setMaxListeners } from 'node:events';
import type { HealthCheck, HealthProbe, HealthStatus, Timer, TlsListener } from '@raft/base';
import type { Emitter } from '@raft/base/internal';
import type { NodeOptions } from '../context/context.js';
import { type BuiltInProbe, runProbe } from './run-probe.js';
import { HealthTracker, worstOf } from './tracker.js';

export type HealthResults = Pick<HealthStatus, 'status' | 'checks' | 'lastCheck'>;

const clusterChecks = ['raft-node', 'quorum', 'membership', 'state-hashes', 'transport', 'disk-space'];

/** Runs the checks in rounds while the node runs, and derives its health status. */
export class HealthMonitor {
  /** The servers whose certificates the check `certificates` reads, besides the transport's. */
  readonly tlsListeners = new Set<TlsListener>();
  private readonly custom = new Map<string, HealthProbe>();
  private builtIn: Readonly<Record<string, BuiltInProbe>> = {};
  private readonly tracker = new HealthTracker();
  private checks: readonly HealthCheck[] = [];
  private lastCheck: number | null = null;
  private round: Promise<void> | null = null;
  /** The running round of `checkSoon`, which neither replaces nor postpones a full one. */
  private partialRound: Promise<void> | null = null;
  /** The monotonic time from which the interval counts. */
  private roundEndedAt = 0;
  private timer: Timer | null = null;
  private readonly alsoDue = new Set<string>();
  private soon: Timer | null = null;
  private running = false;
  /**
   * The monotonic time before which bad health is not logged, because a starting node is still finding its peers and a
   * leader.
   */
  private settledAt = 0;
  private hasWarned = false;
  /** Aborts the current round when the node stops, or when a full round replaces a partial one. */
  private controller = new AbortController();

  constructor(
    private readonly options: NodeOptions,
    private readonly emitter: Emitter,
  ) {}

  /** The results of the last round. */
  get results(): HealthResults {
    return { status: this.tracker.status, checks: this.checks, lastCheck: this.lastCheck };
  }

  /** Adds a check, replacing one with the same name. Returns a function that removes it. */
  add(name: string, probe: HealthProbe): () => void {
    this.custom.set(name, probe);
    return () => {
      if (this.custom.get(name) === probe) this.custom.delete(name);
    };
  }

  /** Runs a first round, then one per interval. */
  start(builtIn: Readonly<Record<string, BuiltInProbe>>): void {
    this.builtIn = builtIn;
    this.running = true;
    this.roundEndedAt = this.options.clock.now();
    this.settledAt = this.options.clock.now() + 3 * this.options.electionTimeoutMaxMs;
    if (this.options.healthCheckIntervalMs > 0) void this.check();
  }

  stop(): void {
    this.running = false;
    this.controller.abort();
    this.timer?.cancel();
    this.soon?.cancel();
  }

  /** Runs all checks, or waits for the full round that is running. */
  check(): Promise<void> {
    if (!this.running) return Promise.resolve();
    this.round ??= this.run(() => true).then(() => {
      this.round = null;
      this.roundEndedAt = this.options.clock.now();
      this.reschedule();
    });
    return this.round;
  }

  /**
   * Call it when the cluster has changed. Schedules the checks that depend on the cluster's state, unless periodic
   * checks are off. Those checks do not write to the storage. `also` names a further check to run with them.
   */
  checkSoon(also?: string): void {
    if (also !== undefined) this.alsoDue.add(also);
    const { clock, healthCheckIntervalMs, heartbeatIntervalMs } = this.options;
    if (!this.running || healthCheckIntervalMs === 0 || this.soon !== null) return;
    this.soon = clock.setTimer(() => {
      this.soon = null;
      if (this.round !== null || this.partialRound !== null) this.checkSoon();
      else {
        this.partialRound = this.run((name) => this.alsoDue.delete(name) || this.dependsOnCluster(name)).then(() => {
          this.partialRound = null;
        });
      }
    }, 2 * heartbeatIntervalMs);
  }

  /** Schedules the next full round, for the current interval after the last one. */
  reschedule(): void {
    this.timer?.cancel();
    const { clock, healthCheckIntervalMs } = this.options;
    if (!this.running || healthCheckIntervalMs === 0) return;
    const delayMs = Math.max(0, healthCheckIntervalMs - (clock.now() - this.roundEndedAt));
    this.timer = clock.setTimer(() => void this.check(), delayMs);
  }

  /** A program may have a check of its own with the name `zones`, and that check keeps its interval. */
  private dependsOnCluster(name: string): boolean {
    return name === 'zones' ? !this.custom.has(name) : clusterChecks.includes(name);
  }

  /** Runs the selected checks, and keeps the last results of the others. */
  private async run(isWanted: (name: string) => boolean): Promise<void> {
    // To wait for a partial round would double the time that a hung check takes.
    if (this.partialRound !== null) this.controller.abort();
    this.controller = new AbortController();
    const { signal } = this.controller;
    // Every check listens to this signal, so Node would warn of too many listeners.
    setMaxListeners(0, signal);
    const builtIn = Object.entries(this.builtIn).filter(([, probe]) => probe.applies?.() !== false);
    const probes = Object.entries(Object.fromEntries([...builtIn, ...this.custom]));
    const { clock, healthCheckTimeoutMs } = this.options;
    const results = await Promise.all(
      probes.map(async ([name, probe]) =>
        isWanted(name)
          ? runProbe({ name, probe, isCustom: this.custom.has(name), clock, timeoutMs: healthCheckTimeoutMs, signal })
          : (this.checks.find((check) => check.name === name) ?? null),
      ),
    );
    if (signal.aborted) return;
    this.checks = results.filter((result) => result !== null);
    this.lastCheck = clock.wallNow();
    this.conclude();
  }

  private conclude(): void {
    const { emitter, options, tracker, checks } = this;
    const before = tracker.status;
    tracker.round(worstOf(checks.map(({ level }) => level)), options);
    const { status, successes } = tracker;
    const findings = checks.filter(({ level }) => level !== 'healthy');
    const failed = findings.map(({ name }) => name);
    if (status !== before) this.hasWarned = false;
    if (options.clock.now() >= this.settledAt && status !== 'healthy' && !this.hasWarned) {
      this.hasWarned = true;
      const reason = findings.map(({ name, message }) => `${name}: ${message}`).join('; ');
      options.logger.warn({ failed, reason }, `the node is ${status}`);
    }
    if (status === before) {
      if (status !== 'unhealthy' || successes !== 1) return;
      emitter.emit('health.recovering', { passed: successes, required: options.healthyThreshold });
      return;
    }
    if (status === 'healthy') {
      options.logger.info({}, 'the node is healthy');
      emitter.emit('health.healthy', {});
      return;
    }
    emitter.emit(`health.${status}`, { failed });
  }
}
