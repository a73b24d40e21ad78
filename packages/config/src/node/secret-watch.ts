import { RaftError } from '@raft/core';
import { invalidConfig } from '../load.js';
import { protectionRules } from '../rules/protection.js';
import { brokenIn } from '../rules/validate.js';
import { isLive } from '../schema/catalog.js';
import type { ResolvedConfig } from '../schema/config.js';
import { printablePath } from '../values/secret.js';
import { type FiledSecret, filedSecrets } from './filed-secrets.js';
import { pathsIn, type RejectedSecret } from './rejected-changes.js';
import { type Reading, SecretReader } from './secret-reader.js';

/** The node whose secrets are followed. */
export interface SecretHolder {
  config(): ResolvedConfig;
  /** Runs `work` while no reload is in progress. */
  enqueue(work: () => Promise<void>): Promise<void>;
  /** Starts a reload if the configuration is watched. Returns whether that is likely to apply the changed secrets. */
  reload(): boolean;
  /** `applied` are the keys in which `next` differs, and `restart` those whose new values need a restart. */
  adopt(next: ResolvedConfig, applied: readonly string[], restart: readonly string[]): void;
  /** Called when `rejected` has a new entry. */
  reject(): void;
  /** Called when `rejected` has lost an entry. */
  recover(): void;
}

/**
 * Polls the files that a node's secrets were read from. Each file is judged alone and by its content, so that neither a
 * broken file nor one that is rewritten all the time holds up another. A change counts once two polls agree, because
 * the file may still be being written.
 */
export class SecretWatch {
  readonly #holder: SecretHolder;
  readonly #intervalMs: number;
  readonly #reader = new SecretReader();
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  /** The previous poll, by file. */
  #seen: ReadonlyMap<string, Reading> = new Map();
  /** By file: the settled reading that was last reported, or first found. */
  readonly #known = new Map<string, Reading>();
  /** The files that cannot be read or used. */
  readonly #unusable = new Map<string, RejectedSecret>();
  /** Set while the changed secrets do not fit together. */
  #conflict: RejectedSecret | undefined;

  constructor(holder: SecretHolder, intervalMs: number) {
    this.#holder = holder;
    this.#intervalMs = intervalMs;
    this.resume();
  }

  get rejected(): RejectedSecret[] {
    return [...this.#unusable.values(), ...(this.#conflict === undefined ? [] : [this.#conflict])];
  }

  /** Call it after a reload was applied, which may have added or removed files. Without files, nothing is polled. */
  resume(): void {
    const secrets = filedSecrets(this.#holder.config());
    for (const file of this.#unusable.keys()) {
      const users = secrets.filter((secret) => secret.file === file);
      // The reload has read the file or no longer needs it, unless it is a registry's certificate.
      if (users.every(({ holds }) => holds !== undefined)) this.#unusable.delete(file);
      // Any other secret keeps its old file until a restart, which must not be reported again.
      if (users.every(({ key }) => isLive(key))) this.#known.delete(file);
    }
    this.#conflict = undefined;
    if (this.#timer === undefined) this.#schedule(0);
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  #schedule(delayMs: number): void {
    this.#timer = undefined;
    if (this.#isStopped || filedSecrets(this.#holder.config()).length === 0) return;
    const poll = (): void => void this.#holder.enqueue(() => this.#poll()).then(() => this.#schedule(this.#intervalMs));
    // The watch must not keep the process alive.
    this.#timer = setTimeout(poll, delayMs).unref();
  }

  async #poll(): Promise<void> {
    const secrets = filedSecrets(this.#holder.config());
    const before = this.#seen;
    const now = await this.#reader.read(secrets.map(({ file }) => file));
    this.#seen = now;
    if (this.#isStopped) return;
    const settled = new Map([...now].filter(([file, reading]) => isSame(reading, before.get(file))));
    const isRepaired = [...settled].some(([file, { text }]) => text !== undefined && this.#known.get(file)?.problem);
    const changed = this.#report(secrets, settled);
    // A reload does not read a registry's certificates.
    const unread = changed.filter(({ holds }) => holds === undefined);
    // If the reload is rejected, the next poll applies the live secrets.
    const isReloading = (isRepaired || changed.length > unread.length) && this.#holder.reload();
    const restart = (isReloading ? unread : changed).map(({ key }) => key).filter((key) => !isLive(key));
    const { next, applied } = this.#withLiveSecrets(isReloading ? [] : secrets, settled);
    if (applied.length + restart.length > 0) this.#holder.adopt(next, applied, restart);
  }

  /** Reports each file that has become unusable. Returns the secrets whose files have got a new text. */
  #report(secrets: readonly FiledSecret[], settled: ReadonlyMap<string, Reading>): FiledSecret[] {
    const changed: FiledSecret[] = [];
    for (const [file, reading] of settled) {
      const known = this.#known.get(file);
      if (isSame(reading, known)) continue;
      this.#known.set(file, reading);
      const users = secrets.filter((secret) => secret.file === file);
      if (reading.text === undefined) {
        const names = users.map(({ fileKey }) => fileKey).join(' and ');
        const message = `${names} is ${printablePath(file)}, which ${reading.problem}`;
        const paths = users.map(({ fileKey, holds }) =>
          holds === undefined ? fileKey : fileKey.replace(/_file$/, ''),
        );
        const isStartOnly = !users.some(({ key }) => isLive(key));
        this.#unusable.set(file, { error: new RaftError('RAFT_INVALID_CONFIG', message), paths, isStartOnly });
        this.#holder.reject();
        continue;
      }
      if (this.#unusable.delete(file)) this.#holder.recover();
      changed.push(...users.filter(({ holds }) => (holds === undefined ? known !== undefined : !holds(reading.text))));
    }
    return changed;
  }

  /** The changed secrets are checked together first, because two tokens may have been swapped. */
  #withLiveSecrets(secrets: readonly FiledSecret[], settled: ReadonlyMap<string, Reading>) {
    const changes = secrets.flatMap(({ key, file, holds, replace }) => {
      const text = settled.get(file)?.text;
      if (text === undefined || replace === undefined || holds?.(text)) return [];
      return [{ key, applyTo: (config: ResolvedConfig) => replace(config, text) }];
    });
    let next = this.#holder.config();
    const withAll = changes.reduce((config, { applyTo }) => applyTo(config), next);
    const conflict = changes.length === 0 ? undefined : conflictIn(withAll);
    if (conflict?.message !== this.#conflict?.error.message) {
      this.#conflict = conflict && { error: conflict, paths: pathsIn(conflict) };
      if (conflict === undefined) this.#holder.recover();
      else this.#holder.reject();
    }
    const applied = new Set<string>();
    for (const { key, applyTo } of changes) {
      const changed = applyTo(next);
      // A conflict holds up only the secrets that cause it.
      if (conflict !== undefined && conflictIn(changed) !== undefined) continue;
      next = changed;
      applied.add(key);
    }
    return { next, applied: [...applied] };
  }
}

function conflictIn(config: ResolvedConfig): Error | undefined {
  const origin = { originOf: () => ({ source: 'the files of the secrets', line: null }) };
  const problems = brokenIn(config, protectionRules, origin);
  return problems.length === 0 ? undefined : invalidConfig(problems);
}

const isSame = (one: Reading, other: Reading | undefined): boolean =>
  one.text === other?.text && one.problem === other?.problem;
