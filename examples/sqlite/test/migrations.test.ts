import { chmodSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { CommandRejected } from '@raft/core';
import { describe, expect, it } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { connect } from '../src/sqlite-machine.js';
import { applicationOf, callOf, filesOf, folders, openIn, watchStatements } from './machines.ts';

const first = `
  CREATE TABLE users (id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT);
  CREATE TABLE notes (id INTEGER PRIMARY KEY, owner INTEGER NOT NULL REFERENCES users (id) ON DELETE CASCADE);
  INSERT INTO users VALUES (1, 'ann'); INSERT INTO notes VALUES (1, 1)`;
/** As Prisma generates it for a column that becomes required, and a new one with `@default(now())`. */
const prisma = `-- RedefineTables
PRAGMA defer_foreign_keys=ON;
PRAGMA foreign_keys=OFF;
CREATE TABLE "new_users" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "name" TEXT NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
);
INSERT INTO "new_users" ("id", "name") SELECT "id", "name" FROM "users";
DROP TABLE "users";
ALTER TABLE "new_users" RENAME TO "users";
PRAGMA foreign_keys=ON;
PRAGMA defer_foreign_keys=OFF;`;
/** As Drizzle generates it for a column that becomes required. */
const drizzle = `PRAGMA foreign_keys=OFF;--> statement-breakpoint
CREATE TABLE \`__new_users\` (
	\`id\` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	\`name\` text NOT NULL
);
--> statement-breakpoint
INSERT INTO \`__new_users\`("id", "name") SELECT "id", "name" FROM \`users\`;--> statement-breakpoint
DROP TABLE \`users\`;--> statement-breakpoint
ALTER TABLE \`__new_users\` RENAME TO \`users\`;--> statement-breakpoint
PRAGMA foreign_keys=ON;`;

const rowsOf = (machine) => machine.query(callOf(['SELECT * FROM users', 'SELECT * FROM notes']));
const notes = [{ id: 1, owner: 1 }];
const before = [[{ id: 1, name: 'ann' }], notes];
const migrate = (machine) => machine.onVersionChange({ index: 1, version: machine.version, wallTime: 86_400_000 });

it.each([
  ['Prisma', prisma, { createdAt: '1970-01-02 00:00:00' }],
  ['Drizzle', drizzle, {}],
  ['a script that leaves the keys off', drizzle.replace('PRAGMA foreign_keys=ON', ''), {}],
])('keeps the rows of a child table when %s rebuilds its parent, and then enforces the keys', (_, script, more) => {
  const machine = openIn(newFolder(), applicationOf(first, script));
  migrate(machine);
  expect(rowsOf(machine)).toEqual([[{ id: 1, name: 'ann', ...more }], notes]);
  machine.apply({ index: 2, command: callOf(['DELETE FROM users']) });
  expect(rowsOf(machine)).toEqual([[], []]);
});

it.each([
  ['DELETE FROM notes', 'DROP TABLE missing'],
  [prisma, 'DROP TABLE missing'],
  ['BEGIN; DELETE FROM notes; COMMIT; DROP TABLE missing'],
  ['DELETE FROM notes; END'],
  ['BEGIN; DELETE FROM notes'],
  ['DELETE FROM notes; DROP TABLE _raft'],
])('changes nothing if a migration fails: %#', (...scripts) => {
  const machine = openIn(newFolder(), applicationOf(first, ...scripts));
  expect(() => migrate(machine)).toThrow(/the migration to version \d failed/);
  machine.close();
  expect(readdirSync(folders.get(machine))).toEqual(['app.db']);
  const after = openIn(folders.get(machine), applicationOf(first));
  expect([after.lastApplied(), rowsOf(after)]).toEqual([0, before]);
});

it('migrates once, wherever a kill interrupts it', () => {
  const application = applicationOf(first, drizzle, "UPDATE users SET name = name || '!'");
  const kills = [];
  let doomed;
  watchStatements(() => doomed && kills.push(filesOf(doomed)));
  doomed = openIn(newFolder(), application);
  migrate(doomed);
  doomed = undefined;
  const indexes = kills.map((folder) => {
    const machine = openIn(folder, application);
    const index = machine.lastApplied();
    if (index === 0) migrate(machine);
    expect(rowsOf(machine)).toEqual([[{ id: 1, name: 'ann!' }], notes]);
    return index;
  });
  expect(new Set(indexes)).toEqual(new Set([0, 1]));
});

it.skipIf(process.platform === 'win32')('keeps the permissions of the file that a copy replaces', () => {
  const machine = openIn(newFolder(), applicationOf(first, drizzle));
  const path = join(folders.get(machine), 'app.db');
  chmodSync(path, 0o600);
  migrate(machine);
  expect(statSync(path).mode & 0o777).toBe(0o600);
});

it('takes a dump as the first migration, and repeats one that failed', () => {
  const folder = newFolder();
  expect(() => openIn(folder, applicationOf(`${first}; nonsense`))).toThrow(/version 1 failed/);
  const dump = `PRAGMA foreign_keys=OFF; BEGIN TRANSACTION; ${first}; COMMIT;`;
  expect(rowsOf(openIn(folder, applicationOf(dump)))).toEqual(before);
});

it('opens a file as release 0.8.0 wrote it', () => {
  const folder = newFolder();
  const { exec, close } = connect(join(folder, 'app.db'));
  exec(`PRAGMA journal_mode = WAL; ${first}; CREATE TABLE _raft AS SELECT 5 AS applied, 1 AS version;
    CREATE TABLE _raft_results (entry INTEGER PRIMARY KEY, outcome TEXT NOT NULL);
    INSERT INTO _raft_results VALUES (5, '{"value":7}')`);
  close();
  const machine = openIn(folder, applicationOf(first));
  expect([machine.lastApplied(), machine.resultAt(5), rowsOf(machine)]).toEqual([5, { value: 7 }, before]);
  machine.close();
  expect(() => openIn(folder, applicationOf(drizzle))).toThrow(/migration 1 is not/);
});

it('does not start unless its migrations begin with those that have run', () => {
  const second = 'ALTER TABLE users ADD age';
  const third = 'ALTER TABLE users ADD role';
  const machine = openIn(newFolder(), applicationOf(first, second, 'DROP TABLE missing'));
  machine.onVersionChange({ index: 1, version: 2, wallTime: 0 });
  machine.close();
  const open = (...scripts) => openIn(folders.get(machine), applicationOf(...scripts));
  expect(() => open(first, third, second)).toThrow(/migration 2 is not the one that has run/);
  expect(() => open(first, `${second} TEXT`)).toThrow(/migration 2 is not/);
  expect(() => open(first.replace('ann', 'bob'), second)).toThrow(/migration 1 is not/);
  expect(() => open(second, third)).toThrow(/migration 1 is not/);
  const corrected = open(first.replaceAll('\n', '\r\n'), second, third);
  corrected.onVersionChange({ index: 2, version: 3, wallTime: 0 });
  expect(rowsOf(corrected)[0]).toEqual([{ id: 1, name: 'ann', age: null, role: null }]);
});

it.each([
  ['in place', 'CREATE UNIQUE INDEX names ON users (name); DELETE FROM notes'],
  ['on a copy', `${drizzle} CREATE UNIQUE INDEX names ON users (name); DELETE FROM notes`],
])('tries a migration %s, and keeps an open group and a running snapshot', async (_, script) => {
  const application = applicationOf(first, script);
  const machine = openIn(newFolder(), application);
  const copy = openIn(newFolder(), application);
  const apply = (index, text) => machine.apply({ index, command: callOf([text]), wallTime: 0 });
  const trial = () => machine.tryVersionChange({ index: 9, version: 2, wallTime: 0 });
  apply(1, 'CREATE TABLE filler AS SELECT zeroblob(1100000) AS bytes');
  async function* underTrials() {
    for await (const chunk of machine.snapshot({ index: 1 })) {
      yield chunk;
      if (machine.lastApplied() > 1) continue;
      apply(2, "INSERT INTO users VALUES (2, 'ann')");
      expect(trial).toThrow(/version 2 failed: UNIQUE/);
      apply(3, "UPDATE users SET name = 'bob' WHERE id = 2");
      const digest = machine.digest();
      trial();
      expect(machine.digest()).toBe(digest);
    }
  }
  await copy.restore(underTrials(), { index: 1 });
  expect(rowsOf(copy)).toEqual(before);
  expect(readdirSync(folders.get(machine))).toEqual(['app.db', 'app.db-wal']);
  const after = openIn(filesOf(machine), applicationOf(first));
  expect([after.lastApplied(), rowsOf(after)]).toEqual([3, [[...before[0], { id: 2, name: 'bob' }], notes]]);
});

describe('while the code is ahead of the schema', () => {
  const application = applicationOf(first, 'ALTER TABLE users ADD role');
  const promote = "UPDATE users SET role = 'admin'";
  const apply = (machine, index, input) => machine.apply({ index, command: callOf(input), wallTime: 0 });

  function awaitedBy(machine, input) {
    const call = callOf(input);
    machine.validate(call);
    return machine.versionOf(call);
  }

  it('a command waits if it needs the migration, or if the database is new', () => {
    const machine = openIn(newFolder(), application);
    expect(awaitedBy(machine, ['SELECT 1'])).toBe(2);
    apply(machine, 1, ['DELETE FROM notes']);
    const inputs = [['DELETE FROM users'], ['INSERT INTO users (id) VALUES (1)'], [promote], [`?${promote}`]];
    expect(inputs.map((input) => awaitedBy(machine, input))).toEqual([1, 1, 2, 2]);
    expect(rowsOf(machine)).toEqual([before[0], []]);
  });

  it('a command in the log that needs the migration stops the member, even if it wraps the error', () => {
    const machine = openIn(newFolder(), application);
    expect(() => apply(machine, 1, (sql) => sql('SELECT 1 WHERE 0')[0].id)).toThrow(CommandRejected);
    const wrapping = (sql) => {
      try {
        sql(promote);
      } catch {
        throw new CommandRejected('that name is taken');
      }
    };
    expect(() => apply(machine, 2, wrapping)).toThrow(/needs a later migration/);
    expect(() => rowsOf(machine)).toThrow(/needs a later migration/);
  });

  it('a change of the schema that fails on the rows is rejected, and stops nobody', () => {
    const machine = openIn(newFolder(), application);
    const texts = ['CREATE TABLE tags AS VALUES (1), (1)', 'CREATE UNIQUE INDEX once ON tags (column1)'];
    expect(() => apply(machine, 1, texts)).toThrow(CommandRejected);
    expect(awaitedBy(machine, texts)).toBe(1);
    expect(rowsOf(machine)).toEqual(before);
  });

  it('an error of the disk in the trial of a command stops the member, and rejects nothing', () => {
    watchStatements((text, fail) => text === 'DELETE FROM users' && fail({ rollsBack: true }));
    const machine = openIn(newFolder(), application);
    apply(machine, 1, ['DELETE FROM notes']);
    expect(awaitedBy(machine, ['DELETE FROM users'])).toBe(1);
    expect(() => apply(machine, 2, ['SELECT 1'])).toThrow(/full/);
  });
});
