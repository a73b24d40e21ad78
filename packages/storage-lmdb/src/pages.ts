import { readAt } from '@raft/core/storage';

/*
 * LMDB's file (data version 2, 64 bits, little-endian), as far as it is needed to validate it.
 *   page:  number (8), transaction (8), 2 unused, flags (2), lower and upper end of its free space (2 each), offsets of nodes
 *   node:  size of the value or number of the child (4), flags (2; in a branch the child's high bits), size of the key (2),
 *          key, value
 * Pages 0 and 1 are meta pages. Commits alternate between them, and the one with the higher transaction counts.
 */
export const pageHeaderBytes = 24;
export const treeBytes = 48;
export const metaBytes = 168;

export const pageFlags = { branch: 1, leaf: 2, overflow: 4, meta: 8 } as const;

/** Exact up to 2⁵³, and beyond that too large for any check. */
export const numberAt = (bytes: Buffer, at: number): number =>
  bytes.readUInt32LE(at) + bytes.readUInt32LE(at + 4) * 2 ** 32;

/** The description of a B+ tree. */
export interface Tree {
  readonly flags: number;
  readonly depth: number;
  readonly entries: number;
  /** `undefined` for an empty tree. */
  readonly root: number | undefined;
}

export function treeAt(bytes: Buffer, at: number): Tree {
  return {
    flags: bytes.readUInt16LE(at + 4),
    depth: bytes.readUInt16LE(at + 6),
    entries: numberAt(bytes, at + 32),
    root: bytes.readBigInt64LE(at + 40) === -1n ? undefined : numberAt(bytes, at + 40),
  };
}

export interface Meta {
  readonly hasMagic: boolean;
  readonly version: number;
  readonly mapBytes: number;
  readonly pageBytes: number;
  /** The lists of free pages. */
  readonly free: Tree;
  /** The names of the databases. */
  readonly main: Tree;
  readonly lastPage: number;
  readonly transaction: number;
}

/** `undefined` if the file is too short. */
export function readMeta(descriptor: number, position: number): Meta | undefined {
  const bytes = readAt(descriptor, position, metaBytes);
  if (bytes.length < metaBytes) return undefined;
  return {
    hasMagic: bytes.readUInt16LE(18) === pageFlags.meta && bytes.readUInt32LE(24) === 0xbeefc0de,
    version: bytes.readUInt16LE(28),
    mapBytes: numberAt(bytes, 40),
    pageBytes: bytes.readUInt32LE(48),
    free: treeAt(bytes, 48),
    main: treeAt(bytes, 48 + treeBytes),
    lastPage: numberAt(bytes, 144),
    transaction: numberAt(bytes, 152),
  };
}
