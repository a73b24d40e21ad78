import assert from 'node:assert/strict';
import type { BatchOp, Storage } from '@raft/core';
import { bytes, numbered, set } from './fixture.js';

/** More operations than the clients of common databases put into one request. */
const rows = 2_500;

const start = bytes('w');
const end = bytes('x');

/** Removes the records of any large batch. */
export const largeBatchRemoval: BatchOp = { type: 'deleteRange', start, end };

/** Replaces the records of the previous large batch. Each byte of its values is `mark`. */
export function largeBatch(mark: number, valueBytes: number): BatchOp[] {
  const value = new Uint8Array(valueBytes).fill(mark);
  return [largeBatchRemoval, ...Array.from({ length: rows }, (_, row) => set(numbered('w', row), value))];
}

/** Whether the store holds a large batch. Asserts that it holds no part of one. */
export async function hasLargeBatch(store: Storage): Promise<boolean> {
  const pairs = await store.getRange(start, end);
  const [first] = pairs;
  if (first === undefined) return false;
  const found = pairs.filter(({ value }) => Buffer.compare(value, first.value) === 0).length;
  assert.ok(found === rows, `a batch must be atomic at any size, but ${found} of its ${rows} records are there`);
  return true;
}
