import type { Trouble } from '@raft/core/storage';

/** `ENOSPC`. */
export const fullCode = 28;

/** Maps lmdb's `code`: errno values, and LMDB's own negative codes. */
const troubles: Readonly<Record<number, Trouble>> = {
  1: 'not-writable',
  13: 'not-writable',
  [fullCode]: 'full',
  30: 'not-writable',
  [-30797]: 'damaged', // MDB_PAGE_NOTFOUND
  [-30796]: 'damaged', // MDB_CORRUPTED
  [-30793]: 'damaged', // MDB_INVALID
};

export function diagnose(error: unknown): Trouble | undefined {
  return Error.isError(error) && 'code' in error ? troubles[Number(error.code)] : undefined;
}
