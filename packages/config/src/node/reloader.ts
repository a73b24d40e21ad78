import type { HealthFinding, Logger, OptionChanges, RaftTuning } from '@raft/core';
import { invalidConfig, type LoadedConfig, missingFile } from '../load.js';
import { brokenIn, rulesFor } from '../rules/validate.js';
import { isLive } from '../schema/catalog.js';
import type { ResolvedConfig } from '../schema/config.js';
import { changedKeys, withValuesOf } from './changes.js';
import type { Companion, ReloadResult } from './companion.js';
import { ConfigWatch } from './config-watch.js';
import { areStartOnly, filedSecrets } from './filed-secrets.js';
import { digestOf, pathsIn, RejectedChanges } from './rejected-changes.js';
import { type SecretHolder, SecretWatch } from './secret-watch.js';
import { changedTuning, tuningOf, withOptions } from './tuning.js';

/** The node whose configuration is reloaded. */
export interface ReloadedNode {
  readonly logger: Logger;
  readonly hasRegistry: boolean;
  readonly companions: readonly Companion[];
  /** Reads the configuration again. */
  load(): Promise<LoadedConfig>;
  /** The node's public `reload`, which ends in `Reloader.reload`. An application may have wrapped that method. */
  reload(): Promise<unknown>;
  changeOptions(tuning: Partial<RaftTuning>): OptionChanges;
  /** Announces changed options and keys. */
  changed(changes: OptionChanges, applied: readonly string[]): void;
  /** The result of `finding` has changed. */
  checkHealthSoon(): void;
}

/** What a reload has read. */
interface Changes extends ReloadResult, Pick<LoadedConfig, 'missing' | 'warnings'> {
  readonly wanted: ResolvedConfig;
  /** The running configuration, with the live keys of `wanted`. */
  readonly next: ResolvedConfig;
}

/** The retry of a rejected reload reads every secret's file, so the retry waits one more interval for every 25 files. */
const filesPerInterval = 25;

/** Owns a node's configuration in effect, and decides when a changed file or secret is applied. One change runs at a time. */
export class Reloader {
  readonly #node: ReloadedNode;
  readonly #files: readonly string[];
  readonly #rejected: RejectedChanges;
  /** The options changed by `updateConfig` since the last load. */
  readonly #changed = new Set<keyof RaftTuning>();
  #config: ResolvedConfig;
  /** The files that were missing at the last load. */
  #missing: readonly string[];
  /** The warnings of the last load, which a reload does not log again. */
  #warned: ReadonlySet<string>;
  /** The digest of the configuration files that are in effect. */
  #digest: string | Promise<string>;
  #watch: ConfigWatch | undefined;
  #secretWatch: SecretWatch | undefined;
  /** True while a reload of `#watch` is on its way through the node's public method, which takes no argument. */
  #isWatchCalling = false;
  /** Resolves when no reload is in progress. */
  #reloaded: Promise<unknown> = Promise.resolve();

  constructor(node: ReloadedNode, { config, files, missing, warnings }: LoadedConfig) {
    this.#node = node;
    this.#files = files;
    this.#config = config;
    this.#missing = missing;
    this.#warned = new Set(warnings.map(({ message }) => message));
    this.#digest = digestOf(files);
    this.#rejected = new RejectedChanges(node.logger, () => this.#secretWatch?.rejected ?? []);
  }

  /** The configuration in effect, without the defaults that follow from other keys. */
  get config(): ResolvedConfig {
    return this.#config;
  }

  /** The digest of the files in effect. Once it has resolved, a later edit counts as a change. */
  get digest(): string | Promise<string> {
    return this.#digest;
  }

  get watchesSecrets(): boolean {
    return this.#secretWatch !== undefined;
  }

  /** The result of the health check; null while no change is rejected. */
  finding(): HealthFinding | null {
    return this.#rejected.finding();
  }

  reload(): Promise<ReloadResult> {
    const isAutomatic = this.#isWatchCalling;
    this.#isWatchCalling = false;
    const reload = this.#reloaded.then(() => this.#reload(isAutomatic));
    this.#reloaded = Promise.allSettled([reload]);
    return reload;
  }

  /** A dry run of `reload`: it resolves or rejects in the same way, and changes nothing. */
  async check(): Promise<ReloadResult> {
    const { next, applied, restart } = await this.#readChanges();
    for (const companion of this.#node.companions) await companion.check?.(next);
    return { applied, restart };
  }

  /** Records the changes of `updateConfig`, which the next reload reverts. */
  optionsChanged(changes: OptionChanges): void {
    for (const name of Object.keys(changes)) this.#changed.add(name as keyof RaftTuning);
    this.#config = withOptions(this.#config, changes);
  }

  /** Reloads whenever a configuration file changes. */
  watchFiles(intervalMs: number): void {
    this.#watch?.stop();
    this.#watch = new ConfigWatch(this.#files, intervalMs, () => {
      this.#isWatchCalling = true;
      // The cause can lie in a file that is not watched, such as the file of a token that does not exist yet.
      this.#node
        .reload()
        .catch(() => this.#watch?.repeat(1 + Math.floor(filedSecrets(this.#config).length / filesPerInterval)))
        .finally(() => {
          this.#isWatchCalling = false;
        });
    });
  }

  /** Applies the changed files of secrets. */
  watchSecrets(intervalMs: number): void {
    this.#secretWatch?.stop();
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
        // A reload may find the same problem, so the watch of the files logs it if there is one.
        if (this.#watch === undefined) this.#rejected.logSecrets();
        else this.#watch.repeat();
        this.#node.checkHealthSoon();
      },
      recover: () => this.#node.checkHealthSoon(),
    };
    this.#secretWatch = new SecretWatch(holder, intervalMs);
  }

  stopWatching(): void {
    this.#watch?.stop();
    this.#secretWatch?.stop();
  }

  /** Reads the configuration, and rejects if it cannot be applied. */
  async #readChanges(): Promise<Changes> {
    const { config: wanted, missing, warnings } = await this.#node.load();
    const gone = missing.find((file) => !this.#missing.includes(file));
    if (gone !== undefined) throw invalidConfig([missingFile(gone)]);
    const changed = changedKeys(this.#config, wanted);
    const applied = changed.filter(isLive);
    const restart = changed.filter((key) => !isLive(key));
    const next = withValuesOf(this.#config, wanted, applied);
    const rules = rulesFor(this.#node.hasRegistry);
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
      // A key's file may be deleted after the start. A missing file of that kind holds nothing up until the configuration is edited.
      const isHarmless = areStartOnly(this.#config, pathsIn(error)) && digest === (await this.#digest);
      // If no key has changed, only certificates were rejected. They are retried by themselves, and have their own check.
      this.#rejected.isPending = changes === undefined ? !isHarmless : changes.applied.length > 0;
      if (this.#rejected.isPending && !isAutomatic) this.#watch?.repeat();
      // If the files were edited meanwhile, the error may belong to either text. The watch's next attempt logs it.
      const isOutdated = isAutomatic && digest !== (await digestOf(this.#files));
      if (!isOutdated) this.#rejected.reloadRejected(error, digest, isAutomatic);
      throw error;
    } finally {
      if (this.#rejected.finding()?.message !== finding?.message) this.#node.checkHealthSoon();
    }
  }

  async #applyChanges(
    { wanted, next, applied, restart, missing, warnings }: Changes,
    isAutomatic: boolean,
  ): Promise<ReloadResult> {
    // A rejected certificate must not keep a removed token valid.
    const companions = this.#node.companions.filter(({ followsFiles }) => !(isAutomatic && followsFiles));
    for (const companion of companions) await companion.refresh?.(next);
    const tuning = tuningOf(next);
    const back = Object.fromEntries([...this.#changed].map((name) => [name, tuning[name]]));
    const changes = this.#node.changeOptions({ ...back, ...changedTuning(this.#config, next) });
    this.#changed.clear();
    this.#missing = missing;
    this.#adopt(next, changes, applied);
    this.#secretWatch?.resume();
    this.#rejected.reloadApplied();
    for (const { path, message } of warnings) {
      if (!this.#warned.has(message)) this.#node.logger.warn({ key: path }, message);
    }
    this.#warned = new Set(warnings.map(({ message }) => message));
    this.#logReload({ applied, restart });
    for (const companion of this.#node.companions) companion.review?.(wanted);
    return { applied, restart };
  }

  #adopt(next: ResolvedConfig, changes: OptionChanges, applied: readonly string[]): void {
    this.#config = next;
    for (const companion of this.#node.companions) companion.adopt?.(next);
    this.#node.changed(changes, applied);
  }

  #logReload({ applied, restart }: ReloadResult): void {
    this.#node.logger.info({ applied, restart }, 'the configuration was reloaded');
    if (restart.length > 0) this.#node.logger.warn({ restart }, 'some changed keys take effect after a restart');
  }
}
