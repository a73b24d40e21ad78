import type { Trouble } from '@raft/core/storage';

/** LevelDB and RocksDB give the cause only in the message; their error codes are generic. */
const signs: readonly (readonly [RegExp, Trouble])[] = [
  [/no space left|disk quota/i, 'full'],
  [/corruption|checksum mismatch|not an sstable|missing files|\.sst: No such file/i, 'damaged'],
  [/already held|lock hold|LOCK: (no locks|resource temporarily|try again)|\bLOCKED\b/i, 'in-use'],
  [/read-only file system|permission denied/i, 'not-writable'],
];

/** Classifies an error by its own message or its cause's. */
export function diagnose(error: unknown): Trouble | undefined {
  if (!Error.isError(error)) return undefined;
  const code = 'code' in error ? String(error.code) : '';
  const found = signs.find(([sign]) => sign.test(`${code} ${error.message}`));
  return found === undefined ? diagnose(error.cause) : found[1];
}
