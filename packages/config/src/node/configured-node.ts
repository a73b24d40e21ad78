import { plainCopy, releaseAll, stoppedDuringStart } from '@raft/base/internal';
import {
  type ApplyOptions,
  type ApplyResult,
  type HealthFinding,
  type HealthProbe,
  type Logger,
  type OptionChanges,
  RaftNode,
  type RaftNodeOptions,
  type RaftTuning,
  type StopOptions,
} from '@raft/core';
import { withDerived } from '../derived.js';
import type { LoadedConfig } from '../load.js';
import type { ResolvedConfig } from '../schema/config.js';
import type { Sections, SectionTypes } from '../sources/sections.js';
import { type Admission, type Companion, type MetricsPage, type ReloadResult, stopCompanions } from './companion.js';
import type { Observation } from './observation.js';
import { type ReloadedNode, Reloader } from './reloader.js';

/** The parts that `createNode` builds from a configuration. */
export interface Composition<C, R, Q, A> {
  readonly options: RaftNodeOptions<C, R, Q, A> & { readonly logger: Logger };
  readonly companions: readonly Companion[];
  readonly observation: Observation;
  readonly loaded: LoadedConfig;
  /** Reads the configuration again. */
  readonly load: () => Promise<LoadedConfig>;
}

const healthCheckName = 'config-reload';
const pollIntervalMs = 1_000;

/** A node that knows its configuration. */
export class ConfiguredNode<
  C = unknown,
  R = unknown,
  Q = unknown,
  A = unknown,
  S extends SectionTypes = SectionTypes,
> extends RaftNode<C, R, Q, A> {
  /** The configuration files, including missing ones. */
  readonly configFiles: readonly string[];
  /** The values of the option `sections`, as read when the node was created. */
  readonly sections: Sections<S>;
  readonly #companions: readonly Companion[];
  readonly #observation: Observation;
  readonly #reloader: Reloader;
  /** The application's check that has the name of the built-in one. */
  #namesake: HealthProbe | undefined;
  #starting: Promise<void> | undefined;
  #companionsStarted: Promise<void> | undefined;
  #stopping: Promise<void> | undefined;

  constructor({ options, companions, observation, loaded, load }: Composition<C, R, Q, A>) {
    super(options);
    this.configFiles = [...loaded.files];
    // The sections were read by the types in `S`.
    this.sections = (loaded.sections ?? {}) as Sections<S>;
    this.#companions = companions;
    this.#observation = observation;
    const reloaded: ReloadedNode = {
      logger: options.logger,
      hasRegistry: options.discovery !== undefined,
      companions,
      load,
      reload: () => this.reload(),
      changeOptions: (tuning) => this.changeOptions(tuning),
      changed: (changes, applied) => this.tellOfConfig(changes, applied),
      checkHealthSoon: () => this.checkHealthSoon(healthCheckName),
    };
    this.#reloader = new Reloader(reloaded, loaded);
    super.addHealthCheck(healthCheckName, (options) => this.#checkReload(options));
  }

  /** A copy of the effective configuration. `describeConfig` formats it for display. */
  get config(): ResolvedConfig {
    return plainCopy(withDerived(this.#reloader.config));
  }

  /** Authenticates requests to a port of your own. Undefined before the start, and without `admin_api.enable_auth`. */
  get admission(): Admission | undefined {
    return this.#companions.find(({ admission }) => admission !== undefined)?.admission;
  }

  /** @internal How clients are to trace their commands; undefined if tracing is disabled. */
  get tracing(): { readonly name: string; readonly sampleRate: number } | undefined {
    const { enabled, service_name: name, sample_rate: sampleRate } = this.#reloader.config.observability.tracing;
    return enabled ? { name, sampleRate } : undefined;
  }

  /** @internal Like `metrics`, but a node without an admin API starts to collect them at the first call. */
  async metricsOnDemand(accept?: string): Promise<MetricsPage | undefined> {
    if (!this.#reloader.config.admin_api.enabled) await this.#observation.startMetrics(this);
    return this.metrics(accept);
  }

  /** A check named `config-reload` cannot hide a rejected change, because a token that the change removes is still valid. */
  override addHealthCheck(name: string, probe: HealthProbe): () => void {
    if (name !== healthCheckName || typeof probe !== 'function') return super.addHealthCheck(name, probe);
    this.#namesake = probe;
    return () => {
      if (this.#namesake === probe) this.#namesake = undefined;
    };
  }

  async #checkReload(options: Parameters<HealthProbe>[0]): Promise<HealthFinding | null> {
    if (this.#namesake === undefined) return this.#reloader.finding();
    const own = await this.#namesake(options);
    const builtIn = this.#reloader.finding();
    // A check in JavaScript may fail with `healthy: false`.
    const isFailing = own?.level === 'unhealthy' || Object(own).healthy === false;
    return builtIn?.level === 'degraded' && !isFailing ? builtIn : own;
  }

  override start(): Promise<void> {
    if (this.state !== 'created') return super.start();
    this.#starting ??= this.#startAll();
    return this.#starting;
  }

  override stop(options?: StopOptions): Promise<void> {
    // The caller may be a leader task that the first stop is waiting for. `#stopping` reports any error.
    if (this.#stopping !== undefined) super.stop(options).catch(() => {});
    this.#stopping ??= this.#stopAll(options);
    return this.#stopping;
  }

  /** As `RaftNode.apply`; with `observability.tracing`, in the trace that the command belongs to. */
  override apply(command: C, options?: ApplyOptions): Promise<ApplyResult<R>> {
    return this.#observation.follow(options, (traced) => super.apply(command, traced));
  }

  /** @internal */
  protected override get interceptsApply(): boolean {
    return this.#observation.isTracing || this.apply !== ConfiguredNode.prototype.apply;
  }

  /**
   * The metrics in the Prometheus format, or as OpenMetrics if the `Accept` header asks for it. Undefined if
   * `observability.metrics` is disabled.
   */
  metrics(accept?: string): Promise<MetricsPage | undefined> {
    return this.#observation.metrics(accept);
  }

  /**
   * Reads the configuration again, and applies every changed live key. If it rejects with `RAFT_INVALID_CONFIG`,
   * nothing was applied. Both outcomes are logged.
   */
  reload(): Promise<ReloadResult> {
    return this.#reloader.reload();
  }

  /** A dry run of `reload`: it resolves or rejects in the same way, and changes nothing. */
  checkReload(): Promise<ReloadResult> {
    return this.#reloader.check();
  }

  /** As `RaftNode.updateConfig`. The change shows in `config`, and the next `reload` reverts it. */
  override async updateConfig(partial: Partial<RaftTuning>): Promise<OptionChanges> {
    const changes = this.changeOptions(partial);
    this.#reloader.optionsChanged(changes);
    this.tellOfConfig(changes);
    return changes;
  }

  /**
   * Reloads whenever a configuration file or a secret's file changes, until the node stops. Each invalid edit is logged
   * once, and tried again until it can be applied. Until then the health is `degraded`.
   * `intervalMs` is the polling interval, 1,000 by default.
   */
  watchConfig({ intervalMs = pollIntervalMs }: { readonly intervalMs?: number } = {}): void {
    if (this.#stopping !== undefined) return;
    this.#reloader.watchFiles(intervalMs);
    this.#reloader.watchSecrets(intervalMs);
  }

  async #startAll(): Promise<void> {
    if (!this.#reloader.watchesSecrets && this.#stopping === undefined) this.#reloader.watchSecrets(pollIntervalMs);
    try {
      this.#companionsStarted = this.#startCompanions();
      await this.#companionsStarted;
      if (this.#stopping !== undefined) throw stoppedDuringStart(this.nodeId);
      await super.start();
    } catch (error) {
      this.#reloader.stopWatching();
      await stopCompanions(this.#companions).catch(() => {});
      this.failStart(error);
      throw error;
    }
    for (const companion of this.#companions) companion.started?.(this.#reloader.config);
    // An edit that follows the start must not count as being in effect.
    await this.#reloader.digest;
  }

  async #startCompanions(): Promise<void> {
    for (const companion of this.#companions) if (this.#stopping === undefined) await companion.start?.(this);
  }

  async #stopAll(options: StopOptions | undefined): Promise<void> {
    this.#reloader.stopWatching();
    await releaseAll([
      () => super.stop(options),
      // A companion that is still starting would open its port after its stop.
      () => this.#companionsStarted?.catch(() => {}),
      () => stopCompanions(this.#companions),
    ]);
  }
}
