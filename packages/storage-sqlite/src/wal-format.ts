import { readSync } from 'node:fs';
import { readAt } from '@raft/core/storage';

/*
 * SQLite's write-ahead log (sqlite.org/fileformat2.html#walformat), big-endian.
 *   header: magic, version, page size, checkpoint number, two salts, two checksums
 *   frame:  page number, pages of the database (not 0: a commit), the two salts, two checksums, the page
 * A frame's checksums continue those of the frame before. The salts change whenever the log starts over, which begins a new
 * *generation*: frames of older ones stay in the file.
 */
const headerBytes = 32;
const frameHeaderBytes = 24;
const littleEndianMagic = 0x377f0682;

type Pair = readonly [number, number];

export interface WalHeader {
  readonly pageBytes: number;
  readonly isLittleEndian: boolean;
  readonly salts: Pair;
}

const pairAt = (bytes: Buffer, at: number): Pair => [bytes.readUInt32BE(at), bytes.readUInt32BE(at + 4)];

export const isSamePair = (a: Pair, b: Pair): boolean => a[0] === b[0] && a[1] === b[1];

function checksum(bytes: Buffer, [first, second]: Pair, isLittleEndian: boolean): Pair {
  const words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let a = first | 0;
  let b = second | 0;
  for (let at = 0; at < bytes.length; at += 8) {
    a = (a + words.getInt32(at, isLittleEndian) + b) | 0;
    b = (b + words.getInt32(at + 4, isLittleEndian) + a) | 0;
  }
  return [a >>> 0, b >>> 0];
}

/** `undefined` when there is none that SQLite would accept. */
export function readWalHeader(descriptor: number): WalHeader | undefined {
  const bytes = readAt(descriptor, 0, headerBytes);
  if (bytes.length < headerBytes || (bytes.readUInt32BE(0) & ~1) !== littleEndianMagic) return undefined;
  const isLittleEndian = bytes.readUInt32BE(0) === littleEndianMagic;
  if (!isSamePair(checksum(bytes.subarray(0, 24), [0, 0], isLittleEndian), pairAt(bytes, 24))) return undefined;
  return { pageBytes: bytes.readUInt32BE(8), isLittleEndian, salts: pairAt(bytes, 16) };
}

/** Reconstructs a corrupt header from the first frame. */
export function guessWalHeader(descriptor: number, pageBytes: number): WalHeader | undefined {
  const bytes = readAt(descriptor, headerBytes, frameHeaderBytes);
  return bytes.length < frameHeaderBytes ? undefined : { pageBytes, isLittleEndian: true, salts: pairAt(bytes, 8) };
}

interface Frame {
  readonly pageNumber: number;
  readonly page: Buffer;
  readonly isCommit: boolean;
  /** Its salts are right, and its checksums continue those that are stored before it. */
  readonly isValid: boolean;
  /** Neither salt is right: this generation has not written here. */
  readonly isStale: boolean;
}

interface Recovered {
  readonly count: number;
  /** Transactions among the frames that were read. */
  readonly commits: number;
  readonly firstPage: Buffer | undefined;
}

/** The frames of one generation, counted from 0. */
export class WalFrames {
  readonly header: WalHeader;
  readonly #descriptor: number;
  readonly #scratch = Buffer.alloc(frameHeaderBytes);
  #lastGrowth = 1;

  constructor(descriptor: number, header: WalHeader) {
    this.#descriptor = descriptor;
    this.header = header;
  }

  /** The valid frames up to the last commit, which are what SQLite recovers. `from` frames are known to be valid. */
  recover(from = 0): Recovered {
    let result: Recovered = { count: from, commits: 0, firstPage: undefined };
    let firstPage: Buffer | undefined;
    for (let index = from; ; index++) {
      const frame = this.#read(index);
      if (frame?.isValid !== true) return result;
      if (frame.pageNumber === 1) firstPage = frame.page;
      if (frame.isCommit) result = { count: index + 1, commits: result.commits + 1, firstPage };
    }
  }

  /**
   * As `recover(from).count`, in a few small reads. Only for a generation in which no transaction has failed: its frames are
   * then exactly those that carry its salts.
   *
   * @param isOneCommit at most one transaction follows `from`, so the search can end at the first commit frame
   */
  countCommitted(from: number, isOneCommit: boolean): number {
    // Invariant: low ≤ count ≤ high. Most syncs cover about as many frames as the one before, so the search starts there.
    let low = from;
    let high = Number.POSITIVE_INFINITY;
    let index = from + this.#lastGrowth - 1;
    for (let step = 1; low < high; step *= 2) {
      if (this.#hasSalts(index)) {
        low = index + 1;
        if (isOneCommit && this.#scratch.readUInt32BE(4) !== 0) break;
        index += step;
      } else {
        high = index;
        index -= step;
      }
      if (index < low || index >= high) index = Math.floor((low + high) / 2);
    }
    this.#lastGrowth = Math.max(1, low - from);
    return low;
  }

  /**
   * Whether the transaction that begins at `from` is followed by a valid commit, with no stale frame between. A power cut
   * leaves whole blocks unwritten, and with them the header of a frame.
   */
  hasLaterCommit(from: number): boolean {
    let hasEnded = false;
    for (let index = from; ; index++) {
      const frame = this.#read(index);
      if (frame === undefined || frame.isStale) return false;
      if (hasEnded && frame.isCommit && frame.isValid) return true;
      hasEnded ||= frame.isCommit;
    }
  }

  #offsetOf(index: number): number {
    return headerBytes + index * (frameHeaderBytes + this.header.pageBytes);
  }

  #hasSalts(index: number): boolean {
    const length = readSync(this.#descriptor, this.#scratch, 0, frameHeaderBytes, this.#offsetOf(index));
    return length === frameHeaderBytes && isSamePair(pairAt(this.#scratch, 8), this.header.salts);
  }

  #read(index: number): Frame | undefined {
    const { pageBytes, isLittleEndian, salts } = this.header;
    const bytes = readAt(this.#descriptor, this.#offsetOf(index), frameHeaderBytes + pageBytes);
    if (bytes.length < frameHeaderBytes + pageBytes) return undefined;
    const stored = readAt(this.#descriptor, index === 0 ? 24 : this.#offsetOf(index - 1) + 16, 8);
    if (stored.length < 8) return undefined;
    const page = bytes.subarray(frameHeaderBytes);
    const sums = checksum(page, checksum(bytes.subarray(0, 8), pairAt(stored, 0), isLittleEndian), isLittleEndian);
    const found = pairAt(bytes, 8);
    const pageNumber = bytes.readUInt32BE(0);
    return {
      pageNumber,
      page,
      isCommit: bytes.readUInt32BE(4) !== 0,
      isValid: pageNumber !== 0 && isSamePair(found, salts) && isSamePair(sums, pairAt(bytes, 16)),
      isStale: found[0] !== salts[0] && found[1] !== salts[1],
    };
  }
}
