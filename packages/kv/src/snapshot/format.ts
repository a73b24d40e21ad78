import { crc32 } from 'node:zlib';
import { RaftError } from '@raft/base';

/**
 * A snapshot's bytes, integers little-endian:
 *
 *     magic     8     "RAFTKV", 0, format version
 *     blocks    …     each: length of the payload (u32), checksum (u32), payload
 *     end      16     length 0 (u32), checksum (u32), number of records (u64)
 *
 * A payload is a run of records, which `version-1.ts` and `records.ts` describe. A block ends with the first record
 * that makes it `blockBytes` or more, so that the bytes follow from the content alone.
 *
 * A checksum is the CRC-32 of the length and the payload (at the end: of the length and the count) that continues the
 * one before it: a block that is corrupt, missing, repeated or out of place breaks the chain.
 */
export const signature = Buffer.from('RAFTKV\0', 'latin1');
/** Begins a snapshot of `@raft/node` that has the map and other state machines. */
export const withMachinesMagic = Buffer.from('RAFTSET1');
export const blockBytes = 64 * 1024;
/** The size of a block's header: its length and its checksum, four bytes each. */
export const blockHeaderBytes = 8;
/** The size of the record count at the end of a snapshot. */
export const trailerBytes = 8;

const twoTo32 = 2 ** 32;

export function writeU64(buffer: Buffer, value: number, offset: number): void {
  buffer.writeUInt32LE(value % twoTo32, offset);
  buffer.writeUInt32LE(Math.floor(value / twoTo32), offset + 4);
}

/** May exceed the safe integer range if the bytes are corrupt. */
export function readU64(buffer: Buffer, offset: number): number {
  return buffer.readUInt32LE(offset + 4) * twoTo32 + buffer.readUInt32LE(offset);
}

/** The checksum of a block, excluding its checksum field. */
export function checksumOf(block: Buffer, previousChecksum: number): number {
  return crc32(block.subarray(blockHeaderBytes), crc32(block.subarray(0, 4), previousChecksum));
}

export function corrupt(how: string): RaftError {
  const message = `the snapshot of the key-value map is corrupt: ${how}. Nothing was changed; restore another snapshot`;
  return new RaftError('RAFT_SNAPSHOT_FAILED', message, { retryable: false });
}
