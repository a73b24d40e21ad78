import type { X509Certificate } from 'node:crypto';
import type { LoggerLike, RaftError } from '@raft/core';
import { configError, reasonOf } from '../errors.js';
import { FileWatch } from '../tls/file-watch.js';
import type { RevocationList } from './list.js';
import { type Lists, readLists, readListsSync } from './list-file.js';

export interface FollowedListsOptions {
  readonly path: string;
  /** 0: only `reload` reads the file again. */
  readonly intervalMs: number;
  readonly logger: LoggerLike;
  /** The authorities that are known now. */
  readonly authorities: () => readonly X509Certificate[];
  readonly onChange: () => void;
}

/** The revocation lists in force. Their file is followed apart from the certificates, so that a fault in one does not hold up the other. */
export class FollowedLists {
  readonly #options: FollowedListsOptions;
  readonly #watch: FileWatch | undefined;
  #inFile: Lists = [];
  #current: Lists = [];
  #problem: RaftError | undefined;
  /** The message of the problem that the last poll has met. */
  #polledProblem: string | undefined;
  /** Serializes reloads, so that the last one wins. Never rejects. */
  #lastReload: Promise<unknown> = Promise.resolve();

  /** Throws if the file is unusable. */
  constructor(options: FollowedListsOptions) {
    const { path, intervalMs } = options;
    this.#options = options;
    this.#adopt(readListsSync(path));
    if (intervalMs === 0) return;
    this.#watch = new FileWatch({ paths: [path], intervalMs, onChange: (isEdited) => this.#onFileChanged(isEdited) });
  }

  get current(): Lists {
    return this.#current;
  }

  get problem(): RaftError | undefined {
    return this.#problem;
  }

  /** Resolves to whether the lists changed. Rejects if the file is unusable; the current lists then stay in force. */
  reload(): Promise<boolean> {
    // The file may be put back before a poll has seen what is read now.
    this.#watch?.repeat();
    return this.#enqueueReload();
  }

  #enqueueReload(isEdited = false): Promise<boolean> {
    const reload = this.#lastReload.then(() => this.#reload(isEdited));
    this.#lastReload = Promise.allSettled([reload]);
    return reload;
  }

  close(): void {
    this.#watch?.stop();
  }

  async #reload(isEdited: boolean): Promise<boolean> {
    const lists = await readLists(this.#options.path).catch((error: unknown) => {
      const before = this.#problem?.message;
      this.#problem = configError('TLS credentials', [reasonOf(error)], error);
      const isRejectedAgain = isEdited && this.#problem.message === this.#polledProblem;
      if (this.#problem.message !== before || isRejectedAgain) {
        this.#options.logger.error({ err: this.#problem }, `${reasonOf(error)}. The current list stays in use`);
      }
      throw this.#problem;
    });
    this.#problem = undefined;
    if (lists === this.#inFile) return false;
    this.#adopt(lists);
    this.#options.onChange();
    return true;
  }

  /** A file that could not be read is tried again. One with wrong content is not, because parsing is costly. */
  async #onFileChanged(isEdited: boolean): Promise<boolean> {
    try {
      await this.#enqueueReload(isEdited);
      return true;
    } catch (error) {
      return !isSystemError(error);
    } finally {
      this.#polledProblem = this.#problem?.message;
    }
  }

  /** A list stays in force until the file has another of its authority: a wrong or corrupt file must not undo a revocation. */
  #adopt(lists: Lists): void {
    const { path: file, logger } = this.#options;
    const authorities = this.#options.authorities();
    const signerOf = (list: RevocationList) => authorities.find((authority) => list.isSignedBy(authority));
    const kept: RevocationList[] = [];
    let isOlder = false;
    for (const old of this.#current) {
      const signer = signerOf(old);
      if (signer === undefined) continue;
      const replacements = lists.filter((list) => list.isSignedBy(signer));
      if (replacements.length === 0) kept.push(old);
      else isOlder ||= replacements.every((list) => list.isOlderThan(old));
    }
    this.#inFile = lists;
    this.#current = [...lists, ...kept];
    logger.info({ file, revoked: lists.reduce((sum, { size }) => sum + size, 0) }, 'the revocation list was loaded');
    if (lists.some((list) => signerOf(list) === undefined)) {
      const next =
        'Unless it is from an intermediate that only peers or clients send, it revokes nothing: copy the right one';
      logger.warn({ file }, `a revocation list is signed by none of the known authorities. ${next}`);
    }
    if (isOlder) {
      const next = 'Certificates that were revoked in between are valid again: copy the latest list';
      logger.warn({ file }, `a revocation list was replaced by an older one. ${next}`);
    }
    if (kept.length > 0) {
      const next = 'Its last list stays in force until a restart: add it to the file again';
      logger.warn({ file }, `the file no longer has the revocation list of a trusted authority. ${next}`);
    }
  }
}

function isSystemError(error: unknown): boolean {
  return error instanceof Error && ('syscall' in error || isSystemError(error.cause));
}
