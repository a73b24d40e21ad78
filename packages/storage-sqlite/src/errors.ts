import { StoreErrors, type Trouble } from '@raft/core/storage';

/** SQLite's primary result codes that are told apart, by number. */
const codeNames: Readonly<Record<number, string>> = {
  3: 'PERM',
  5: 'BUSY',
  6: 'LOCKED',
  8: 'READONLY',
  11: 'CORRUPT',
  13: 'FULL',
  14: 'CANTOPEN',
  26: 'NOTADB',
};

/** Deno's `exec` throws SQLite's standard message without the code. */
const codesByMessage: Readonly<Record<string, string>> = {
  'database is locked': 'BUSY',
  'attempt to write a readonly database': 'READONLY',
  'database disk image is malformed': 'CORRUPT',
  'database or disk is full': 'FULL',
  'unable to open database file': 'CANTOPEN',
  'file is not a database': 'NOTADB',
};

const troubles: Readonly<Record<string, Trouble>> = {
  PERM: 'not-writable',
  READONLY: 'not-writable',
  CANTOPEN: 'not-writable',
  BUSY: 'in-use',
  LOCKED: 'in-use',
  FULL: 'full',
  CORRUPT: 'damaged',
  NOTADB: 'damaged',
};

/** SQLite's primary result code without its prefix (`'FULL'`), however the library reports it. */
function sqliteCode(error: unknown): string | undefined {
  if (typeof error !== 'object' || error === null) return undefined;
  // node:sqlite: the extended code, whose low byte is the primary one.
  if ('errcode' in error && typeof error.errcode === 'number') return codeNames[error.errcode & 0xff];
  // better-sqlite3 and sqlite3: SQLITE_IOERR, or extended: SQLITE_IOERR_FSYNC.
  const { code, message } = error as NodeJS.ErrnoException;
  return /^SQLITE_([A-Z]+)/.exec(String(code))?.[1] ?? codesByMessage[message];
}

/** Whether SQLite could not create a temporary file. Nothing has been changed in that case. */
export function lacksTemporaryFile(error: unknown): boolean {
  const { code, errcode } = error as { readonly code?: unknown; readonly errcode?: unknown };
  return sqliteCode(error) === 'CANTOPEN' || code === 'SQLITE_IOERR_GETTEMPPATH' || errcode === 6_410;
}

const diagnose = (error: unknown): Trouble | undefined => troubles[sqliteCode(error) ?? ''];

export const storeErrors = (path: string): StoreErrors =>
  new StoreErrors({ store: 'SQLite storage', place: path, diagnose });
