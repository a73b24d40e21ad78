import { Buffer } from 'node:buffer';

/*
 * The records of a node, by key:
 *   c              scratch record of the health check
 *   i              identity
 *   f              the accepted bootstrap proposal, or the promise to reject lower ones
 *   h              term and vote
 *   b              the position before the first entry
 *   s              the latest snapshot
 *   d origin index term offset   bytes of a snapshot
 *   l index        a block of log entries, by its first index
 *   m              the end of the log: sorts right after its last block, so that both are written together
 *   n              the acknowledged end of the log, kept after corruption
 *   o index        the response to a session command, for a persistent state machine
 *   t              the longest stickiness that the node may have promised a leader
 *   p node id      the last admitted boot of a peer
 *   u              after a recovery or a restore, until the node has started or joined the new cluster: which of the two
 *   v              the feature level in use, and the level and message size limit of each member
 *   w index        what the application's code did with the entries up to this one
 *   x              the state differed from the majority's, and is to be replaced by theirs
 *   g              after a restore from a history, until its entries have become a snapshot: the last of them
 *   k              after a restore: the index that the log jumps to, which tells it from a recovery
 *   r              after a recovery or a restore, until the next start: the last entry inherited from the old cluster
 */
const ascii = (text: string): Uint8Array => Buffer.from(text, 'latin1');

export const healthCheckKey = ascii('c');
export const identityKey = ascii('i');
export const formationKey = ascii('f');
export const hardStateKey = ascii('h');
export const logStartKey = ascii('b');
export const snapshotKey = ascii('s');
export const stickinessKey = ascii('t');
export const unstartedKey = ascii('u');
export const capabilitiesKey = ascii('v');
export const inheritedEndKey = ascii('r');
export const historyEndKey = ascii('g');
export const restoredIndexKey = ascii('k');
export const divergedKey = ascii('x');

export const snapshotDataStart = ascii('d');
export const snapshotDataEnd = ascii('e');
export const logStart = ascii('l');
export const logEnd = ascii('m');
export const outcomeEnd = ascii('p');
export const replayEnd = ascii('x');
export const logTailKey = ascii('m');
export const promiseKey = ascii('n');
export const peersStart = ascii('p');
export const peersEnd = ascii('q');

export function peerKey(nodeId: string): Uint8Array {
  return ascii(`p${nodeId}`);
}

/** The node id in a key that `peerKey` made. */
export function peerId(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.byteLength).toString('latin1', 1);
}

/** The key of the block that begins with `index`. Keys sort as the indexes do. */
export function logKey(index: number): Buffer {
  return indexKey(0x6c, index);
}

export function outcomeKey(index: number): Buffer {
  return indexKey(0x6f, index);
}

export function replayKey(index: number): Buffer {
  return indexKey(0x77, index);
}

function indexKey(prefix: number, index: number): Buffer {
  const key = Buffer.allocUnsafe(9);
  key[0] = prefix;
  writeU64(key, index, 1);
  return key;
}

/** The index in a key that `logKey` or `outcomeKey` made. */
export function indexIn(key: Uint8Array): number {
  return readU64(Buffer.from(key.buffer, key.byteOffset, key.byteLength), 1);
}

/** Whether this node took the snapshot, received it, or keeps it as a temporary copy. They never share a key. */
export type SnapshotOrigin = keyof typeof originBytes;
const originBytes = { own: 0, received: 1, copy: 2 } as const;

export interface SnapshotKey {
  readonly origin: SnapshotOrigin;
  readonly index: number;
  readonly term: number;
}

/** The key of the chunk at `offset`; offset `Infinity` gives the end of the snapshot's keys. */
export function chunkKey({ origin, index, term }: SnapshotKey, offset: number): Buffer {
  const key = Buffer.allocUnsafe(26);
  key[0] = 0x64;
  key[1] = originBytes[origin];
  writeU64(key, index, 2);
  writeU64(key, term, 10);
  if (offset === Number.POSITIVE_INFINITY) key.fill(0xff, 18);
  else writeU64(key, offset, 18);
  return key;
}

/** The offset in a key that `chunkKey` made. */
export function chunkOffset(key: Uint8Array): number {
  return readU64(Buffer.from(key.buffer, key.byteOffset, key.byteLength), 18);
}

function readU64(buffer: Buffer, offset: number): number {
  return buffer.readUInt32BE(offset) * 2 ** 32 + buffer.readUInt32BE(offset + 4);
}

function writeU64(buffer: Buffer, value: number, offset: number): void {
  buffer.writeUInt32BE(Math.floor(value / 2 ** 32), offset);
  buffer.writeUInt32BE(value >>> 0, offset + 4);
}
