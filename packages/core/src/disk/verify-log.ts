import { type Configuration, EntryBlock, EntryType, type KeyValue, type Storage } from '@raft/base';
import { decodeConfiguration } from '../log/configuration.js';
import { indexIn, logEnd, logKey, logStart } from './keys.js';
import { isCorruption } from './record.js';

const pageRecords = 8;

export interface EntryRange {
  readonly first: number;
  readonly last: number;
}

export interface Inspection {
  /** All entries before this one were checked. */
  readonly next: number;
  readonly bytes: number;
  /** Entries whose record is corrupt or missing; null if there are none. */
  readonly damaged: EntryRange | null;
}

/** Verifies a few log records, from the one that holds `from` up to the first corrupt one, or to entry `end`. */
export async function inspectLog(storage: Storage, from: number, end: number): Promise<Inspection> {
  const records = await readPageAt(storage, from);
  let next = from;
  let bytes = 0;
  for (const [at, { key, value }] of records.entries()) {
    if (next > end) return { next, bytes, damaged: null };
    bytes += value.length;
    const block = decoded(key, value);
    if (block !== null && block.firstIndex <= next && block.lastIndex >= next) {
      next = block.lastIndex + 1;
      continue;
    }
    // The damage ends where the following record begins, which only the next page has.
    if (at === pageRecords - 1) break;
    const following = indexIn(key) > next ? key : records[at + 1]?.key;
    const last = following === undefined ? end : Math.min(end, indexIn(following) - 1);
    return { next: last + 1, bytes, damaged: { first: next, last } };
  }
  if (records.length === pageRecords) return { next, bytes, damaged: null };
  return { next: end + 1, bytes, damaged: next > end ? null : { first: next, last: end } };
}

/** The last configuration in the intact records from entry `from` on, whatever gaps they have. */
export async function lastConfigurationFrom(storage: Storage, from: number): Promise<Configuration | undefined> {
  let found: Configuration | undefined;
  for (let next = from; ;) {
    const records = await readPage(storage, logKey(next));
    for (const { key, value } of records) {
      const block = decoded(key, value);
      const entry = block?.has(EntryType.config) && block.entries().findLast(({ type }) => type === EntryType.config);
      if (entry) found = decodeConfiguration(entry.data);
    }
    if (records.length < pageRecords) return found;
    next = indexIn(records.at(-1)!.key) + 1;
  }
}

/** A page from the record that holds `index` on. In a scan, that record begins at `index`, and one read is enough. */
async function readPageAt(storage: Storage, index: number): Promise<KeyValue[]> {
  const records = await readPage(storage, logKey(index));
  if (records[0] !== undefined && indexIn(records[0].key) === index) return records;
  const holder = await readOne(storage, logStart, logKey(index + 1), { reverse: true });
  return holder === undefined ? records : readPage(storage, holder.key);
}

async function readPage(storage: Storage, start: Uint8Array): Promise<KeyValue[]> {
  try {
    return await storage.getRange(start, logEnd, { limit: pageRecords });
  } catch (error) {
    if (corruptKey(error) === null) throw error;
  }
  const records: KeyValue[] = [];
  for (let from = start; records.length < pageRecords;) {
    const record = await readOne(storage, from, logEnd);
    if (record === undefined) break;
    records.push(record);
    from = logKey(indexIn(record.key) + 1);
  }
  return records;
}

/** The first record in a range of the log, with an empty value if the storage reports it as corrupt. */
export async function readOne(
  storage: Storage,
  start: Uint8Array,
  end: Uint8Array,
  { reverse = false }: { readonly reverse?: boolean } = {},
): Promise<KeyValue | undefined> {
  try {
    return (await storage.getRange(start, end, { limit: 1, reverse }))[0];
  } catch (error) {
    const key = corruptKey(error);
    if (key === null) throw error;
    return { key, value: new Uint8Array() };
  }
}

/** The key of the log record that a storage with its own checksums reports as corrupt. */
function corruptKey(error: unknown): Buffer | null {
  const key = isCorruption(error) ? Buffer.from(String(error.details.record), 'hex') : null;
  return key?.length === logStart.length + 8 && key[0] === logStart[0] ? key : null;
}

function decoded(key: Uint8Array, value: Uint8Array): EntryBlock | null {
  try {
    const block = EntryBlock.decode(value);
    return block.firstIndex === indexIn(key) ? block : null;
  } catch {
    return null;
  }
}
