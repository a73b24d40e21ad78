import { crc32 } from 'node:zlib';
import type { FormationProposal } from '@raft/core';

/** A block of log entries, as the simulator reads it from a disk or a message: with its own code, not the engine's. */
export interface BlockRecord {
  readonly first: number;
  readonly last: number;
  readonly term: number;
  /** One checksum per entry, over its type, trace and data. */
  readonly entries: readonly number[];
  /** The indexes of the configuration entries. */
  readonly configurations: readonly number[];
  readonly bytes: number;
}

export interface HardStateRecord {
  readonly term: number;
  readonly vote: string | null;
}

export interface SnapshotRecord {
  readonly index: number;
  readonly term: number;
  readonly size: number;
  readonly checksum: number;
  /** Index of the configuration entry. */
  readonly configurationIndex: number;
  readonly isCheckpoint?: boolean;
}

const headerBytes = 44;
const entryHeaderBytes = 6;
const configurationType = 1;

/** The same bytes are written by a leader and sent to every follower: read once. */
const decoded = new WeakMap<Uint8Array, BlockRecord>();

export function blockOf(bytes: Uint8Array): BlockRecord {
  let block = decoded.get(bytes);
  if (block === undefined) {
    block = decodeBlock(bytes);
    decoded.set(bytes, block);
  }
  return block;
}

function decodeBlock(bytes: Uint8Array): BlockRecord {
  const view = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const first = readU64(view, 8);
  const count = view.readUInt32LE(40);
  const entries: number[] = [];
  const configurations: number[] = [];
  let offset = headerBytes;
  for (let i = 0; i < count; i++) {
    if (view[offset] === configurationType) configurations.push(first + i);
    const end = offset + entryHeaderBytes + view[offset + 1]! + view.readUInt32LE(offset + 2);
    entries.push(crc32(view.subarray(offset, end)));
    offset = end;
  }
  return { first, last: first + count - 1, term: readU64(view, 16), entries, configurations, bytes: view.length };
}

function readU64(view: Buffer, offset: number): number {
  return view.readUInt32LE(offset) + view.readUInt32LE(offset + 4) * 2 ** 32;
}

function jsonOf(record: Uint8Array): unknown {
  return JSON.parse(Buffer.from(record.buffer, record.byteOffset + 4, record.byteLength - 4).toString('utf8'));
}

export function hardStateOf(record: Uint8Array): HardStateRecord {
  return jsonOf(record) as HardStateRecord;
}

export function positionOf(record: Uint8Array): { readonly index: number; readonly term: number } {
  return jsonOf(record) as { index: number; term: number };
}

export function snapshotOf(record: Uint8Array): SnapshotRecord {
  const { metadata, stateBytes } = jsonOf(record) as { metadata: SnapshotRecord; stateBytes?: number };
  return stateBytes === undefined ? metadata : { ...metadata, isCheckpoint: true };
}

/** The key prefix of a snapshot's chunks. */
export function chunksOf(record: Uint8Array): string {
  const { origin, index, term } = (jsonOf(record) as { key: { origin: string; index: number; term: number } }).key;
  const prefix = Buffer.alloc(18);
  prefix.write('d');
  prefix.writeUInt8(origin === 'own' ? 0 : 1, 1);
  prefix.writeBigUInt64BE(BigInt(index), 2);
  prefix.writeBigUInt64BE(BigInt(term), 10);
  return prefix.toString('latin1');
}

/** Records that `copy` has the bytes of `original`, so that they are decoded only once. */
export function sameBlock(copy: Uint8Array, original: Uint8Array): void {
  decoded.set(copy, blockOf(original));
}

/**
 * Whether a peer's record of a node is of a later boot than that node's identity record; false if either is unreadable. A peer that
 * was replaced may know only an earlier incarnation, whose boot epochs say nothing about this one.
 */
export function knowsLaterBoot(peerRecord: Uint8Array | undefined, identity: Uint8Array | undefined): boolean {
  if (peerRecord === undefined || identity === undefined) return false;
  try {
    const known = jsonOf(peerRecord) as { life: string; boot: number };
    const own = jsonOf(identity) as { incarnation: string; life: { boot: number } };
    return known.life.startsWith(`${own.incarnation}.`) && known.boot > own.life.boot;
  } catch {
    return false;
  }
}

export function incarnationOf(identity: Uint8Array | undefined): string {
  return identity === undefined ? '' : (jsonOf(identity) as { incarnation: string }).incarnation;
}

/** The id of a node's current boot. */
export function bootIdOf(identity: Uint8Array): string {
  return (jsonOf(identity) as { life: { name: string } }).life.name;
}

/** A node's stored bootstrap state; null if missing or unreadable. */
export function formationOf(record: Uint8Array | undefined): FormationProposal | null {
  return record === undefined ? null : (jsonOf(record) as FormationProposal);
}
