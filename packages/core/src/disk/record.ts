import { Buffer } from 'node:buffer';
import { crc32 } from 'node:zlib';
import { type BatchOp, RaftError, type Storage } from '@raft/base';
import { newerFormat } from '@raft/base/internal';
import type { LogPosition } from '../log/terms.js';

/** Prefixes the payload with its CRC-32, so that corruption is detected. */
export function frame(payload: Uint8Array): Buffer {
  const record = Buffer.allocUnsafe(4 + payload.length);
  record.writeUInt32LE(crc32(payload), 0);
  record.set(payload, 4);
  return record;
}

/** The payload of a framed record, without a copy; null if it is corrupt. */
export function unframe(record: Uint8Array): Buffer | null {
  const buffer = Buffer.from(record.buffer, record.byteOffset, record.byteLength);
  const payload = buffer.subarray(4);
  return buffer.length < 4 || crc32(payload) !== buffer.readUInt32LE(0) ? null : payload;
}

export function encodeRecord(value: unknown): Buffer {
  return frame(Buffer.from(JSON.stringify(value)));
}

/** A record template with room for the checksum, and for two safe integers: JSON allows blanks before a number. */
const blankPosition = Buffer.from(`sum:{"index":${' '.repeat(16)},"term":${' '.repeat(16)}}`);
const indexEnd = blankPosition.indexOf(',');

/** A record for `decodeRecord`, built without a string because every log write needs one. */
export function encodePosition({ index, term }: LogPosition): Buffer {
  const record = Buffer.allocUnsafe(blankPosition.length);
  record.set(blankPosition);
  writeDigits(record, index, indexEnd);
  writeDigits(record, term, record.length - 1);
  record.writeUInt32LE(crc32(record.subarray(4)), 0);
  return record;
}

function writeDigits(record: Buffer, value: number, end: number): void {
  record[end - 1] = 0x30 + (value % 10);
  if (value >= 10) writeDigits(record, Math.floor(value / 10), end - 1);
}

/** The batch operation that writes a record. */
export function setRecord(key: Uint8Array, value: unknown): BatchOp {
  return { type: 'set', key, value: encodeRecord(value) };
}

/** The inverse of `encodeRecord`; a valid checksum vouches for the shape. Null if the record is corrupt. */
export function decodeRecord<T>(record: Uint8Array): T | null {
  const payload = unframe(record);
  if (payload === null) return null;
  try {
    return JSON.parse(payload.toString('utf8')) as T;
  } catch {
    throw newerFormat('a stored record has an encoding');
  }
}

/** Reads a record: null if it is corrupt, undefined if it is missing. */
export async function readRecord<T>(storage: Pick<Storage, 'get'>, key: Uint8Array): Promise<T | null | undefined> {
  try {
    const record = await storage.get(key);
    return record === undefined ? undefined : decodeRecord<T>(record);
  } catch (error) {
    // A storage that verifies its own checksums reports corruption by throwing.
    if (isCorruption(error)) return null;
    throw error;
  }
}

export function isCorruption(error: unknown): error is RaftError {
  return error instanceof RaftError && error.code === 'RAFT_STORAGE_CORRUPT';
}

export function corruptRecord(storage: Storage, record: string, cause?: unknown): RaftError {
  return corruptionError(
    storage,
    record,
    'If other members are intact, move this data directory aside and run replaceNode() for it; otherwise restore a backup, or copy the directory and then keep what is readable with recoverCluster()',
    cause,
  );
}

/**
 * The error for an entry that a running node has lost and cannot fetch. The node must restart, because it may retract
 * an acknowledgement only in a new boot.
 */
export function lostEntry(storage: Storage, index: number): RaftError {
  return corruptionError(
    storage,
    `log entry ${index}`,
    'Start the node again: the leader then resends the missing entries',
  );
}

function corruptionError(storage: Storage, record: string, next: string, cause?: unknown): RaftError {
  const store = storage.name ?? "this node's storage";
  const what = `${store}: the record '${record}' is corrupt or missing. Nothing was dropped or changed`;
  return new RaftError('RAFT_STORAGE_CORRUPT', `${what}. ${next}`, { cause, details: { store, record } });
}
