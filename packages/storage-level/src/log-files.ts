import { maskedCrc32c } from './crc32c.js';

/*
 * The log format of LevelDB and RocksDB (github.com/google/leveldb, doc/log_format.md): 32 KiB blocks of fragments
 * ("pieces" here), each with a header of CRC (4 bytes, little-endian, masked), length (2) and type (1). A record that
 * does not fit continues in the next block; a remainder smaller than a header is left empty. Manifests use the same
 * format.
 */
const blockBytes = 32_768;
const headerBytes = 7;

/** The piece types: a full record, or its first or last part. Type 3 is a part in the middle. */
const whole = 1;
const first = 2;
const last = 4;

/** A batch begins with its sequence number (8 bytes) and the count of its steps (4). */
const batchHeaderBytes = 12;

/** More steps than a batch can have. */
const maxSequenceGap = 2 ** 28;

const blockEnd = (at: number): number => at - (at % blockBytes) + blockBytes;

/** Where the next piece can begin, after one that ended at `end`. */
const startAfter = (end: number): number => (blockEnd(end) - end < headerBytes ? blockEnd(end) : end);

/** Where the piece at `at` ends, according to its header. */
const endOfPiece = (log: Buffer, at: number): number => at + headerBytes + log.readUInt16LE(at + 4);

function isValid(log: Buffer, at: number): boolean {
  if (at + headerBytes > log.length || log[at + 6] === 0) return false;
  const end = endOfPiece(log, at);
  // The CRC covers the type and what follows the header.
  return end <= Math.min(log.length, blockEnd(at)) && maskedCrc32c(log.subarray(at + 6, end)) === log.readUInt32LE(at);
}

export interface ValidPrefix {
  /** Each record as a list of its pieces. */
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
 * Whether a valid batch follows an invalid piece. Each write waits for the previous one's sync, so a power cut can only
 * tear the last. Anything else is corruption, which the libraries skip silently.
 */
export function isCorrupt(log: Buffer, { records, stoppedAt }: ValidPrefix = validPrefix(log)): boolean {
  const previous = Buffer.concat(records.at(-1) ?? [Buffer.alloc(0)], batchHeaderBytes);
  const sequence = Number(previous.readBigUInt64LE());
  // Every position, since the length of the invalid piece may be what is corrupt.
  for (let at = stoppedAt + 1; at + headerBytes + batchHeaderBytes <= log.length; at++) {
    if (log[at + 6] !== whole && log[at + 6] !== first) continue;
    // A value in the torn batch may look like a piece, but is unlikely to have the next sequence number.
    const gap = Number(log.readBigUInt64LE(at + headerBytes)) - sequence;
    const isDue = gap > 0 && gap < (records.length === 0 ? Number.MAX_SAFE_INTEGER : maxSequenceGap);
    if (isDue && isValid(log, at)) return true;
  }
  return false;
}
