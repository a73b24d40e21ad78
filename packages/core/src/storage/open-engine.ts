import { setImmediate as nextTurn } from 'node:timers/promises';
import { type BatchOp, type KeyValue, RaftError, type RangeOptions } from '@raft/base';
import { checkBatch, checkKey, checkLimit, checkRange } from './arguments.js';
import { checksum } from './checksum.js';
import type { StorageEngine, StoredRecord } from './engine.js';
import { hex, type StoreErrors } from './errors.js';
import type { StoreLocation } from './location.js';
import { chainResult, type MaybePromise, translateErrors } from './maybe-promise.js';
import { SerialQueue } from './serial-queue.js';

/** Records read at once by `check`; they may be large. */
const recordsPerPiece = 32;

/** A range end that sorts after every valid key, since keys have at most 1,024 bytes. */
const aboveAllKeys = new Uint8Array(1025).fill(0xff);

const isIntact = ({ key, value, sum }: StoredRecord): boolean => sum === checksum(key, value);

const damage = ({ key }: StoredRecord): string =>
  `the record with key ${hex(key)} is corrupt: its checksum does not match`;

/** An open engine. Runs operations one at a time, in order, and stops writing after a failed write. */
export class OpenEngine<Engine extends StorageEngine> {
  readonly engine: Engine;
  /** Undefined for a store without files. */
  readonly location: StoreLocation | undefined;
  readonly #errors: StoreErrors;
  /** `false`: no write is synced. */
  readonly #mayFlush: boolean;
  readonly #queue = new SerialQueue();
  /** Something was written that may not be durable yet. */
  #hasUnsynced = false;
  #isClosing = false;
  /** The error of a write whose outcome is unknown. */
  #failure: RaftError | undefined;

  constructor(engine: Engine, errors: StoreErrors, mayFlush: boolean, location?: StoreLocation) {
    this.location = location;
    this.engine = engine;
    this.#errors = errors;
    this.#mayFlush = mayFlush;
  }

  get(key: Uint8Array): Promise<Uint8Array | undefined> {
    checkKey(key, this.#errors);
    return this.read((engine) => chainResult(engine.get(key), (record) => record && this.#verified(record).value));
  }

  getRange(start: Uint8Array, end: Uint8Array, options: RangeOptions): Promise<KeyValue[]> {
    checkRange(start, end, this.#errors);
    checkLimit(options, this.#errors);
    return this.read((engine) =>
      chainResult(engine.getRange({ start, end }, options), (records) =>
        records.map((record) => this.#verified(record)),
      ),
    );
  }

  batch(ops: readonly BatchOp[], sync: boolean): Promise<void> {
    const size = checkBatch(ops, this.#errors);
    const flush = sync && this.#mayFlush;
    return this.write((engine) => {
      if (ops.length === 0 && !(flush && this.#hasUnsynced)) return;
      return chainResult(engine.write(ops, flush, size), () => {
        this.#hasUnsynced = !flush;
      });
    });
  }

  /** Queues a read. */
  read<T>(task: (engine: Engine) => MaybePromise<T>): Promise<T> {
    return this.#queue.run(() =>
      translateErrors(
        () => task(this.engine),
        (error) => this.#errors.failed(error),
      ),
    );
  }

  /** Queues a write. It is rejected if an earlier write failed. */
  write(task: (engine: Engine) => MaybePromise<void>): Promise<void> {
    return this.#queue.run(() => {
      if (this.#failure !== undefined) throw this.#errors.poisoned(this.#failure);
      return translateErrors(
        () => {
          this.location?.check();
          return task(this.engine);
        },
        (error) => this.#writeFailed(error),
      );
    });
  }

  /**
   * Runs the library's integrity check, and verifies every record's checksum. Returns one sentence per problem found.
   */
  async check(): Promise<string[]> {
    const problems = [...(await this.#findings(async (engine) => (await engine.check?.()) ?? []))];
    let start: Uint8Array | undefined = new Uint8Array(0);
    while (start !== undefined) {
      const piece: Uint8Array = start;
      start = undefined;
      const found = await this.#findings(async (engine) => {
        const records = await engine.getRange({ start: piece, end: aboveAllKeys }, { limit: recordsPerPiece });
        const last = records.at(-1);
        start = last && Uint8Array.of(...last.key, 0);
        return records.filter((record) => !isIntact(record)).map(damage);
      });
      if (this.#isClosing) throw this.#errors.refused('it was closed during verification: verify it again');
      problems.push(...found);
      // Yield to the event loop, since the library may be synchronous.
      await nextTurn();
    }
    return problems;
  }

  close(): Promise<void> {
    this.#isClosing = true;
    return this.read((engine) => engine.close());
  }

  /** The problems that a check found, or its error message. */
  async #findings(inspect: (engine: Engine) => Promise<readonly string[]>): Promise<readonly string[]> {
    const [result] = await Promise.allSettled([this.read(inspect)]);
    return result.status === 'fulfilled' ? result.value : [RaftError.from(result.reason).message];
  }

  #verified(record: StoredRecord): KeyValue {
    if (!isIntact(record)) throw this.#errors.corrupt(damage(record), undefined, hex(record.key));
    return { key: record.key, value: record.value };
  }

  /** Any failure except `RAFT_STORAGE_UNAVAILABLE`, which leaves the store unchanged, blocks all later writes. */
  #writeFailed(error: unknown): RaftError {
    const explanation = this.#errors.failed(error);
    if (explanation.code !== 'RAFT_STORAGE_UNAVAILABLE') this.#failure = explanation;
    return explanation;
  }
}
