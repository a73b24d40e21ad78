import type { BatchOp } from '@raft/base';
import { checksum } from './checksum.js';

/** What is bound to the parameters of a statement. */
export type SqlValue = Uint8Array | number;

/** One statement of a batch, for a table with the columns key, sum and value. */
export interface SqlStep {
  /** The number of records written; 0 for a deletion. */
  readonly rows: number;
  readonly type: 'upsert' | 'delete' | 'deleteRange';
  /** For an upsert: key, sum and value of each record. For a deletion: the key, or start and end. */
  readonly params: SqlValue[];
}

type SetOp = Extract<BatchOp, { type: 'set' }>;

/** Maximum rows per statement; more gains nothing (SQLite, 128 rows: 216 µs, one by one: 380 µs). */
const maxRows = 128;

/** The largest power of two that is not above `count`, so that eight statements cover every number of rows. */
const rowsAtOnce = (count: number): number => (count >= maxRows ? maxRows : 1 << (31 - Math.clz32(count)));

/** The length of the run of `set` steps that begins at `from`. */
function setsFrom(ops: readonly BatchOp[], from: number): number {
  let end = from;
  while (end < ops.length && ops[end]!.type === 'set') end++;
  return end - from;
}

function planUpsert(ops: readonly SetOp[], from: number, rows: number): SqlStep {
  const params = new Array<SqlValue>(rows * 3);
  for (let row = 0; row < rows; row++) {
    const { key, value } = ops[from + row]!;
    params[row * 3] = key;
    params[row * 3 + 1] = checksum(key, value);
    params[row * 3 + 2] = value;
  }
  return { type: 'upsert', rows, params };
}

/** The statements for a batch. Consecutive `set` operations share one, which halves their cost. */
export function planSql(ops: readonly BatchOp[]): SqlStep[] {
  const steps: SqlStep[] = [];
  for (let at = 0; at < ops.length;) {
    const op = ops[at]!;
    if (op.type === 'set') {
      const rows = rowsAtOnce(setsFrom(ops, at));
      // `setsFrom` saw that these are all `set` steps.
      steps.push(planUpsert(ops as readonly SetOp[], at, rows));
      at += rows;
    } else {
      const params = op.type === 'deleteRange' ? [op.start, op.end] : [op.key];
      steps.push({ type: op.type, rows: 0, params });
      at++;
    }
  }
  return steps;
}
