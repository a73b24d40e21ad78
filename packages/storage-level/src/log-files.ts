import { maskedCrc32c } from './crc32c.js';

/*
 * The log of LevelDB, which RocksDB has kept (github.com/google/leveldb, doc/log_format.md): blocks of 32 KiB, and in them
 * pieces with a header of CRC (4 bytes, little-endian, masked), length (2) and type (1). A piece that does not fit into its
 * block goes on in the next; a rest of less than a header is left empty. A manifest has the same form.
 */
const blockBytes = 32_768;
const headerBytes = 7;

/** The types of pieces: a whole record, and its first, a middle and its last part. */
const [whole, first, , last] = [1, 2, 3, 4];

/** A batch begins with its sequence number (8 bytes) and the count of its steps (4). */
const batchHeaderBytes = 12;

/** More steps than a batch can have. */
const maxSequenceGap = 2 ** 28;

const blockEnd = (at: number): number => at - (at % blockBytes) + blockBytes;

/** Where the next piece can begin, after one that ended at `end`. */
const startAfter = (end: number): number => (blockEnd(end) - end < headerBytes ? blockEnd(end) : end);

/** Where the piece at `at` ends, by its own account. */
const endOfPiece = (log: Buffer, at: number): number => at + headerBytes + log.readUInt16LE(at + 4);

function isValid(log: Buffer, at: number): boolean {
  if (at + headerBytes > log.length || log[at + 6] === 0) return false;
  const end = endOfPiece(log, at);
  // The CRC covers the type and what follows the header.
  return end <= Math.min(log.length, blockEnd(at)) && maskedCrc32c(log.subarray(at + 6, end)) === log.readUInt32LE(at);
}

export interface ValidPrefix {
  /** Each as its pieces. */
  readonly records: readonly (readonly Buffer[])[];
  /** Where the last of them ends. */
  readonly length: number;
  /** Where the first invalid piece begins. */
  readonly stoppedAt: number;
}

/** The complete records before the first invalid piece. */
export function validPrefix(log: Buffer): ValidPrefix {
  const records: Buffer[][] = [];
  let pieces: Buffer[] = [];
  let length = 0;
  let at = 0;
  for (; isValid(log, at); at = startAfter(endOfPiece(log, at))) {
    pieces.push(log.subarray(at + headerBytes, endOfPiece(log, at)));
    if (log[at + 6] !== whole && log[at + 6] !== last) continue;
    records.push(pieces);
    pieces = [];
    length = endOfPiece(log, at);
  }
  return { records, length, stoppedAt: at };
}

/**
 * Whether a valid batch begins after an invalid piece. Every write waits for the one before to be synced, so a power cut can
 * only tear the last one: this is corruption, which the libraries pass over without a word.
 */
export function isDamaged(log: Buffer, { records, stoppedAt }: ValidPrefix = validPrefix(log)): boolean {
  const previous = Buffer.concat(records.at(-1) ?? [Buffer.alloc(0)], batchHeaderBytes);
  const sequence = Number(previous.readBigUInt64LE());
  // Every position, since the length of the invalid piece may be what is corrupt.
  for (let at = stoppedAt + 1; at + headerBytes + batchHeaderBytes <= log.length; at++) {
    if (log[at + 6] !== whole && log[at + 6] !== first) continue;
    // A value in the torn batch may look like a piece, but hardly like the batch that is due next.
    const gap = Number(log.readBigUInt64LE(at + headerBytes)) - sequence;
    const isDue = gap > 0 && gap < (records.length === 0 ? Number.MAX_SAFE_INTEGER : maxSequenceGap);
    if (isDue && isValid(log, at)) return true;
  }
  return false;
}
