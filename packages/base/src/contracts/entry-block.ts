import { Buffer } from 'node:buffer';
import { crc32 } from 'node:zlib';
import { RaftError } from './errors.js';
import { newerFormat } from './newer-format.js';

/**
 * The kinds of log entry. Unknown types are rejected, so that a newer leader cannot make an older node skip an entry.
 */
export const EntryType = Object.freeze({
  /** A command of the state machine. */
  normal: 0,
  /** A configuration of the cluster. */
  config: 1,
  /** A new leader's first entry, which commits the entries of earlier terms (thesis 6.4). */
  noop: 2,
  /**
   * An entry that a caller waits for. It is empty, or has one byte that asks the members to keep their state digests at
   * this index.
   */
  barrier: 3,
  /** A command of a client session, or the opening of one. */
  session: 4,
  /** Raises the application version, or wakes the state machine. Needs feature level 3. */
  control: 5,
} as const);

export type EntryTypeName = keyof typeof EntryType;
export type EntryType = (typeof EntryType)[EntryTypeName];

const highestType = EntryType.control;

/** One entry of the log. */
export interface LogEntry {
  readonly index: number;
  readonly term: number;
  readonly type: EntryType;
  /** A view into the block; never changed. */
  readonly data: Uint8Array;
  /** Cluster time in milliseconds, see `AppliedEntry.clusterTime`. */
  readonly clusterTime: number;
  /** The leader's wall clock in milliseconds. Informational. */
  readonly wallTime: number;
  /** W3C `traceparent` of the proposal, or empty. */
  readonly trace: string;
}

/** An entry that has no index yet. */
export interface Proposal {
  readonly type: EntryType;
  readonly data: Uint8Array;
  readonly trace?: string;
}

export interface BlockTimes {
  readonly clusterTime: number;
  readonly wallTime: number;
}

/*
 * Layout, little-endian. Checksum and version stay where they are in every version.
 *    0 u32  CRC-32 of everything after it
 *    4 u8   version
 *    5 u8   1 when an entry has a trace, else 0
 *    6 u16  reserved, 0
 *    8 u64  index of the first entry
 *   16 u64  term of all entries
 *   24 f64  cluster time
 *   32 f64  wall time
 *   40 u32  number of entries
 *   44      entries: u8 type, u8 length of the trace, u32 length of the data, trace, data
 */
const version = 1;
/** Bytes of a block before its entries. */
export const blockHeaderBytes = 44;
const entryHeaderBytes = 6;
const maxTraceBytes = 255;

/** The constructor that `subarray` uses. Calling it directly avoids looking up the underlying memory for each entry. */
const BufferView: new (memory: ArrayBufferLike, start: number, length: number) => Buffer = Reflect.get(
  Buffer,
  Symbol.species,
);

/** Bytes that one entry adds to a block. */
export function entrySize(proposal: Proposal): number {
  return entryHeaderBytes + (proposal.trace?.length ?? 0) + proposal.data.length;
}

/**
 * Consecutive entries of one term as one immutable buffer. The leader encodes it once; the same bytes are sent to every
 * follower and stored in the log.
 */
export class EntryBlock {
  readonly bytes: Buffer;
  readonly firstIndex: number;
  readonly term: number;
  readonly count: number;
  readonly clusterTime: number;
  readonly wallTime: number;
  /** Whether an entry has a trace. */
  readonly traced: boolean;
  /** Cursor of the last entry lookup. A block is applied in consecutive ranges, so the next lookup resumes here. */
  #passed = 0;
  #offset = blockHeaderBytes;
  #isLent = false;

  private constructor(bytes: Buffer) {
    this.bytes = bytes;
    this.firstIndex = readU64(bytes, 8);
    this.term = readU64(bytes, 16);
    this.clusterTime = bytes.readDoubleLE(24);
    this.wallTime = bytes.readDoubleLE(32);
    this.count = bytes.readUInt32LE(40);
    this.traced = bytes[5] === 1;
  }

  get lastIndex(): number {
    return this.firstIndex + this.count - 1;
  }

  get byteLength(): number {
    return this.bytes.length;
  }

  /** False if the bytes were modified after `lend`. */
  get isIntact(): boolean {
    return !this.#isLent || hasValidChecksum(this.bytes);
  }

  /** Encodes one or more proposals as a block that starts at `firstIndex`. */
  static encode(firstIndex: number, term: number, times: BlockTimes, proposals: readonly Proposal[]): EntryBlock {
    let size = blockHeaderBytes;
    for (const proposal of proposals) size += entrySize(proposal);
    const bytes = Buffer.allocUnsafe(size);
    writeHeader(bytes, firstIndex, term, times, proposals.length);
    let offset = blockHeaderBytes;
    for (const { type, data, trace = '' } of proposals) {
      if (trace.length > maxTraceBytes) throw RaftError.internal(`a trace context of ${trace.length} bytes`);
      bytes[offset] = type;
      bytes[offset + 1] = trace.length;
      bytes.writeUInt32LE(data.length, offset + 2);
      offset += entryHeaderBytes;
      if (trace.length > 0) {
        bytes[5] = 1;
        offset += bytes.write(trace, offset, 'latin1');
      }
      bytes.set(data, offset);
      offset += data.length;
    }
    bytes.writeUInt32LE(crc32(bytes.subarray(4)), 0);
    return new EntryBlock(bytes);
  }

  /**
   * Reads a block that came from a disk or a peer, without copying it: the caller does not change `bytes` afterwards.
   * Throws `RAFT_STORAGE_CORRUPT` when the checksum or the structure is wrong, and `RAFT_UNSUPPORTED_VERSION` when the
   * block is intact and of a newer format.
   */
  static decode(bytes: Uint8Array): EntryBlock {
    const buffer = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    if (buffer.length < blockHeaderBytes) throw corrupt(`it has ${buffer.length} bytes, fewer than its header`);
    if (!hasValidChecksum(buffer)) throw corrupt('its checksum does not match');
    if (buffer[4]! > version) throw newerFormat(`a log block has version ${buffer[4]}`);
    if (buffer[4] !== version) throw corrupt(`version ${buffer[4]} is unknown; expected version ${version}`);
    const block = new EntryBlock(buffer);
    block.checkStructure();
    return block;
  }

  private checkStructure(): void {
    if (this.count === 0 || this.firstIndex < 1 || !Number.isSafeInteger(this.lastIndex)) throw corrupt('it is empty');
    let offset = blockHeaderBytes;
    for (let i = 0; i < this.count; i++) {
      if (offset + entryHeaderBytes > this.bytes.length) throw corrupt('an entry ends past the block');
      if (this.bytes[offset]! > highestType) throw newerFormat(`a log entry has type ${this.bytes[offset]}`);
      offset = this.entryEnd(offset);
    }
    if (offset !== this.bytes.length) throw corrupt('its entries do not fill it');
  }

  /**
   * The entries from `from` to `to`, both within the block. With `copy`, modifying their data does not affect the
   * block.
   */
  entries(from = this.firstIndex, to = this.lastIndex, copy = false): LogEntry[] {
    const result: LogEntry[] = [];
    const bytes = copy ? Buffer.from(this.payload(from, to)) : this.bytes;
    const { buffer, byteOffset } = bytes;
    let offset = copy ? 0 : this.offsetOf(from);
    for (let index = from; index <= to; index++) {
      const traceStart = offset + entryHeaderBytes;
      const traceEnd = traceStart + bytes[offset + 1]!;
      const end = traceEnd + bytes.readUInt32LE(offset + 2);
      result.push({
        index,
        term: this.term,
        type: bytes[offset] as EntryType,
        data: new BufferView(buffer, byteOffset + traceEnd, end - traceEnd),
        clusterTime: this.clusterTime,
        wallTime: this.wallTime,
        trace: traceEnd === traceStart ? '' : bytes.toString('latin1', traceStart, traceEnd),
      });
      offset = end;
    }
    return result;
  }

  /** The entries without a copy, for code that may change their data. From now on, check `isIntact` before using the bytes. */
  lend(from: number, to: number): LogEntry[] {
    this.#isLent = true;
    return this.entries(from, to);
  }

  /** The bytes of the entries from `from` to `to`, independent of block boundaries. */
  payload(from: number, to: number): Buffer {
    const start = this.offsetOf(from);
    return this.bytes.subarray(start, to === this.lastIndex ? this.byteLength : this.offsetOf(to + 1));
  }

  /** Whether an entry of `type` is in the block: cheaper than decoding it. */
  has(type: EntryType): boolean {
    let offset = blockHeaderBytes;
    for (let i = 0; i < this.count; i++) {
      if (this.bytes[offset] === type) return true;
      offset = this.entryEnd(offset);
    }
    return false;
  }

  /** The entries from `from` to `to`, both within the block, as a block. Returns this block for the full range. */
  slice(from: number, to: number): EntryBlock {
    if (from === this.firstIndex && to === this.lastIndex) return this;
    const start = this.offsetOf(from);
    let end = start;
    let traced = 0;
    for (let index = from; index <= to; index++) {
      if (this.bytes[end + 1]! > 0) traced = 1;
      end = this.entryEnd(end);
    }
    const bytes = Buffer.allocUnsafe(blockHeaderBytes + end - start);
    writeHeader(bytes, from, this.term, this, to - from + 1);
    bytes[5] = traced;
    bytes.set(this.bytes.subarray(start, end), blockHeaderBytes);
    bytes.writeUInt32LE(crc32(bytes.subarray(4)), 0);
    return new EntryBlock(bytes);
  }

  /** The longest slice from `from` that fits the limits, with at least one entry. */
  within(from: number, maxEntries: number, maxBytes: number): EntryBlock {
    if (from === this.firstIndex && this.count <= maxEntries && this.byteLength <= maxBytes) return this;
    const last = Math.min(this.lastIndex, from + maxEntries - 1);
    const start = this.offsetOf(from);
    let to = from;
    for (let end = this.entryEnd(start); to < last; to++) {
      end = this.entryEnd(end);
      if (blockHeaderBytes + end - start > maxBytes) break;
    }
    return this.slice(from, to);
  }

  private offsetOf(index: number): number {
    const before = index - this.firstIndex;
    if (before < this.#passed) {
      this.#passed = 0;
      this.#offset = blockHeaderBytes;
    }
    for (; this.#passed < before; this.#passed++) this.#offset = this.entryEnd(this.#offset);
    return this.#offset;
  }

  private entryEnd(offset: number): number {
    return offset + entryHeaderBytes + this.bytes[offset + 1]! + this.bytes.readUInt32LE(offset + 2);
  }
}

function hasValidChecksum(bytes: Buffer): boolean {
  return crc32(bytes.subarray(4)) === bytes.readUInt32LE(0);
}

function writeHeader(bytes: Buffer, firstIndex: number, term: number, times: BlockTimes, count: number): void {
  bytes.writeUInt32LE(version, 4);
  writeU64(bytes, firstIndex, 8);
  writeU64(bytes, term, 16);
  bytes.writeDoubleLE(times.clusterTime, 24);
  bytes.writeDoubleLE(times.wallTime, 32);
  bytes.writeUInt32LE(count, 40);
}

function writeU64(bytes: Buffer, value: number, offset: number): void {
  bytes.writeUInt32LE(value >>> 0, offset);
  bytes.writeUInt32LE(Math.floor(value / 2 ** 32), offset + 4);
}

function readU64(bytes: Buffer, offset: number): number {
  return bytes.readUInt32LE(offset) + bytes.readUInt32LE(offset + 4) * 2 ** 32;
}

function corrupt(what: string): RaftError {
  return new RaftError('RAFT_STORAGE_CORRUPT', `a block of log entries is corrupt: ${what}`);
}
