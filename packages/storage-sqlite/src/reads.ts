import { isUint8Array } from 'node:util/types';
import type { RangeOptions } from '@raft/core';
import { chainResult, type KeyRange, type MaybePromise, type StoredRecord } from '@raft/core/storage';
import type { SqliteRow } from './driver.js';
import { type Statements, sql } from './statements.js';

/** SQLite's value for no limit. */
const noLimit = -1;

/** The columns are `BLOB NOT NULL` and `INTEGER NOT NULL`, in a strict table. */
const recordOf = ({ key, value, sum }: SqliteRow): StoredRecord => ({ key, value, sum }) as StoredRecord;

export function get(statements: Statements, key: Uint8Array): MaybePromise<StoredRecord | undefined> {
  return chainResult(statements.all(sql.get, [key]), ([row]) => row && recordOf({ ...row, key }));
}

export function getRange(
  statements: Statements,
  { start, end }: KeyRange,
  { limit = noLimit, reverse = false }: RangeOptions,
): MaybePromise<StoredRecord[]> {
  const found = statements.all(reverse ? sql.descending : sql.ascending, [start, end, limit]);
  return chainResult(found, (rows) => rows.map(recordOf));
}

/** The rows of the change buffer, oldest first. A row whose type is corrupt has no bytes. */
export async function bufferedBatches(statements: Statements): Promise<Buffer[]> {
  const rows = await statements.all(sql.buffered);
  return rows.map(({ batch }) => Buffer.from(isUint8Array(batch) ? batch : []));
}

/** The problems that SQLite's own check finds in its pages and indexes. */
export function checkStructure(statements: Statements): MaybePromise<string[]> {
  return chainResult(statements.all(sql.integrity), (rows) =>
    rows.map((row) => String(Object.values(row)[0])).filter((line) => line !== 'ok'),
  );
}
