import { isUint8Array } from 'node:util/types';
import type { BatchOp, RangeOptions } from '@raft/base';
import type { StoreErrors } from './errors.js';

/** The maximum length of a key in bytes, as the `Storage` interface specifies it. */
const maxKeyBytes = 1024;

/** Limit for key plus value: the most that every library can store, and that PostgreSQL can also output as text. */
const maxRecordBytes = 256 * 1024 * 1024;

/** `instanceof` is fast but works only within this realm; `isUint8Array` works across realms. */
function isBytes(value: unknown): value is Uint8Array {
  return value instanceof Uint8Array || isUint8Array(value);
}

export function checkKey(key: Uint8Array, errors: StoreErrors): void {
  if (!isBytes(key)) throw errors.refused('a key must be a Uint8Array');
  if (key.length === 0) throw errors.refused('a key must not be empty');
  if (key.length > maxKeyBytes) {
    throw errors.refused(`a key of ${key.length} bytes is too long: at most ${maxKeyBytes}`);
  }
}

export function checkRange(start: Uint8Array, end: Uint8Array, errors: StoreErrors): void {
  if (!isBytes(start) || !isBytes(end)) throw errors.refused('the ends of a range must be Uint8Arrays');
}

export function checkLimit({ limit }: RangeOptions, errors: StoreErrors): void {
  if (limit === undefined || (Number.isSafeInteger(limit) && limit > 0)) return;
  throw errors.refused(`limit must be a positive integer, not ${String(limit)}`);
}

function checkRecord(key: Uint8Array, value: Uint8Array, errors: StoreErrors): number {
  checkKey(key, errors);
  if (!isBytes(value)) throw errors.refused('a value must be a Uint8Array');
  const bytes = key.length + value.length;
  if (bytes > maxRecordBytes) {
    throw errors.refused(`a record of ${bytes} bytes is too large: at most ${maxRecordBytes}`);
  }
  return bytes;
}

export interface BatchSize {
  readonly steps: number;
  /** Total size of the keys and values. */
  readonly bytes: number;
  readonly hasRange: boolean;
}

/** Validates all operations before any is applied, and measures the batch. */
export function checkBatch(ops: readonly BatchOp[], errors: StoreErrors): BatchSize {
  let bytes = 0;
  let hasRange = false;
  for (const op of ops) {
    switch (op.type) {
      case 'set':
        bytes += checkRecord(op.key, op.value, errors);
        break;
      case 'delete':
        checkKey(op.key, errors);
        bytes += op.key.length;
        break;
      case 'deleteRange':
        checkRange(op.start, op.end, errors);
        hasRange = true;
        break;
      default:
        throw errors.refused(`a batch cannot contain an operation of type ${String((op as { type?: unknown }).type)}`);
    }
  }
  return { steps: ops.length, bytes, hasRange };
}
