import { fstatSync } from 'node:fs';
import { checksum, currentFormat, isOneBitApart, readAt, type StoreErrors } from '@raft/core/storage';
import { type Entry, PageWalker } from './page-walker.js';
import { type Meta, numberAt, readMeta, type Tree, treeAt, treeBytes } from './pages.js';

const dataVersion = 2;
const subdatabaseNode = 2;
/** The flags of a tree that change how LMDB reads it, and those of a file that change how it is mapped. */
const layoutFlags = 0x207f;
const integerKeys = 0x08;
const withVersions = 0x100;
/** The checksum of a record precedes its value, as a float64. */
const sumBytes = 8;
/** No 64-bit system maps more. */
const maxMapBytes = 2 ** 47;

function readMetas(descriptor: number, errors: StoreErrors): readonly [Meta, Meta] {
  const first = readMeta(descriptor, 0);
  if (first?.hasMagic !== true) throw errors.corrupt('the file does not begin with a meta page of LMDB');
  const { pageBytes, version } = first;
  const isPageSize = pageBytes >= 512 && pageBytes <= 65_536 && (pageBytes & (pageBytes - 1)) === 0;
  if (!isPageSize) throw errors.corrupt('the meta page is corrupt');
  const second = fstatSync(descriptor).size < 2 * pageBytes ? undefined : readMeta(descriptor, pageBytes);
  if (second === undefined) throw errors.corrupt('the file is truncated: it ends within its meta pages');
  if (version === dataVersion) return [first, second];
  // Each meta page has the version.
  throw version > dataVersion && version === second.version
    ? errors.tooNew(version)
    : errors.corrupt('the meta page is corrupt');
}

/** The transaction that wrote the root of the main tree, which every commit rewrites. */
function rootTransaction(descriptor: number, { main: { root } }: Meta, pageBytes: number): number {
  if (root === undefined || (root + 1) * pageBytes > fstatSync(descriptor).size) return 0;
  return numberAt(readAt(descriptor, root * pageBytes, 16), 8);
}

/** `isUnchanged`: nothing was committed since this version last did. */
function recordsTree(entries: readonly Entry[], isUnchanged: boolean, errors: StoreErrors): Tree | undefined {
  // LMDB's names are NUL-terminated.
  const own = Buffer.concat([currentFormat, Buffer.of(0)]);
  const other = entries.find(({ key }) => !key.equals(own))?.key;
  if (other !== undefined) {
    const version = Number(/^raft (\d+)\0$/.exec(other.toString())?.[1]);
    const mayBeFlipped = entries.length === 1 && isOneBitApart(other, own);
    if (version > 1 && !(mayBeFlipped && isUnchanged)) throw errors.tooNew(version);
    if (mayBeFlipped || isUnchanged) throw errors.corrupt('the format marker is corrupt');
    throw errors.foreign('this is the database of another application');
  }
  const [entry] = entries;
  if (entry === undefined) return undefined;
  const tree = entry.flags === subdatabaseNode && entry.value.length === treeBytes ? treeAt(entry.value, 0) : undefined;
  if (tree?.flags !== withVersions) throw errors.corrupt('the description of the database is corrupt');
  return tree;
}

/** A corrupt value is reported when it is read, and a node can repair it. A record under a corrupt key is never read. */
function checkRecord({ key, flags, value }: Entry, errors: StoreErrors): void {
  if (flags !== 0 || key.length === 0 || value.length < sumBytes) throw errors.corrupt('a record is malformed');
  const sum = value.readDoubleLE(0);
  const content = value.subarray(sumBytes);
  if (checksum(key, content) === sum) return;
  const candidate = Buffer.from(key);
  for (let bit = 0; bit < 8 * key.length; bit++) {
    candidate[bit >> 3]! ^= 1 << (bit & 7);
    if (checksum(candidate, content) === sum) throw errors.corrupt(`the key ${candidate.toString('hex')} is corrupt`);
    candidate[bit >> 3] = key[bit >> 3]!;
  }
}

/** A list has a count, then page numbers; 0 is a gap, and -n says that the next number begins a run of n pages. */
function markFreePages(list: Buffer, walker: PageWalker, errors: StoreErrors): void {
  const count = list.length < 8 ? Number.POSITIVE_INFINITY : numberAt(list, 0);
  if (8 * (count + 1) > list.length) throw errors.corrupt('the list of free pages is corrupt');
  for (let index = 1; index <= count; index++) {
    const entry = Number(list.readBigInt64LE(8 * index));
    if (entry > 0) walker.markFree(entry, 1);
    else if (entry < 0 && index < count) walker.markFree(numberAt(list, 8 * ++index), -entry);
  }
}

function validateTrees(descriptor: number, meta: Meta, isUnchanged: boolean, errors: StoreErrors): void {
  const walker = new PageWalker(descriptor, meta, errors);
  const names: Entry[] = [];
  walker.walk(meta.main, { compare: Buffer.compare, visit: (entry) => names.push(entry) });
  const records = recordsTree(names, isUnchanged, errors);
  if (meta.main.flags !== 0) throw errors.corrupt('the meta page is corrupt');
  if (records !== undefined) {
    walker.walk(records, { compare: Buffer.compare, visit: (entry) => checkRecord(entry, errors) });
  }
  const lists: Buffer[] = [];
  const transactionOf = (key: Buffer): number => (key.length === 8 ? numberAt(key, 0) : Number.NaN);
  walker.walk(meta.free, {
    compare: (a, b) => transactionOf(a) - transactionOf(b),
    visit({ key, flags, value }) {
      const isSound = flags === 0 && transactionOf(key) > 0 && transactionOf(key) <= meta.transaction;
      if (!isSound) throw errors.corrupt('the list of free pages is corrupt');
      lists.push(value);
    },
  });
  for (const list of lists) markFreePages(list, walker, errors);
}

/**
 * Validates a file before it is mapped. LMDB has no checksums and trusts every reference: a corrupt or truncated file ends
 * the process with a signal. `synced` is the last transaction that is known to have been synced.
 *
 * @returns why later transactions may be missing, if so
 */
export function validateFile(descriptor: number, synced: number | undefined, errors: StoreErrors): string | undefined {
  const metas = readMetas(descriptor, errors);
  const { pageBytes } = metas[0];
  const slot = metas[0].transaction >= metas[1].transaction ? 0 : 1;
  const meta = metas[slot];
  const other = metas[1 - slot]!;
  const { transaction } = meta;
  const isSound =
    meta.pageBytes === pageBytes &&
    Number.isSafeInteger(transaction) &&
    transaction % 2 === slot &&
    metas.every(({ mapBytes }) => mapBytes <= maxMapBytes) &&
    [metas[0], meta].every(({ free }) => (free.flags & layoutFlags) === integerKeys) &&
    // Otherwise this is the older page, with a corrupt number.
    (transaction === other.transaction || rootTransaction(descriptor, meta, pageBytes) >= other.transaction) &&
    (meta.main.root !== undefined || other.main.root === undefined);
  if (!isSound) throw errors.corrupt('the meta page is corrupt');
  validateTrees(descriptor, meta, transaction === synced, errors);
  if (transaction === synced) return undefined;
  if (synced !== undefined && transaction < synced) {
    return `the file ends at transaction ${transaction}, but ${synced} was synced`;
  }
  const hasFallenBack = !other.hasMagic || rootTransaction(descriptor, other, pageBytes) > transaction;
  return hasFallenBack ? `the meta page after transaction ${transaction} is corrupt` : undefined;
}
