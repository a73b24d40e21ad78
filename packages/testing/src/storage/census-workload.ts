import assert from 'node:assert/strict';
import type { BatchOp, Storage } from '@raft/core';
import { bytes, everything, hex, numbered, randomNumbers, set } from './fixture.js';

/** Batches that a store holds before its files are corrupted. */
export const censusBatches = 60;

const headKey = bytes('head');

/** Mostly small records, as in a log; some span pages, and some batches remove older records. */
export function censusBatch(n: number): BatchOp[] {
  const random = randomNumbers(n);
  const value = Uint8Array.from({ length: n % 16 === 5 ? 9_000 : 20 + (random() % 300) }, () => random() % 256);
  const ops = [set(numbered('n', n), value), set(headKey, bytes(String(n)))];
  return n % 13 === 12 ? [...ops, { type: 'delete', key: numbered('n', n - 10) }] : ops;
}

/** Opens the store and leaves it open. It is reopened on the way, so that records are in its log and in its other files. */
export async function writeCensusBatches(store: Storage): Promise<void> {
  for (let n = 0; n < censusBatches; n++) {
    if (n % (censusBatches / 2) === 0) {
      await store.close();
      await store.open();
    }
    await store.batch(censusBatch(n), { sync: true });
  }
}

const states: ReadonlyMap<string, string>[] = [new Map()];

/** The records after `count` batches, as hexadecimal text. */
function stateAfter(count: number): ReadonlyMap<string, string> {
  while (states.length <= count) {
    const state = new Map(states.at(-1));
    for (const op of censusBatch(states.length - 1)) {
      if (op.type === 'set') state.set(hex(op.key), hex(op.value));
      else if (op.type === 'delete') state.delete(hex(op.key));
    }
    states.push(state);
  }
  return states[count]!;
}

/** Asserts that the store holds exactly the result of some number of batches, and returns that number. */
export async function batchesIn(store: Storage): Promise<number> {
  const pairs = await store.getRange(...everything);
  const head = await store.get(headKey);
  const count = head === undefined ? 0 : Number(String(Buffer.from(head))) + 1;
  const expected = stateAfter(count);
  const isSame =
    pairs.length === expected.size && pairs.every(({ key, value }) => expected.get(hex(key)) === hex(value));
  assert.ok(isSame, `the records are not those of ${count} complete batches`);
  return count;
}

/** As `batchesIn`, and each record is found by its key as well. */
export async function batchesByKeyIn(store: Storage): Promise<number> {
  const count = await batchesIn(store);
  for (const [key, value] of stateAfter(count)) {
    const found = await store.get(Buffer.from(key, 'hex'));
    assert.ok(found !== undefined && hex(found) === value, `get does not find the record ${key}`);
  }
  return count;
}
