import { chmodSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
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
});
