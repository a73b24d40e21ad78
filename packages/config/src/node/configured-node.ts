import {
  type ApplyOptions,
  type ApplyResult,
  type Logger,
  type OptionChanges,
  RaftNode,
  type RaftNodeOptions,
  type RaftTuning,
  type StopOptions,
} from '@raft/core';
import { failStart, plainCopy, releaseAll, stoppedDuringStart } from '@raft/core/internal';
import { withDerived } from '../derived.js';
import { invalidConfig, type LoadedConfig, missingFile } from '../load.js';
import { brokenIn, rulesFor } from '../rules/validate.js';
import { isLive } from '../schema/catalog.js';
import type { ResolvedConfig } from '../schema/config.js';
import type { Sections } from '../sources/sections.js';
import { changedKeys, withValuesOf } from './changes.js';
import { type Admission, type Companion, type MetricsPage, type ReloadResult, stopCompanions } from './companion.js';
import { FileWatch } from './file-watch.js';
import { areStartOnly, filedSecrets } from './filed-secrets.js';
import type { Observation } from './observation.js';
import { digestOf, pathsIn, RejectedChanges } from './rejected-changes.js';
import { type SecretHolder, SecretWatch } from './secret-watch.js';
import { changedTuning, tuningOf, withOptions } from './tuning.js';

/** The parts that `createNode` builds from a configuration. */
export interface Composition<C, R, Q, A> {
  readonly options: RaftNodeOptions<C, R, Q, A> & { readonly logger: Logger };
  readonly companions: readonly Companion[];
  readonly observation: Observation;
  readonly loaded: LoadedConfig;
  /** Reads the configuration again. */
  readonly load: () => Promise<LoadedConfig>;
}

/** What a reload has read. */
interface Changes extends ReloadResult, Pick<LoadedConfig, 'missing' | 'warnings'> {
  readonly wanted: ResolvedConfig;
  /** The running configuration, with the live keys of `wanted`. */
  readonly next: ResolvedConfig;
}

const healthCheckName = 'config-reload';
const pollIntervalMs = 1_000;
/** The retry of a rejected reload reads every secret's file, so it waits one more interval for each so many. */
const filesPerInterval = 25;

/** A node that knows its configuration. */
export class ConfiguredNode<C = unknown, R = unknown, Q = unknown, A = unknown> extends RaftNode<C, R, Q, A> {
  /** The configuration files, including missing ones. */
  readonly configFiles: readonly string[];
  /** The values of the option `sections`, as read when the node was created. */
  readonly sections: Sections;
  readonly #files: readonly string[];
  readonly #logger: Logger;
  readonly #hasRegistry: boolean;
  readonly #companions: readonly Companion[];
  readonly #observation: Observation;
  readonly #load: () => Promise<LoadedConfig>;
  /** The files that were missing at the last load. */
  #missing: readonly string[];
  /** The warnings of the last load, which a reload does not log again. */
  #warned: ReadonlySet<string>;
  readonly #rejected: RejectedChanges;
  /** The digest of the configuration files that are in effect. */
  #digest: string | Promise<string>;
  /** The options changed by `updateConfig` since the last load. */
  readonly #changed = new Set<keyof RaftTuning>();
  /** Without the defaults that follow from other keys. */
  #config: ResolvedConfig;
  #starting: Promise<void> | undefined;
  #companionsStarted: Promise<void> | undefined;
  #stopping: Promise<void> | undefined;
  #watch: FileWatch | undefined;
  /** True until the watch's call arrives in `reload`. It uses the public method, because applications may have wrapped that. */
  #isWatchCalling = false;
  #secretWatch: SecretWatch | undefined;
  /** Resolves when no reload is in progress. */
  #reloaded: Promise<unknown> = Promise.resolve();

  constructor({ options, companions, observation, loaded, load }: Composition<C, R, Q, A>) {
    super(options);
    this.configFiles = [...loaded.files];
    this.#files = loaded.files;
    this.sections = loaded.sections ?? {};
    this.#logger = options.logger;
    this.#hasRegistry = options.discovery !== undefined;
    this.#companions = companions;
    this.#observation = observation;
    this.#load = load;
    this.#missing = loaded.missing;
    this.#warned = new Set(loaded.warnings.map(({ message }) => message));
    this.#config = loaded.config;
    this.#digest = digestOf(loaded.files);
    this.#rejected = new RejectedChanges(options.logger, () => this.#secretWatch?.rejected ?? []);
    this.addHealthCheck(healthCheckName, () => this.#rejected.finding());
  }

  /** A copy of the effective configuration. `describeConfig` formats it for display. */
  get config(): ResolvedConfig {
    return plainCopy(withDerived(this.#config));
  }

  /** Authenticates requests to a port of your own. Undefined before the start, and without `admin_api.enable_auth`. */
  get admission(): Admission | undefined {
    return this.#companions.find(({ admission }) => admission !== undefined)?.admission;
  }

  /** @internal How clients are to trace their commands; undefined if tracing is disabled. */
  get tracing(): { readonly name: string; readonly sampleRate: number } | undefined {
    const { enabled, service_name: name, sample_rate: sampleRate } = this.#config.observability.tracing;
    return enabled ? { name, sampleRate } : undefined;
  }

  /** @internal Like `metrics`, but a node without an admin API starts to collect them at the first call. */
  async metricsOnDemand(accept?: string): Promise<MetricsPage | undefined> {
    if (!this.#config.admin_api.enabled) await this.#observation.startMetrics(this);
    return this.metrics(accept);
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
    const isAutomatic = this.#isWatchCalling;
    this.#isWatchCalling = false;
    const reload = this.#reloaded.then(() => this.#reload(isAutomatic));
    this.#reloaded = Promise.allSettled([reload]);
    return reload;
  }

  /** A dry run of `reload`: it resolves or rejects in the same way, and changes nothing. */
  async checkReload(): Promise<ReloadResult> {
    const { next, applied, restart } = await this.#readChanges();
    for (const companion of this.#companions) await companion.check?.(next);
    return { applied, restart };
  }

  /** As `RaftNode.updateConfig`. The change shows in `config`, and the next `reload` reverts it. */
  override async updateConfig(partial: Partial<RaftTuning>): Promise<OptionChanges> {
    const changes = this.changeOptions(partial);
    for (const name of Object.keys(changes)) this.#changed.add(name as keyof RaftTuning);
    this.#config = withOptions(this.#config, changes);
    this.tellOfConfig(changes);
    return changes;
  }

  /**
   * Reloads whenever a configuration file or a secret's file changes, until the node stops. Each invalid edit is logged
   * once, and tried again until it can be applied. Until then the health is `degraded`.
   * `intervalMs` is the polling interval, 1,000 by default.
   */
  watchConfig({ intervalMs = pollIntervalMs }: { readonly intervalMs?: number } = {}): void {
    this.#watch?.stop();
    if (this.#stopping !== undefined) return;
    this.#watch = new FileWatch(this.#files, intervalMs, () => {
      this.#isWatchCalling = true;
      // The cause can lie in a file that is not watched, such as a token's that is still to come.
      this.reload()
        .catch(() => this.#watch?.repeat(1 + Math.floor(filedSecrets(this.#config).length / filesPerInterval)))
        .finally(() => {
          this.#isWatchCalling = false;
        });
    });
    this.#watchSecrets(intervalMs);
  }

  #watchSecrets(intervalMs: number): void {
    this.#secretWatch?.stop();
    if (this.#stopping !== undefined) return;
    const holder: SecretHolder = {
      config: () => this.#config,
      enqueue: (work) => {
        const done = this.#reloaded.then(work).catch((error: unknown) => this.#rejected.log(error));
        this.#reloaded = done;
        return done;
      },
      reload: () => {
        this.#watch?.report();
        return this.#watch !== undefined && !this.#rejected.isPending;
      },
      adopt: (next, applied, restart) => {
        this.#adopt(next, {}, applied);
        this.#logReload({ applied, restart });
      },
      reject: () => {
        // A reload may find the same problem, and both would log it.
        if (this.#watch === undefined) this.#rejected.logSecrets();
        else this.#watch.repeat();
        this.checkHealthSoon(healthCheckName);
      },
      recover: () => this.checkHealthSoon(healthCheckName),
    };
    this.#secretWatch = new SecretWatch(holder, intervalMs);
  }

  /** Reads the configuration, and rejects if it cannot be applied. */
  async #readChanges(): Promise<Changes> {
    const { config: wanted, missing, warnings } = await this.#load();
    const gone = missing.find((file) => !this.#missing.includes(file));
    if (gone !== undefined) throw invalidConfig([missingFile(gone, 'must')]);
    const changed = changedKeys(this.#config, wanted);
    const applied = changed.filter(isLive);
    const restart = changed.filter((key) => !isLive(key));
    const next = withValuesOf(this.#config, wanted, applied);
    const rules = rulesFor(this.#hasRegistry);
    const problems = brokenIn(next, rules, { originOf: () => ({ source: 'until a restart', line: null }) });
    if (problems.length > 0) throw invalidConfig(problems);
    return { wanted, next, applied, restart, missing, warnings };
  }

  async #reload(isAutomatic: boolean): Promise<ReloadResult> {
    const finding = this.#rejected.finding();
    const digest = await digestOf(this.#files);
    let changes: Changes | undefined;
    try {
      changes = await this.#readChanges();
      const result = await this.#applyChanges(changes, isAutomatic);
      this.#digest = digest;
      return result;
    } catch (error) {
      // A key's file may be deleted after the start. That holds nothing up until the configuration is edited.
      const isHarmless = areStartOnly(this.#config, pathsIn(error)) && digest === (await this.#digest);
      // If no key has changed, only certificates were rejected. They are retried by themselves, and have their own check.
      this.#rejected.isPending = changes === undefined ? !isHarmless : changes.applied.length > 0;
      if (this.#rejected.isPending && !isAutomatic) this.#watch?.repeat();
      // If the files were edited meanwhile, the error may belong to either text. The watch's next attempt logs it.
      const isOutdated = isAutomatic && digest !== (await digestOf(this.#files));
      if (!isOutdated) this.#rejected.reloadRejected(error, digest, isAutomatic);
      throw error;
    } finally {
      if (this.#rejected.finding()?.message !== finding?.message) this.checkHealthSoon(healthCheckName);
    }
  }

  async #applyChanges(
    { wanted, next, applied, restart, missing, warnings }: Changes,
    isAutomatic: boolean,
  ): Promise<ReloadResult> {
    // A rejected certificate must not keep a removed token valid.
    const companions = this.#companions.filter(({ followsFiles }) => !(isAutomatic && followsFiles));
    for (const companion of companions) await companion.refresh?.(next);
    const tuning = tuningOf(next);
    const back = Object.fromEntries([...this.#changed].map((name) => [name, tuning[name]]));
    const changes = this.changeOptions({ ...back, ...changedTuning(this.#config, next) });
    this.#changed.clear();
    this.#missing = missing;
    this.#adopt(next, changes, applied);
    this.#secretWatch?.resume();
    this.#rejected.reloadApplied();
    for (const { path, message } of warnings) if (!this.#warned.has(message)) this.#logger.warn({ key: path }, message);
    this.#warned = new Set(warnings.map(({ message }) => message));
    this.#logReload({ applied, restart });
    for (const companion of this.#companions) companion.review?.(wanted);
    return { applied, restart };
  }

  #adopt(next: ResolvedConfig, changes: OptionChanges, applied: readonly string[]): void {
    this.#config = next;
    for (const companion of this.#companions) companion.adopt?.(next);
    this.tellOfConfig(changes, applied);
  }

  #logReload({ applied, restart }: ReloadResult): void {
    this.#logger.info({ applied, restart }, 'the configuration was reloaded');
    if (restart.length > 0) this.#logger.warn({ restart }, 'some changed keys take effect after a restart');
  }

  async #startAll(): Promise<void> {
    if (this.#secretWatch === undefined) this.#watchSecrets(pollIntervalMs);
    try {
      this.#companionsStarted = this.#startCompanions();
      await this.#companionsStarted;
      if (this.#stopping !== undefined) throw stoppedDuringStart(this.nodeId);
      await super.start();
    } catch (error) {
      this.#watch?.stop();
      this.#secretWatch?.stop();
      await stopCompanions(this.#companions).catch(() => {});
      failStart(this, error);
      throw error;
    }
    for (const companion of this.#companions) companion.started?.(this.#config);
    // An edit that follows the start must not count as being in effect.
    await this.#digest;
  }

  async #startCompanions(): Promise<void> {
    for (const companion of this.#companions) if (this.#stopping === undefined) await companion.start?.(this);
  }

  async #stopAll(options: StopOptions | undefined): Promise<void> {
    this.#watch?.stop();
    this.#secretWatch?.stop();
    await releaseAll([
      () => super.stop(options),
      // A companion that is still starting would open its port after its stop.
      () => this.#companionsStarted?.catch(() => {}),
      () => stopCompanions(this.#companions),
    ]);
  }
}
