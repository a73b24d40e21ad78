import { RaftError, type RaftErrorCode, type RaftErrorOptions } from '../contracts/errors.js';
import type { LoggerLike } from '../contracts/logger.js';

/** Empty storage alone is no way out: the cluster rejects a member that returns with it, until it is replaced. */
const corruptionAdvice =
  'If other members are intact, stop the node, move its data aside, run replaceNode() for it on a running member, and start it; otherwise restore a backup';

/** What stores of every kind run into, and what it means for the caller. */
export type Trouble = 'full' | 'in-use' | 'not-writable' | 'damaged';

const systemTroubles: Readonly<Record<string, string>> = {
  EACCES: 'permission is denied. Give this user write access to it and its directory',
  EPERM: 'permission is denied. Give this user write access to it and its directory',
  EROFS: 'the file system is read-only. Mount it writable, or choose another path',
  ENOSPC: 'the disk is full. Free some space',
  EDQUOT: 'the disk quota is used up. Free some space',
  ENOTDIR: 'a component of the path is a file, not a directory. Choose another path',
  EEXIST: 'the path is a file, not a directory. Choose another path',
  ENOENT: 'the path does not exist (a broken link?). Choose another path',
};

const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

export const hex = (key: Uint8Array): string => Buffer.from(key.buffer, key.byteOffset, key.length).toString('hex');

export interface StoreErrorsOptions {
  /** Begins every message: `SQLite storage`. */
  readonly store: string;
  /** Where the records are: a path, or a URL without secrets. */
  readonly place: string;
  /** What an error of the library means; `undefined` when nothing better is known than its message. */
  readonly diagnose?: (error: unknown) => Trouble | undefined;
}

/** The errors of one store: the same codes and the same advice, whatever library is below. */
export class StoreErrors {
  readonly #options: StoreErrorsOptions;

  constructor(options: StoreErrorsOptions) {
    this.#options = options;
  }

  /** The store and where it is, as every message begins. */
  get subject(): string {
    const { store, place } = this.#options;
    return `${store} ${place}`;
  }

  /** Refused before anything was touched; nothing was written, and asking again cannot help. */
  refused(message: string): RaftError {
    return this.make('RAFT_STORAGE_UNAVAILABLE', message, { retryable: false });
  }

  /** Nothing was written, and the store is as it was. */
  unavailable(message: string, cause: unknown): RaftError {
    return this.make('RAFT_STORAGE_UNAVAILABLE', message, { cause });
  }

  inUse(cause?: unknown): RaftError {
    return this.unavailable('in use by another store or process. Stop that one, or choose another place', cause);
  }

  full(cause: unknown): RaftError {
    return this.unavailable('the disk is full, nothing was written. Free some space', cause);
  }

  corrupt(what: string, cause?: unknown, record?: string): RaftError {
    const message = `${what}. ${corruptionAdvice}`;
    return this.make('RAFT_STORAGE_CORRUPT', message, { cause, ...(record !== undefined && { details: { record } }) });
  }

  /** The place holds something else: it is left as it was. */
  foreign(what: string): RaftError {
    return this.make('RAFT_INVALID_CONFIG', `${what}. Choose another place`);
  }

  /** Written by a later version of the package. */
  tooNew(version: number): RaftError {
    return this.make('RAFT_UNSUPPORTED_VERSION', `written by a newer version (format ${version}). Upgrade this node`);
  }

  /** Why a file or directory cannot be had, by what the system said. */
  system(error: unknown): RaftError {
    if (error instanceof RaftError) return error;
    const { code = '' } = error as NodeJS.ErrnoException;
    return this.unavailable(systemTroubles[code] ?? reasonOf(error), error);
  }

  /** Why `open` failed. */
  openFailed(error: unknown): RaftError {
    if (error instanceof RaftError) return error;
    switch (this.diagnose(error)) {
      case 'in-use':
        return this.inUse(error);
      case 'full':
        return this.unavailable('the disk is full. Free some space', error);
      case 'not-writable':
        return this.unavailable('cannot be opened for writing. Check the permissions and the mount', error);
      default:
        return this.#unexpected(error, 'cannot be opened');
    }
  }

  /** Why a read failed, or a write whose outcome is unknown. */
  failed(error: unknown): RaftError {
    return error instanceof RaftError ? error : this.#unexpected(error, 'failed');
  }

  /** Every write after one whose outcome is unknown. */
  poisoned(cause: RaftError): RaftError {
    const message = 'an earlier write failed, so what is stored is unknown. Close the store and open it again';
    return this.make('RAFT_STORAGE_FAILED', message, { cause });
  }

  /** Says something that needs no error, in the same form. */
  warn(logger: LoggerLike, message: string, error?: unknown): void {
    const { store, place } = this.#options;
    logger.warn({ store: place, ...(error !== undefined && { error }) }, `${store}: ${message}`);
  }

  diagnose(error: unknown): Trouble | undefined {
    return this.#options.diagnose?.(error);
  }

  make(code: RaftErrorCode, message: string, options: RaftErrorOptions = {}): RaftError {
    return new RaftError(code, `${this.subject}: ${message}`, {
      ...options,
      details: { store: this.#options.place, ...options.details },
    });
  }

  #unexpected(error: unknown, what: string): RaftError {
    const trouble = this.diagnose(error);
    if (trouble === 'damaged') return this.corrupt(`the data are corrupt (${reasonOf(error)})`, error);
    const reason = trouble === 'full' ? `the disk is full (${reasonOf(error)})` : reasonOf(error);
    return this.make('RAFT_STORAGE_FAILED', `${what}: ${reason}. Check the disk and the system log`, { cause: error });
  }
}
