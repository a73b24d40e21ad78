import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StoreErrors } from '@raft/core/storage';
import { Cursor } from './cursor.js';
import { validPrefix } from './log-files.js';
import type { LevelEngineName } from './options.js';

/** The live files of a directory. */
export interface Manifest {
  /** Logs with a lower number are in the tables. */
  readonly firstLog: number;
  /** The bytes of each table, by its number. Of LevelDB only. */
  readonly tables: ReadonlyMap<number, number>;
  /** Whether bytes follow the last valid edit: a torn write, or corruption. */
  readonly hasInvalidTail: boolean;
}

/** The fields of a version edit. RocksDB has many more, but only these come before the log number. */
const tags = { comparator: 1, log: 2, compactPointer: 5, deletedTable: 6, newTable: 7, rocksDbId: 8193 } as const;

/** The content of a file; `undefined` when there is none. */
export function contentOf(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Reads the manifest that `CURRENT` names, as the library will. */
export function readManifest(directory: string, engine: LevelEngineName, errors: StoreErrors): Manifest {
  const name = /^(MANIFEST-\d+)\n$/.exec(String(contentOf(join(directory, 'CURRENT'))))?.[1];
  const bytes = name === undefined ? undefined : contentOf(join(directory, name));
  if (bytes === undefined) {
    throw errors.corrupt('the file CURRENT is corrupt, or the manifest that it names is missing');
  }
  const { records, length } = validPrefix(bytes);
  if (records.length === 0) throw errors.corrupt(`${name} is corrupt`);
  let firstLog = 0;
  const tables = new Map<number, number>();
  for (const pieces of records) {
    const edit = new Cursor(Buffer.concat(pieces));
    while (!edit.isAtEnd) {
      const tag = edit.varint();
      if (tag === tags.comparator || tag === tags.rocksDbId) edit.skip();
      else if (tag === tags.log) firstLog = Math.max(firstLog, edit.varint());
      else if (engine === 'rocksdb') break;
      else readLevelField(tag, edit, tables);
    }
  }
  return { firstLog, tables, hasInvalidTail: length < bytes.length };
}

/** An edit lists its deleted tables before its new ones. */
function readLevelField(tag: number, edit: Cursor, tables: Map<number, number>): void {
  // The level, which every such field starts with.
  edit.varint();
  if (tag === tags.compactPointer) edit.skip();
  else if (tag === tags.deletedTable) tables.delete(edit.varint());
  else if (tag === tags.newTable) {
    tables.set(edit.varint(), edit.varint());
    // The smallest key and the largest.
    edit.skip();
    edit.skip();
  }
}
