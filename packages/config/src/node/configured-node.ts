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
import { withDerived } from '../derived.js';
import { invalidConfig, type LoadedConfig, missingFile } from '../load.js';
import { brokenIn, rules } from '../rules/validate.js';
import type { ResolvedConfig } from '../schema/config.js';
import { changedKeys, withValuesOf } from './changes.js';
import type { Companion, MetricsPage, ReloadResult } from './companion.js';
import { FileWatch } from './file-watch.js';
import { isLive } from './live-keys.js';
import type { Observation } from './observation.js';
import { changedTuning, tuningOf, withOptions } from './tuning.js';

/** What a configuration made of a node. */
export interface Composition<C, R, Q, A> {
  readonly options: RaftNodeOptions<C, R, Q, A> & { readonly logger: Logger };
  readonly companions: readonly Companion[];
  readonly observation: Observation;
  readonly loaded: LoadedConfig;
  /** Reads the configuration again. */
  readonly load: () => Promise<LoadedConfig>;
}

/** A node that knows its configuration. */
export class ConfiguredNode<C = unknown, R = unknown, Q = unknown, A = unknown> extends RaftNode<C, R, Q, A> {
  /** The files that the configuration was read from, or would have been. */
  readonly configFiles: readonly string[];
  readonly #logger: Logger;
  readonly #companions: readonly Companion[];
  readonly #observation: Observation;
  readonly #load: () => Promise<LoadedConfig>;
  /** The files that there were not the last time. */
  #missing: readonly string[];
  /** What was changed on the node itself since then. */
  readonly #changed = new Set<keyof RaftTuning>();
  /** Without the defaults that follow from other keys. */
  #config: ResolvedConfig;
  #starting: Promise<void> | undefined;
  #stopping: Promise<void> | undefined;
  #watch: FileWatch | undefined;
  /** Settles when no reload is under way. */
  #reloaded: Promise<unknown> = Promise.resolve();

  constructor({ options, companions, observation, loaded, load }: Composition<C, R, Q, A>) {
    super(options);
    this.configFiles = loaded.files;
    this.#logger = options.logger;
    this.#companions = companions;
    this.#observation = observation;
    this.#load = load;
    this.#missing = loaded.missing;
    this.#config = loaded.config;
  }

  /** What is in effect. `describeConfig` shows it. */
  get config(): ResolvedConfig {
    return withDerived(this.#config);
  }

  override start(): Promise<void> {
    if (this.state !== 'created') return super.start();
    this.#starting ??= this.#startAll();
    return this.#starting;
  }

  override stop(options?: StopOptions): Promise<void> {
    this.#stopping ??= this.#stopAll(options);
    return this.#stopping;
  }

  /** As `RaftNode.apply`; with `observability.tracing`, in the trace that the command belongs to. */
  override apply(command: C, options?: ApplyOptions): Promise<ApplyResult<R>> {
    return this.#observation.follow(options, (traced) => super.apply(command, traced));
  }

  /**
   * The metrics as Prometheus reads them, or as OpenMetrics when `accept`, the header of the request, asks for that;
   * undefined without `observability.metrics`.
   */
  metrics(accept?: string): Promise<MetricsPage | undefined> {
    return this.#observation.metrics(accept);
  }

  /**
   * Reads the configuration again, and takes over every changed key that can change while the node runs; or none of them,
   * when it rejects with `RAFT_INVALID_CONFIG`. Either is logged.
   */
  reload(): Promise<ReloadResult> {
    const reload = this.#reloaded.then(() => this.#reload());
    this.#reloaded = reload.catch((error: unknown) => {
      this.#logger.error({ err: error }, 'the changed configuration was rejected; the previous one stays in effect');
    });
    return reload;
  }

  /** What `reload` would do with the configuration as it is now, or why it would reject. Changes nothing. */
  async checkReload(): Promise<ReloadResult> {
    const { next, applied, restart } = await this.#readChanges();
    for (const companion of this.#companions) await companion.check?.(next);
    return { applied, restart };
  }

  /** As `RaftNode.updateConfig`; `config` says it too, and the next `reload` goes back to what the files say. */
  override async updateConfig(partial: Partial<RaftTuning>): Promise<OptionChanges> {
    const changes = this.changeOptions(partial);
    for (const name of Object.keys(changes)) this.#changed.add(name as keyof RaftTuning);
    this.#config = withOptions(this.#config, changes);
    this.tellOfConfig(changes);
    return changes;
  }

  /**
   * Reads the configuration again whenever one of its files has changed, until the node stops. `intervalMs` is the time
   * between two looks, 1,000 by default. What is wrong with a change is logged, and what was in effect stays.
   */
  watchConfig({ intervalMs = 1_000 }: { readonly intervalMs?: number } = {}): void {
    this.#watch?.stop();
    this.#watch = new FileWatch(this.configFiles, intervalMs, () => {
      this.reload().catch(() => {});
    });
  }

  /** Reads the configuration, and rejects one that cannot be taken over. */
  async #readChanges() {
    const { config: wanted, missing, warnings } = await this.#load();
    const gone = missing.find((file) => !this.#missing.includes(file));
    if (gone !== undefined) throw invalidConfig([missingFile(gone, 'must')]);
    const changed = changedKeys(this.#config, wanted);
    const applied = changed.filter(isLive);
    const restart = changed.filter((key) => !isLive(key));
    const next = withValuesOf(this.#config, wanted, applied);
    const problems = brokenIn(next, rules, { originOf: () => ({ source: 'until a restart', line: null }) });
    if (problems.length > 0) throw invalidConfig(problems);
    return { next, applied, restart, missing, warnings };
  }

  async #reload(): Promise<ReloadResult> {
    const { next, applied, restart, missing, warnings } = await this.#readChanges();
    for (const companion of this.#companions) await companion.refresh?.(next);
    const tuning = tuningOf(next);
    const back = Object.fromEntries([...this.#changed].map((name) => [name, tuning[name]]));
    const changes = this.changeOptions({ ...back, ...changedTuning(this.#config, next) });
    this.#changed.clear();
    this.#missing = missing;
    this.#config = next;
    for (const companion of this.#companions) companion.adopt?.(next);
    this.tellOfConfig(changes, applied);
    for (const { path, message } of warnings) this.#logger.warn({ key: path }, message);
    this.#logger.info({ applied, restart }, 'the configuration was reloaded');
    if (restart.length > 0) this.#logger.warn({ restart }, 'some changed keys take effect after a restart');
    return { applied, restart };
  }

  async #startAll(): Promise<void> {
    try {
      for (const companion of this.#companions) await companion.start?.(this);
      await super.start();
    } catch (error) {
      await this.#stopCompanions();
      throw error;
    }
  }

  async #stopAll(options: StopOptions | undefined): Promise<void> {
    this.#watch?.stop();
    try {
      await super.stop(options);
    } finally {
      await this.#stopCompanions();
    }
  }

  async #stopCompanions(): Promise<void> {
    for (const companion of this.#companions.toReversed()) await companion.stop?.();
  }
}
