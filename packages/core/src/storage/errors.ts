import { type LoggerLike, RaftError, type RaftErrorCode, type RaftErrorOptions } from '@raft/base';
import { toLogger } from '@raft/base/helpers';
import { reduceError } from '@raft/base/internal';

/**
 * The advice in errors about corrupt data. It includes `replaceNode()`, because the cluster rejects a member that
 * simply restarts with empty storage.
 */
const corruptionAdvice =
  'If other members are intact, stop the node, move its data aside, run replaceNode() for it on a running member, and start it; otherwise restore a backup';

/** The classes of library error that all stores share. */
export type Trouble = 'full' | 'in-use' | 'not-writable' | 'damaged';

const systemTroubles: Readonly<Record<string, string>> = {
  EACCES: 'permission is denied. Give this user write access to it and its directory',
  EPERM: 'permission is denied. Give this user write access to it and its directory',
  EROFS: 'the file system is read-only. Mount it writable, or choose another path',
  ENOSPC: 'the disk is full. Free some space',
  EDQUOT: 'the disk quota is used up. Free some space',
  EMFILE: 'this process has too many open files. Raise its limit (ulimit -n)',
  ENOTDIR: 'a component of the path is a file, not a directory. Choose another path',
  EEXIST: 'the path is a file, not a directory. Choose another path',
  ERR_ACCESS_DENIED:
    "Node's permission model forbids the fsync that a store needs. Start without --permission, or run the member in its own thread, with --allow-worker",
  ENOENT: 'the path does not exist (a broken link?). Choose another path',
};

const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Only chooses the advice. LevelDB and RocksDB give no code, but the system's text for it, in the error or its cause. */
function lacksDescriptors(error: unknown): boolean {
  return [error, Object(error).cause].some((one) => /too many open files|no file descriptors/i.test(reasonOf(one)));
}

export const hex = (key: Uint8Array): string => Buffer.from(key.buffer, key.byteOffset, key.length).toString('hex');

export interface StoreErrorsOptions {
  /** The prefix of every message, such as `SQLite storage`. */
  readonly store: string;
  /** Where the records are: a path, or a URL without secrets. */
  readonly place: string;
  /** Classifies a library error; `undefined` if it fits no class. */
  readonly diagnose?: (error: unknown) => Trouble | undefined;
}

/** Creates the errors of one store, with the same codes and advice for every library. */
export class StoreErrors {
  readonly #options: StoreErrorsOptions;

  constructor(options: StoreErrorsOptions) {
    this.#options = options;
  }

  /** The store and its location: the prefix of every message. */
  get subject(): string {
    const { store, place } = this.#options;
    return `${store} ${place}`;
  }

  /** The call was rejected up front. Nothing was written, and a retry cannot help. */
  refused(message: string): RaftError {
    return this.make('RAFT_STORAGE_UNAVAILABLE', message, { retryable: false });
  }

  /** The retryable error for an operation that failed without changing the store. */
  unavailable(message: string, cause: unknown): RaftError {
    return this.make('RAFT_STORAGE_UNAVAILABLE', message, { cause });
  }

  inUse(cause?: unknown): RaftError {
    const message =
      'in use by another store or process. Choose another place, or stop that one, after a backup if its disk would vanish with it';
    return this.make('RAFT_STORAGE_UNAVAILABLE', message, { cause, details: { inUse: true } });
  }

  full(cause: unknown): RaftError {
    return this.unavailable('the disk is full, nothing was written. Free some space', cause);
  }

  corrupt(what: string, cause?: unknown, record?: string): RaftError {
    const message = `${what}. ${corruptionAdvice}`;
    return this.make('RAFT_STORAGE_CORRUPT', message, { cause, ...(record !== undefined && { details: { record } }) });
  }

  /** The error for a location that holds another application's data. Those data are left unchanged. */
  foreign(what: string): RaftError {
    return this.make('RAFT_INVALID_CONFIG', `${what}. Choose another place`);
  }

  /** The error for a store that was written by a later version of the package. */
  tooNew(version: number): RaftError {
    return this.make('RAFT_UNSUPPORTED_VERSION', `written by a newer version (format ${version}). Upgrade this node`);
  }

  /** Translates a file system error. */
  system(error: unknown): RaftError {
    if (error instanceof RaftError) return error;
    const { code = '' } = error as NodeJS.ErrnoException;
    return this.unavailable(systemTroubles[code] ?? reasonOf(error), error);
  }

  /** Translates an error of `open`. */
  openFailed(error: unknown): RaftError {
    if (error instanceof RaftError || Object(error).code === 'ERR_ACCESS_DENIED') return this.system(error);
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

  /** Translates the error of a read, or of a write whose outcome is unknown. */
  failed(error: unknown): RaftError {
    return error instanceof RaftError ? error : this.#unexpected(error, 'failed');
  }

  /** The error for every write after one whose outcome is unknown. */
  poisoned(cause: RaftError): RaftError {
    const message = 'an earlier write failed, so what is stored is unknown. Close the store and open it again';
    return this.make('RAFT_STORAGE_FAILED', message, { cause });
  }

  /** Logs a warning that names the store and its location. */
  warn(logger: LoggerLike, message: string, error?: unknown): void {
    const { store, place } = this.#options;
    toLogger(logger).warn(
      { store: place, ...(error !== undefined && { err: reduceError(error) }) },
      `${store}: ${message}`,
    );
  }

  diagnose(error: unknown): Trouble | undefined {
    return this.#options.diagnose?.(error);
  }

  make(code: RaftErrorCode, message: string, options: RaftErrorOptions = {}): RaftError {
    return new RaftError(code, `${this.subject}: ${message}`, {
      ...options,
      cause: reduceError(options.cause),
      details: { store: this.#options.place, ...options.details },
    });
  }

  /** Only a store on a server has a URL as its place. */
  get #checkAdvice(): string {
    return this.#options.place.includes('://')
      ? 'Check the server and the network'
      : 'Check the disk and the system log';
  }

  #unexpected(error: unknown, what: string): RaftError {
    const trouble = this.diagnose(error);
    if (trouble === 'damaged') return this.corrupt(`the data are corrupt (${reasonOf(error)})`, error);
    const reason = trouble === 'full' ? `the disk is full (${reasonOf(error)})` : reasonOf(error);
    const next = lacksDescriptors(error)
      ? 'The process has run out of file descriptors: raise its limit (ulimit -n), and start it again'
      : this.#checkAdvice;
    return this.make('RAFT_STORAGE_FAILED', `${what}: ${reason}. ${next}`, { cause: error });
  }
}
