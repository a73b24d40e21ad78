import { statfs } from 'node:fs/promises';
import type { KeyRange } from '@raft/core/storage';
import { type LevelDatabase, raw } from './database.js';

/** What `classic-level` and sublevels offer beyond the methods that every database has. */
interface ExtendedDatabase extends LevelDatabase {
  readonly location?: string;
  /** The root database of a sublevel. */
  readonly db?: ExtendedDatabase;
  prefixKey?(key: Buffer, format: 'buffer'): Buffer;
  approximateSize?(start: Buffer, end: Buffer, options: typeof raw): Promise<number>;
}

/** The table files of a LevelDB. They hold deleted records until they are compacted. */
export interface Tables {
  bytesIn(range: KeyRange): Promise<number>;
  /** The first key that is not deleted. */
  firstKeyIn(range: KeyRange): Promise<Uint8Array | undefined>;
  compact(range: KeyRange): Promise<void>;
  /** The free space of their disk, or infinity if that is unknown. */
  freeBytes(): Promise<number>;
}

/** Returns `undefined` for a database that cannot measure and compact a range, such as RocksDB, which needs no help. */
export function tablesOf(database: ExtendedDatabase): Tables | undefined {
  const root = database.prefixKey === undefined ? database : (database.db ?? database);
  const { approximateSize, compactRange, location = '' } = root;
  if (approximateSize === undefined || compactRange === undefined) return undefined;
  const rootKey = (key: Uint8Array): Buffer => database.prefixKey?.(Buffer.from(key), 'buffer') ?? Buffer.from(key);
  return {
    bytesIn: ({ start, end }) => approximateSize.call(root, rootKey(start), rootKey(end), raw),
    compact: ({ start, end }) => compactRange.call(root, rootKey(start), rootKey(end), raw),
    async firstKeyIn({ start, end }) {
      const [key] = await database.keys<Buffer>({ ...raw, gte: start, lt: end, limit: 1 }).all();
      return key;
    },
    freeBytes: () =>
      statfs(location).then(
        ({ bavail, bsize }) => bavail * bsize,
        () => Number.POSITIVE_INFINITY,
      ),
  };
}
