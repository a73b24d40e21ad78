import { createHash } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { type HealthFinding, type Logger, RaftError } from '@raft/core';
import { readText } from '../syntax/read-text.js';

/** A change in the files of secrets that cannot be applied. */
export interface RejectedSecret {
  readonly error: Error;
  /** The keys under which a reload reports the same problem. */
  readonly paths: readonly string[];
  /** The node uses the file only at its start, so no change is waiting on it. */
  readonly isStartOnly?: boolean;
}

/** The keys that an error of the configuration names. */
export function pathsIn(error: unknown): string[] {
  const problems: unknown = error instanceof RaftError ? error.details?.problems : undefined;
  return Array.isArray(problems) ? problems.flatMap((problem) => problem?.path ?? []) : [];
}

/** A hash of the files' contents. A pipe is left out, because it gives its text only once. */
export async function digestOf(files: readonly string[]): Promise<string> {
  const textOf = async (file: string) => ((await stat(file)).isFile() ? readText(file) : null);
  const texts = await Promise.all(files.map((file) => textOf(file).catch(() => null)));
  return createHash('sha256').update(JSON.stringify(texts)).digest('base64');
}

/** Logs each rejected change once, and reports it to the health check while it stands: a leaked token may be waiting on it. */
export class RejectedChanges {
  readonly #logger: Logger;
  readonly #secrets: () => readonly RejectedSecret[];
  readonly #loggedSecrets = new WeakSet<RejectedSecret>();
  /** The digest of the files and the reason, as last logged. */
  #loggedEdit: string | undefined;
  /** Whether the last reload has left a change unapplied. */
  isPending = false;

  /** @param secrets gives those that are rejected now */
  constructor(logger: Logger, secrets: () => readonly RejectedSecret[]) {
    this.#logger = logger;
    this.#secrets = secrets;
  }

  reloadApplied(): void {
    this.isPending = false;
    this.#loggedEdit = undefined;
    this.logSecrets();
  }

  /** The watch tries again and again, so its reloads are logged only if the files or the reason have changed. */
  reloadRejected(error: unknown, digest: string, isAutomatic: boolean): void {
    const edit = `${digest} ${String(error)}`;
    if (!isAutomatic || edit !== this.#loggedEdit) this.log(error);
    this.#loggedEdit = edit;
    this.logSecrets(pathsIn(error));
  }

  /** Logs the newly rejected secrets, except those that a reload has just logged under one of `loggedPaths`. */
  logSecrets(loggedPaths: readonly string[] = []): void {
    for (const secret of this.#secrets()) {
      if (this.#loggedSecrets.has(secret)) continue;
      this.#loggedSecrets.add(secret);
      if (!secret.paths.some((path) => loggedPaths.includes(path))) this.log(secret.error);
    }
  }

  log(error: unknown): void {
    this.#logger.error({ err: error }, 'the changed configuration was rejected; the previous one stays in effect');
  }

  /** The finding leaves the reason to the log, because the reason can quote the files, and more people can read the health. */
  finding(): HealthFinding | null {
    const paths = [...new Set(this.#secrets().flatMap((secret) => (secret.isStartOnly ? [] : secret.paths)))];
    if (!this.isPending && paths.length === 0) return null;
    const message =
      paths.length === 0
        ? 'the last reload was rejected, so the previous settings stay in effect'
        : `a change of ${paths.join(' and ')} is rejected, so the previous settings and secrets stay in effect`;
    return {
      level: 'degraded',
      message,
      nextStep: "correct the problem that this node's log names, then run `raft config reload`",
    };
  }
}
