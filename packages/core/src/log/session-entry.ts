import { EntryType, type LogEntry } from '@raft/base';
import { newerFormat } from '@raft/base/internal';

/** The content of a session entry: the only input to deduplication, so every node decides alike. */
export interface SessionRequest {
  /** 1 to 128 printable ASCII characters without spaces. */
  readonly id: string;
  /** Milliseconds of cluster time after which an idle session expires, from this entry on. */
  readonly ttlMs: number;
  /** The session owner: identifies the `ClientSession`; 0 for a caller that assigns sequence numbers itself. */
  readonly holder: number;
  /** The command's sequence number, from 1; 0 opens the session for `holder`. */
  readonly sequence: number;
  /** The client has received all responses up to this sequence number. */
  readonly acknowledged: number;
  readonly command: Uint8Array;
  /**
   * If true, the session table remembers evicted sessions for their whole time to live, from this entry on. Encoded as
   * entry version 2, which needs feature level 2.
   */
  readonly keepsEvicted?: boolean;
  /**
   * If true, the command is rejected when a later one of its session was applied first. Encoded as entry version 3,
   * which needs feature level 4 and cannot also express `keepsEvicted`.
   */
  readonly inOrder?: boolean;
}

/*
 * The data of a session entry, little-endian:
 *    0 u8   version
 *    1 u48  time to live
 *    7 u48  holder
 *   13 u48  sequence
 *   19 u48  acknowledged
 *   25 u8   length of the id
 *   26      id, command
 */
const version = 1;
const keepsEvictedVersion = 2;
const inOrderVersion = 3;
const headerBytes = 26;

/** Exclusive upper bound of owners and sequence numbers. */
export const sequenceLimit = 2 ** 48;

export function encodeRequest({
  id,
  ttlMs,
  holder,
  sequence,
  acknowledged,
  command,
  keepsEvicted,
  inOrder,
}: SessionRequest): Buffer {
  const bytes = Buffer.allocUnsafe(headerBytes + id.length + command.length);
  bytes[0] = keepsEvicted === true ? keepsEvictedVersion : version;
  if (inOrder === true) bytes[0] = inOrderVersion;
  bytes.writeUIntLE(Math.min(Math.ceil(ttlMs), sequenceLimit - 1), 1, 6);
  bytes.writeUIntLE(holder, 7, 6);
  bytes.writeUIntLE(sequence, 13, 6);
  bytes.writeUIntLE(acknowledged, 19, 6);
  bytes[25] = id.length;
  bytes.write(id, headerBytes, 'latin1');
  bytes.set(command, headerBytes + id.length);
  return bytes;
}

/** Throws `RAFT_UNSUPPORTED_VERSION` for the data of a session entry of a newer format. */
export function checkRequestVersion(data: Uint8Array): void {
  const found = data[0] ?? 0;
  if (found < version || found > inOrderVersion) throw newerFormat(`a session entry has version ${found}`);
}

/**
 * The id in the last decoded entry. Entries of one session often follow each other, and reusing the string saves a copy
 * and a hash.
 */
let lastId = '';

function idIn(bytes: Buffer, end: number): string {
  let isSame = lastId.length === end - headerBytes;
  for (let at = headerBytes; isSame && at < end; at++) isSame = bytes[at] === lastId.charCodeAt(at - headerBytes);
  if (!isSame) lastId = bytes.toString('latin1', headerBytes, end);
  return lastId;
}

export function decodeRequest(data: Uint8Array): SessionRequest {
  const bytes = Buffer.isBuffer(data) ? data : Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  checkRequestVersion(bytes);
  const end = headerBytes + bytes[25]!;
  const request = {
    id: idIn(bytes, end),
    ttlMs: bytes.readUIntLE(1, 6),
    holder: bytes.readUIntLE(7, 6),
    sequence: bytes.readUIntLE(13, 6),
    acknowledged: bytes.readUIntLE(19, 6),
    command: bytes.subarray(end),
  };
  if (bytes[0] === inOrderVersion) return Object.assign(request, { inOrder: true });
  return bytes[0] === keepsEvictedVersion ? Object.assign(request, { keepsEvicted: true }) : request;
}

/** The size of the command in a session entry. */
export function commandBytesOf(data: Uint8Array): number {
  return data.length - headerBytes - data[headerBytes - 1]!;
}

/** The command in an entry, as the codec encoded it; null if the entry has none. */
export function commandOf({ type, data }: Pick<LogEntry, 'type' | 'data'>): Uint8Array | null {
  if (type !== EntryType.session) return type === EntryType.normal ? data : null;
  const { sequence, command } = decodeRequest(data);
  return sequence === 0 ? null : command;
}
