import { existsSync } from 'node:fs';
import { readAt, type SideFiles } from '@raft/core/storage';
import { FileHeader, fileHeaderBytes } from './file-header.js';
import { encodeMark, type SyncMark } from './sync-mark.js';
import { isSamePair, readWalHeader, WalFrames } from './wal-format.js';
import type { WriteAheadLog } from './write-ahead-log.js';

/**
 * Keeps the sync mark up to date.
 *
 * A frame count cannot distinguish a deleted log from a checkpointed one, since another program may checkpoint without
 * updating the mark. So each generation of the log raises the epoch in the database header before its first write. The
 * file has that epoch exactly when the generation has been checkpointed into it.
 */
export class SyncTracker {
  readonly #sideFiles: SideFiles;
  readonly #database: number;
  readonly #log: WriteAheadLog;
  #header: FileHeader;
  /** `undefined` until it is raised for the current generation. */
  #epoch: number | undefined;
  #generation: WalFrames | undefined;
  #frames = 0;
  /** Only the first write after a checkpoint begins a generation. */
  #isGenerationKnown = false;
  /** A failed transaction may have left frames behind the last commit: from then on frames are verified. */
  #hasFailed = false;
  /** Transactions that follow `#frames` and are known to have written. The mark counts them, which saves reading the log. */
  #commits = 0;
  /** An upper bound on the transactions that follow those. */
  #uncounted = 0;

  /** @param database a descriptor of the database file, whose log is empty */
  constructor(sideFiles: SideFiles, database: number, log: WriteAheadLog) {
    this.#sideFiles = sideFiles;
    this.#database = database;
    this.#log = log;
    this.#header = this.#readHeader();
    sideFiles.writeMark(() => this.#describe('open'), { sync: true });
  }

  get needsEpoch(): boolean {
    return this.#epoch === undefined;
  }

  epochRaised(epoch: number): void {
    this.#epoch = epoch;
    this.#uncounted += 2;
  }

  /** Call before a checkpoint: the next write may begin a new generation. */
  checkpointing(): void {
    this.#epoch = undefined;
    this.#isGenerationKnown = false;
    this.#uncounted = Number.POSITIVE_INFINITY;
  }

  /** @param hasWritten the transaction has certainly added a frame: one that changes no page adds none */
  committed(hasWritten = false): void {
    if (hasWritten && this.#uncounted === 0 && !this.#hasFailed) this.#commits++;
    else this.#uncounted++;
  }

  /** Call before a sync. Counting the frames costs half as much now, while they are in the processor's cache. */
  syncing(): void {
    if (this.#uncounted === 0) return;
    try {
      this.#countWrittenFrames();
    } catch {
      // `synced` tries again and reports the error.
    }
  }

  transactionFailed(): void {
    this.#hasFailed = true;
  }

  /** Every commit so far is durable. */
  synced(): void {
    this.#sideFiles.writeMark(this.#describeSynced);
  }

  /** Every commit so far is in the database file, and durable. */
  checkpointed(): void {
    this.#sideFiles.writeMark(() => {
      this.#header = this.#readHeader();
      this.#countFrames();
      return this.#describe('backfilled');
    });
  }

  /** Call after the connection is closed. SQLite leaves the log when it could not checkpoint it: then the mark stays. */
  closed(): void {
    if (existsSync(this.#log.path)) return;
    this.#sideFiles.writeMark(() => {
      const { epoch, changeCounter } = this.#readHeader();
      return encodeMark({ state: 'closed', epoch, changeCounter, salts: [0, 0], frames: 0, commits: 0 });
    });
  }

  readonly #describeSynced = (): number[] => {
    if (this.#uncounted > 0) this.#countWrittenFrames();
    return this.#describe('open');
  };

  #countWrittenFrames(): void {
    this.#countFrames();
    this.#isGenerationKnown = true;
  }

  #findGeneration(): void {
    const header = readWalHeader(this.#log.descriptor);
    if (header === undefined || !isSamePair(header.salts, this.#generation?.header.salts ?? [-1, -1])) {
      this.#generation = header && new WalFrames(this.#log.descriptor, header);
      this.#frames = 0;
      this.#commits = 0;
    }
  }

  #countFrames(): void {
    if (!this.#isGenerationKnown) this.#findGeneration();
    if (this.#generation === undefined) return;
    if (this.#hasFailed) this.#frames = this.#generation.recover(this.#frames).count;
    else this.#frames = this.#generation.countCommitted(this.#frames, this.#commits + this.#uncounted === 1);
    this.#commits = 0;
    this.#uncounted = 0;
  }

  #describe(state: SyncMark['state']): number[] {
    const { epoch, changeCounter } = this.#header;
    const salts = this.#generation?.header.salts ?? [0, 0];
    return encodeMark({
      state,
      epoch: this.#epoch ?? epoch,
      changeCounter,
      salts,
      frames: this.#frames,
      commits: this.#commits,
    });
  }

  #readHeader(): FileHeader {
    return new FileHeader(readAt(this.#database, 0, fileHeaderBytes));
  }
}
