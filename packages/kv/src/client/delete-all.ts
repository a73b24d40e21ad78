import { type CallOptions, RaftError } from '@raft/base';
import { keyAfter } from '../store/key-range.js';
import type { KvKeys, KvPage } from '../types.js';
import { applyOnce, type KvNode, query } from './node.js';
import { isTooLarge, PartSize } from './parts.js';

/**
 * The number of keys per delete command. Applying a command blocks each member, so it must take only a few
 * milliseconds.
 */
const keysPerPart = 500;

/** `timeoutMs` limits each request, and `signal` the whole call. */
export interface KvDeleteAllOptions extends CallOptions {
  /** Called after each delete command, with the number of keys that were deleted so far. */
  readonly onProgress?: (progress: KvDeleted) => unknown;
}

export interface KvDeleted {
  readonly deleted: number;
  /** The log index of the last write. */
  readonly index: number;
}

export async function deleteAll(node: KvNode, keys: KvKeys, options: KvDeleteAllOptions): Promise<KvDeleted> {
  const { onProgress, ...call } = options;
  let total: KvDeleted = { deleted: 0, index: 0 };
  try {
    for await (const { deleted, index } of deleteParts(node, keys, call)) {
      total = { deleted: total.deleted + deleted, index };
      await onProgress?.(total);
    }
    return total;
  } catch (cause) {
    const { deleted } = total;
    if (deleted === 0 || !(cause instanceof RaftError)) throw cause;
    const { code, message, details, indeterminate, retryable, fatal } = cause;
    const text = `${deleted} keys were deleted, and repeating the call deletes the rest. The next part failed: ${message}`;
    throw new RaftError(code, text, { cause, details: { ...details, deleted }, indeterminate, retryable, fatal });
  }
}

async function* deleteParts(node: KvNode, keys: KvKeys, call: CallOptions): AsyncGenerator<KvDeleted, void> {
  const deleteRange = async (range: KvKeys): Promise<KvDeleted> => {
    const { value, index } = await applyOnce(node, { type: 'txn', then: [{ ...range, type: 'deleteRange' }] }, call);
    return { deleted: (value.results[0] as Pick<KvDeleted, 'deleted'>).deleted, index };
  };
  // Most ranges fit one command, which is atomic and needs no permission to read.
  try {
    yield await deleteRange(keys);
    return;
  } catch (error) {
    if (!isTooLarge(error)) throw error;
  }
  const parts = new PartSize(keysPerPart);
  // Delete the range in batches. Each batch starts after the last key of the previous batch, so the loop does not
  // return to keys that other clients recreate.
  for (let rest = keys, isDone = false; !isDone;) {
    yield await parts.fit(async (limit) => {
      const { next } = (await query<KvPage>(node, { ...rest, type: 'range', limit, values: 'none' }, call)).value;
      const part = await deleteRange(next === null ? rest : { ...rest, end: keyAfter(next) });
      if (next === null) isDone = true;
      else rest = { ...rest, start: keyAfter(next) };
      return part;
    });
  }
}
