import { checkLibrary, checkNodeVersion } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import type { MaybePromise } from '@raft/core/storage';
import type { LoadedDriver, SqliteDriver } from '../driver.js';
import { loadBetterSqlite3 } from './better-sqlite3.js';
import { loadNodeSqlite } from './node-sqlite.js';
import { loadSqlite3 } from './sqlite3.js';
import { explained, UnusableDriver } from './unusable.js';

interface Candidate {
  readonly load: () => MaybePromise<LoadedDriver>;
  /** What to do if it cannot be loaded. */
  readonly remedy: string;
}

async function checked<T>(
  name: string,
  majors: Parameters<typeof checkLibrary>[1],
  load: () => Promise<T>,
): Promise<T> {
  try {
    checkLibrary(name, majors, import.meta.url);
  } catch (cause) {
    throw new UnusableDriver(`the SQLite driver ${RaftError.from(cause).message}`, { cause });
  }
  return load();
}

/** In order of preference: nothing to install, then the maintained library. */
const candidates = {
  'node:sqlite': {
    load: () => ({ driver: loadNodeSqlite(), module: 'node:sqlite' }),
    remedy: 'run Node without --no-experimental-sqlite',
  },
  'better-sqlite3': {
    load: () => checked('better-sqlite3', { from: 12, to: 13, refusedBelow: 8 }, loadBetterSqlite3),
    remedy: 'npm install better-sqlite3@13',
  },
  sqlite3: {
    load: async () => ({ driver: await checked('sqlite3', { from: 6, to: 6, refusedBelow: 5 }, loadSqlite3) }),
    remedy: 'its makers have deprecated it. Leave out `driver`',
  },
} as const satisfies Record<string, Candidate>;

/** The built-in drivers. */
export type SqliteDriverName = keyof typeof candidates;

/** All driver names, in the order in which they are tried. */
export const sqliteDriverNames: readonly SqliteDriverName[] = Object.freeze(
  Object.keys(candidates) as SqliteDriverName[],
);

/** The driver called `name`. */
async function loadNamed(name: SqliteDriverName): Promise<LoadedDriver> {
  const { load, remedy } = candidates[name];
  try {
    return await load();
  } catch (error) {
    const reason = explained(name, error);
    const message =
      reason instanceof UnusableDriver
        ? reason.message
        : `the SQLite driver ${name} cannot be loaded: ${remedy}, or name another driver`;
    throw new RaftError('RAFT_INVALID_CONFIG', message, { cause: error, details: { driver: name } });
  }
}

async function loadFirst(): Promise<LoadedDriver> {
  const reasons: unknown[] = [];
  for (const name of sqliteDriverNames) {
    try {
      return await candidates[name].load();
    } catch (error) {
      reasons.push(explained(name, error));
    }
  }
  const remedies = (['node:sqlite', 'better-sqlite3'] as const)
    .map((name) => `${candidates[name].remedy} (${name})`)
    .join(', or ');
  const cause = new AggregateError(reasons, 'why each driver cannot be loaded');
  const unusable = reasons.find((reason) => reason instanceof UnusableDriver);
  throw new RaftError('RAFT_INVALID_CONFIG', unusable?.message ?? `no SQLite driver was found: ${remedies}`, { cause });
}

/** The user-supplied or named driver, or else the first that can be loaded. */
export async function pickDriver(choice: SqliteDriverName | SqliteDriver | undefined): Promise<LoadedDriver> {
  checkNodeVersion();
  if (choice === undefined) return await loadFirst();
  return typeof choice === 'string' ? await loadNamed(choice) : { driver: choice };
}
