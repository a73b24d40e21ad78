import type { BatchOp } from '@raft/base';
import type { KeyRange } from './engine.js';

/** An operation on a single key. */
export type PointOp = Exclude<BatchOp, { readonly type: 'deleteRange' }>;

/** The ranges that a batch removes, in their order. */
export const rangesOf = (ops: readonly BatchOp[]): KeyRange[] => ops.filter((op) => op.type === 'deleteRange');

const isWithin = (key: Uint8Array, { start, end }: KeyRange): boolean =>
  Buffer.compare(key, start) >= 0 && Buffer.compare(key, end) < 0;

/**
 * The same batch for libraries that remove only single keys. `present` has, for each of `rangesOf(ops)`, the keys that the
 * store held in it before the batch.
 */
export function toPointOps(ops: readonly BatchOp[], present: readonly (readonly Uint8Array[])[]): PointOp[] {
  const points: PointOp[] = [];
  let range = 0;
  for (const op of ops) {
    if (op.type !== 'deleteRange') {
      points.push(op);
      continue;
    }
    const earlier = points.filter((point) => point.type === 'set' && isWithin(point.key, op)).map(({ key }) => key);
    for (const key of earlier) points.push({ type: 'delete', key });
    for (const key of present[range] ?? []) points.push({ type: 'delete', key });
    range++;
  }
  return points;
}
