import type { Trouble } from '@raft/core/storage';

/** LevelDB and RocksDB tell what happened in their message; the code says little more than that something did. */
const signs: readonly (readonly [RegExp, Trouble])[] = [
  [/no space left|disk quota/i, 'full'],
  [/corruption|checksum mismatch|not an sstable|missing files|\.sst: No such file/i, 'damaged'],
  [/already held|lock hold|LOCK: (no locks|resource temporarily|try again)|\bLOCKED\b/i, 'in-use'],
  [/read-only file system|permission denied/i, 'not-writable'],
];

/** What an error, or the one that it was made from, means. */
export function diagnose(error: unknown): Trouble | undefined {
  if (!(error instanceof Error)) return undefined;
  const code = 'code' in error ? String(error.code) : '';
  const found = signs.find(([sign]) => sign.test(`${code} ${error.message}`));
  return found === undefined ? diagnose(error.cause) : found[1];
}
