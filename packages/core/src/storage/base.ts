import { type DiskSpace, type Logger, type LoggerLike, RaftError, type Storage } from '@raft/base';
import { toLogger } from '@raft/base/helpers';
import { otherOwnerAdvice } from '@raft/base/internal';
import { Ballast, type BallastOptions } from './ballast.js';
import { allocatedBytesAt, diskSpaceAt } from './disk-space.js';
import type { StorageEngine } from './engine.js';
import type { StoreErrors } from './errors.js';
import { StoreLocation } from './location.js';
import { OpenEngine } from './open-engine.js';
import { SessionStorage } from './session-storage.js';

/** A `Storage` with maintenance operations. */
export interface MaintainedStorage extends Storage {
  /** `false` if syncing is turned off. */
  readonly sync: boolean;
  /**
   * Verifies every record's checksum, and runs the library's own integrity check. Resolves to one sentence per problem;
   * an empty list means that the store is intact.
   */
  check(): Promise<readonly string[]>;
  /**
   * Returns freed space to the file system, blocking other operations. Freed space is reused even without this. Rejects
   * like a write.
   */
  compact(): Promise<void>;
}

export interface BaseOptions {
  /** The store's file or directory. Absent: free space is unknown. */
  readonly path?: string | undefined;
  /** Keeps a ballast file at `path` for a full disk, once `diskSpace` is polled. Default: none. */
  readonly ballast?: BallastOptions;
  readonly errors: StoreErrors;
  /** `false`: no write is synced, regardless of its own `sync` option. */
  readonly sync: boolean;
  readonly logger: LoggerLike;
}

/**
 * The common layer around a storage library: it opens once, validates arguments first, runs operations in order,
 * verifies checksums, and stops writing after a failure whose outcome is unknown.
 *
 * The example is the smallest store, which keeps its records in a `Map`.
 *
 * @example
 * ```ts
 * import { type BatchOp, type RangeOptions, silentLogger } from '@raft/core';
 * import {
 *   BaseStorage,
 *   checksum,
 *   type KeyRange,
 *   type StorageEngine,
 *   type StoredRecord,
 *   StoreErrors,
 * } from '@raft/core/storage';
 *
 * const hex = (key: Uint8Array): string => Buffer.from(key).toString('hex');
 *
 * // The lock. A store that other processes can open needs one of the kernel or of its server.
 * const inUse = new WeakSet<object>();
 *
 * // What is particular to a library: here a `Map`, whose keys sort as hexadecimal text.
 * class MapEngine implements StorageEngine {
 *   constructor(private readonly records: Map<string, StoredRecord>) {}
 *
 *   get(key: Uint8Array): StoredRecord | undefined {
 *     const record = this.records.get(hex(key));
 *     return record && structuredClone(record);
 *   }
 *
 *   getRange({ start, end }: KeyRange, { limit, reverse }: RangeOptions): StoredRecord[] {
 *     const keys = [...this.records.keys()].filter((key) => key >= hex(start) && key < hex(end)).sort();
 *     const chosen = (reverse ? keys.reverse() : keys).slice(0, limit);
 *     return chosen.map((key) => structuredClone(this.records.get(key)!));
 *   }
 *
 *   // All or nothing: nothing in it can fail. With `flush` a real store syncs here.
 *   write(ops: readonly BatchOp[], _flush: boolean): void {
 *     for (const op of ops) {
 *       if (op.type === 'delete') this.records.delete(hex(op.key));
 *       else if (op.type === 'deleteRange') {
 *         for (const { key } of this.getRange(op, {})) this.records.delete(hex(key));
 *       } else {
 *         const key = Uint8Array.from(op.key);
 *         const value = Uint8Array.from(op.value);
 *         this.records.set(hex(key), { key, value, sum: checksum(key, value) });
 *       }
 *     }
 *   }
 *
 *   close(): void {
 *     inUse.delete(this.records);
 *   }
 * }
 *
 * // `BaseStorage` adds the order of calls, the checks of arguments and checksums, and the stop after a failure.
 * export class MapStorage extends BaseStorage<MapEngine> {
 *   constructor(private readonly records: Map<string, StoredRecord>) {
 *     super({ errors: new StoreErrors({ store: 'map storage', place: 'here' }), sync: true, logger: silentLogger });
 *   }
 *
 *   protected async openEngine(): Promise<MapEngine> {
 *     if (inUse.has(this.records)) throw this.errors.inUse();
 *     inUse.add(this.records);
 *     return new MapEngine(this.records);
 *   }
 * }
 * ```
 */
export abstract class BaseStorage<Engine extends StorageEngine>
  extends SessionStorage<OpenEngine<Engine>>
  implements MaintainedStorage
{
  readonly sync: boolean;
  readonly diskSpace?: () => Promise<DiskSpace>;
  readonly allocatedBytes?: () => Promise<number>;
  protected readonly logger: Logger;
  readonly #path: string | undefined;
  readonly #ballast: Ballast | undefined;
  #isPolled = false;

  protected constructor({ errors, sync, logger, path, ballast }: BaseOptions) {
    super(errors);
    this.#path = path;
    if (path !== undefined) this.diskSpace = () => this.#measure(path);
    if (path !== undefined) this.allocatedBytes = () => allocatedBytesAt(path);
    if (path !== undefined && ballast !== undefined) this.#ballast = new Ballast(path, ballast);
    this.logger = toLogger(logger);
    this.sync = sync;
  }

  /** Opens the library, or throws and leaves nothing open. */
  protected abstract openEngine(): Promise<Engine>;

  /** The library in use; `undefined` unless open. */
  protected get engine(): Engine | undefined {
    return this.session?.engine;
  }

  check(): Promise<readonly string[]> {
    return this.whileOpen((session) => session.check());
  }

  compact(): Promise<void> {
    return this.whileOpen((session) => {
      const compact = (): Promise<void> => this.#withRoom(async () => session.engine.compact?.());
      return session.write(() => session.location?.whileReplacing(compact) ?? compact());
    });
  }

  override async close(): Promise<void> {
    // Resize the ballast file once more: the store may have grown since free space was last measured, and the next
    // start may need room in proportion.
    const isDue = this.#isPolled && this.session !== undefined;
    await Promise.all([isDue ? this.#ballast?.adjust() : this.#ballast?.idle, super.close()]);
  }

  protected override openSessionWith(make: () => Promise<OpenEngine<Engine>>): Promise<void> {
    return super.openSessionWith(() =>
      this.#withRoom(make).catch((error: unknown) => {
        throw this.#namingOwner(this.errors.openFailed(error));
      }),
    );
  }

  /** Libraries report a file of another user in many ways, and most do not name it. */
  #namingOwner(error: RaftError): RaftError {
    const { code, message, cause, details, retryable, fatal } = error;
    const advice = this.#path === undefined || details.inUse === true ? undefined : otherOwnerAdvice(this.#path);
    if (advice === undefined) return error;
    return new RaftError(code, `${message}. ${advice}`, { cause, details, retryable, fatal });
  }

  protected async openSession(): Promise<OpenEngine<Engine>> {
    return this.sessionOverEngine(await this.openEngine());
  }

  protected sessionOverEngine(engine: Engine): OpenEngine<Engine> {
    const location = this.#path === undefined ? undefined : new StoreLocation(this.#path, this.errors);
    const session = new OpenEngine(engine, this.errors, this.sync, location);
    if (!this.sync) {
      this.errors.warn(this.logger, 'writes are not synced to disk: a power cut can lose acknowledged writes');
    }
    return session;
  }

  /**
   * Measures the free space, and adjusts the ballast file. A node polls this every second, so only a node's store has a
   * ballast file, and writes do no extra work for it.
   */
  async #measure(path: string): Promise<DiskSpace> {
    this.#isPolled = true;
    this.session?.location?.check();
    const space = await diskSpaceAt(path);
    if (this.session === undefined || this.#ballast === undefined || this.#ballast.isFittedTo(space)) return space;
    await this.#ballast.adjust();
    return diskSpaceAt(path);
  }

  #withRoom<T>(work: () => Promise<T>): Promise<T> {
    return this.#ballast?.lendTo(work) ?? work();
  }
}
