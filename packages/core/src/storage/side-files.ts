import {
  closeSync,
  constants,
  copyFileSync,
  existsSync,
  fsyncSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import type { LoggerLike } from '@raft/base';
import { otherOwnerAdvice } from '@raft/base/internal';
import { syncDirectory, syncFile } from './claim.js';
import type { StoreErrors } from './errors.js';

/*
 * The sync mark, little-endian. It lies within one sector, so a power cut leaves the old one or the new one.
 *   0    4  `RSM1`: name and format
 *   4  120  15 numbers (float64), whose meaning is the store's
 * 124    4  CRC-32 of all that
 */
const magic = Buffer.from('RSM1');
const fieldsAt = 4;
const fieldCount = 15;
const sumAt = 124;

export interface SideFilesOptions {
  /** The path of the sync mark, a small file that records how far the store's data were synced. */
  readonly mark: string;
  /** The file whose existence says that writes were lost. */
  readonly lost: string;
  readonly errors: StoreErrors;
  readonly logger: LoggerLike;
}

/**
 * What a store keeps apart from its data in order to tell lost writes from a torn tail (the persist record of Alagappan et
 * al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST '18).
 *
 * The sync mark says how far the data were synced. It is written after a sync has completed and is not synced itself, so it
 * is a lower bound: data that end before it have lost writes. A stale, corrupt or missing mark only detects less.
 */
export class SideFiles {
  readonly #options: SideFilesOptions;
  readonly #bytes = Buffer.alloc(sumAt + 4);
  readonly #view = new DataView(this.#bytes.buffer, this.#bytes.byteOffset);
  readonly #summed = this.#bytes.subarray(0, sumAt);
  #descriptor: number | undefined;
  #hasWarned = false;

  constructor(options: SideFilesOptions) {
    this.#options = options;
    magic.copy(this.#bytes);
  }

  /** Whether lost writes were detected, and `acceptLoss` has not been called since. */
  get hasPendingLoss(): boolean {
    return existsSync(this.#options.lost);
  }

  /**
   * Reads the numbers in the sync mark, whose meaning each store defines. Returns `undefined` if the file is missing,
   * corrupt or of another format.
   */
  readMark(): number[] | undefined {
    let bytes: Buffer;
    try {
      bytes = readFileSync(this.#options.mark);
    } catch {
      return undefined;
    }
    if (bytes.length < this.#bytes.length || !magic.equals(bytes.subarray(0, magic.length))) return undefined;
    if (crc32(bytes.subarray(0, sumAt)) !== bytes.readUInt32LE(sumAt)) return undefined;
    return Array.from({ length: fieldCount }, (_, field) => bytes.readDoubleLE(fieldsAt + 8 * field));
  }

  /** Overwrites the mark with what `describe` returns. Never throws: the write that it describes has succeeded. */
  writeMark(describe: () => readonly number[], options?: { readonly sync?: boolean }): void {
    try {
      const fields = describe();
      for (let field = 0; field < fieldCount; field++) {
        this.#view.setFloat64(fieldsAt + 8 * field, fields[field] ?? 0, true);
      }
      this.#view.setUint32(sumAt, crc32(this.#summed), true);
      this.#store(options?.sync === true);
    } catch (error) {
      const { errors, logger, mark } = this.#options;
      if (this.#hasWarned) return;
      this.#hasWarned = true;
      const problem = `cannot update ${mark}; lost writes may go unnoticed`;
      const advice = otherOwnerAdvice(mark);
      errors.warn(logger, advice === undefined ? problem : `${problem}. ${advice}`, error);
    }
  }

  /**
   * Call when the data file is missing or empty. Throws if leftover files show that the store has held data before.
   * `others` lists the library's own leftover files.
   */
  assertNew(data: string, others: readonly string[] = []): void {
    const { mark, lost, errors } = this.#options;
    if (others.length === 0 && this.readMark() === undefined && !this.hasPendingLoss) return;
    const left = [...others, ...[mark, lost].filter((file) => existsSync(file))].join(', ');
    throw errors.make(
      'RAFT_STORAGE_CORRUPT',
      `${data} is missing or empty, but this store has held data. Put the file back. ` +
        `To start with an empty store instead, also move aside: ${left}`,
    );
  }

  /**
   * Throws if the store has lost synced writes. `loss` describes what was just found missing, if anything. With
   * `allowsLoss`, the loss is recorded in a file instead. Call it before the library's crash recovery, which destroys
   * the evidence.
   */
  checkLoss(loss: string | undefined, allowsLoss: boolean): void {
    const { lost, errors } = this.#options;
    const what = loss ?? (this.hasPendingLoss ? `a loss was found earlier (see ${lost})` : undefined);
    if (what === undefined) return;
    if (!allowsLoss) {
      throw errors.make(
        'RAFT_STORAGE_CORRUPT',
        `synced writes may be missing: ${what}. If files of the store were moved, put them back. ` +
          'Otherwise check the disk, and start the node while the other members are running: it is repaired from them',
        { details: { lostWrites: true } },
      );
    }
    if (loss !== undefined) writeFileSync(lost, `${loss}\n`, { mode: 0o600, flag: 'a' });
    syncFile(lost);
  }

  /** Keeps a durable copy of a file that recovery is about to shorten or remove. */
  keepCopy(file: string): void {
    if (!existsSync(file)) return;
    const copy = `${file}.corrupt-${Date.now()}`;
    copyFileSync(file, copy);
    syncFile(copy);
  }

  /**
   * Durably removes the record of lost writes, so that the store opens normally again. `writeMark` must already have
   * been called for the store's current contents.
   */
  acceptLoss(): void {
    if (!this.hasPendingLoss) return;
    // Write the sync mark first: the old mark would report the same loss again.
    this.#store(true);
    rmSync(this.#options.lost);
    syncDirectory(dirname(this.#options.lost));
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  #store(sync: boolean): void {
    this.#descriptor ??= openSync(this.#options.mark, constants.O_RDWR | constants.O_CREAT, 0o600);
    writeSync(this.#descriptor, this.#bytes, 0, this.#bytes.length, 0);
    if (!sync) return;
    fsyncSync(this.#descriptor);
    syncDirectory(dirname(this.#options.mark));
  }
}
