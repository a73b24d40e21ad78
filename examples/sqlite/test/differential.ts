/** Compares the state machine, under faults, with a plain database that runs each command in a transaction of its own. */
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { CommandRejected } from '@raft/core';
import { expect, onTestFinished, vi } from 'vitest';
import { Rng } from '../../../packages/testing/src/simulator/engine/random.ts';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { applicationOf, callOf, filesOf, folders, openIn, runAll, watchStatements } from './machines.ts';

const schema = `
  CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT UNIQUE ON CONFLICT ROLLBACK);
  CREATE TABLE notes (id INTEGER PRIMARY KEY AUTOINCREMENT, owner REFERENCES users ON DELETE CASCADE, body, kind AS (body ->> 'kind') STORED);
  CREATE TRIGGER refuse BEFORE INSERT ON notes WHEN new.body = '7' BEGIN SELECT RAISE(ROLLBACK, 'seven'); END;
  CREATE TABLE log (id INTEGER PRIMARY KEY, value)`;
const rebuild = `
  CREATE TABLE next (id INTEGER PRIMARY KEY, name TEXT UNIQUE ON CONFLICT ROLLBACK);
  INSERT INTO next SELECT id, name FROM users; DROP TABLE users; ALTER TABLE next RENAME TO users;`;
const migrations = [
  () => `PRAGMA foreign_keys=OFF; ${rebuild} PRAGMA foreign_keys=ON`,
  () => `pragma /* off */ main."foreign_keys"('no'); BEGIN; ${rebuild} COMMIT`,
  () => 'PRAGMA foreign_keys = 0; PRAGMA foreign_keys = 1; DELETE FROM users WHERE id = 1',
  (n) => `ALTER TABLE log ADD COLUMN c${n} DEFAULT ${n}; -- a comment`,
  () => 'DELETE FROM users WHERE id = 2',
  () => 'BEGIN; DELETE FROM notes; ROLLBACK; PRAGMA ignore_check_constraints = ON; VACUUM',
  () => 'CREATE TEMP TABLE log AS SELECT * FROM main.log',
  () => 'CREATE TABLE IF NOT EXISTS pins (owner REFERENCES users DEFERRABLE INITIALLY DEFERRED)',
];
const writes = [
  (n, m) => `INSERT INTO users VALUES (${n}, 'u${m}')`,
  (n, m) => `INSERT OR IGNORE INTO users VALUES (${n}, 'u${m}')`,
  (n, m) => `INSERT OR FAIL INTO users VALUES (${n + 10}, NULL), (${m}, NULL)`,
  (n, m) => `INSERT INTO notes (owner, body) VALUES (${n}, '${m}') RETURNING id`,
  (n, m) => `INSERT INTO notes (owner, body) SELECT id, '${m}' FROM users WHERE id >= ${n} ORDER BY id`,
  (n) => `UPDATE notes SET body = '{' WHERE owner = ${n}`,
  (n) => `DELETE FROM users WHERE id = ${n} AND id % 3 = 0`,
  (n) => `INSERT INTO log (id) VALUES ('x${n}')`,
  () => 'INSERT INTO log (value) VALUES (last_insert_rowid())',
  () => 'SELECT * FROM log ORDER BY id DESC LIMIT 1',
  (n) => `?INSERT INTO pins VALUES (${n + 3})`,
  (n) => `?ALTER TABLE log ADD COLUMN d${n}`,
  () => 'SAVEPOINT own',
  () => '?ROLLBACK TO own',
];
const wrongQueries = [
  'DELETE FROM notes',
  'WITH x AS (SELECT 1) DELETE FROM users RETURNING id',
  'ROLLBACK',
  'BEGIN',
  'PRAGMA foreign_keys = OFF',
];
const dump = (sql) =>
  sql("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB '_raft*' ORDER BY name").map(
    ({ name }) => [name, sql(`SELECT * FROM ${name} ORDER BY ${name === 'pins' ? 'owner' : 'rowid'}`)],
  );

/** Gives `work` a new connection, so that nothing but the file is carried over. */
function plainly(path, work) {
  const database = new DatabaseSync(path);
  try {
    database.exec('PRAGMA synchronous = OFF');
    return work(database, (text) => {
      const statement = database.prepare(text);
      if (statement.reader ?? statement.columns().length > 0) return statement.all().map((row) => ({ ...row }));
      statement.run();
      return [];
    });
  } finally {
    database.close();
  }
}

function plainOutcome(database, sql, texts) {
  try {
    database.exec('BEGIN');
    const results = texts.flatMap((text) => {
      const result = runAll(sql, [text]);
      if (!(database.inTransaction ?? database.isTransaction)) throw new Error('undone');
      return result;
    });
    database.exec('COMMIT');
    return results;
  } catch {
    return 'rejected';
  }
}

export async function compareWithPlainDatabase(seed, steps) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => vi.useRealTimers());
  const { next } = new Rng(seed, 'sqlite');
  const below = (limit) => Math.floor(next() * limit);
  const pick = (list) => list[below(list.length)];
  const application = applicationOf(schema, ...Array.from({ length: 8 }, (_, n) => pick(migrations)(n)));
  const plain = join(newFolder(), 'plain.db');
  plainly(plain, (database) => database.exec(schema));

  let failsIn = 0;
  let faults = 0;
  watchStatements((_, fail) => {
    if (--failsIn !== 0) return;
    faults++;
    fail({ rollsBack: next() < 0.7 });
  });
  let machine = openIn(newFolder(), application);
  let version = 1;
  let persisted = 0;
  const log = [];
  /** It has no faults, restarts or rejected commands, and commits each entry alone. The digests must equal its own. */
  const calm = openIn(newFolder(), application);
  const calmDigestAfter = ({ index, texts, version, outcome }) => {
    if (texts === undefined) calm.onVersionChange({ index, version, wallTime: 0 });
    else if (outcome !== 'rejected') calm.apply({ index, command: callOf(texts), wallTime: 0 });
    calm.lastApplied();
    return calm.digest();
  };
  const give = (entry) => {
    run(entry);
    expect(machine.digest(), `the digest at entry ${entry.index}`).toBe(entry.digest);
  };
  const run = ({ index, texts, version, outcome }) => {
    if (texts === undefined) return machine.onVersionChange({ index, version, wallTime: 0 });
    let found = 'rejected';
    try {
      found = machine.apply({ index, command: callOf(texts), wallTime: 0 });
    } catch (error) {
      if (!(error instanceof CommandRejected)) throw error;
    }
    expect(found, `entry ${index}: ${texts.join('; ')}`).toEqual(outcome);
  };
  const restart = (folder) => {
    machine = openIn(folder, application);
    expect(machine.lastApplied()).toBeGreaterThanOrEqual(persisted);
    log.slice(machine.lastApplied()).forEach(give);
  };
  /** A member that fails starts again. A query that fails leaves it running. */
  const underFaults = async (work, { isQuery = false } = {}) => {
    failsIn = next() < (isQuery ? 0.5 : 0.1) ? 1 + below(isQuery ? 5 : 12) : 0;
    try {
      await work();
    } catch (error) {
      // If the fault hits the end of a query, the connection stays read-only.
      if (!/the disk is full|readonly/.test(error.message) || faults === 0) throw error;
      failsIn = 0;
      if (isQuery) return;
      // What is left of the member must not store anything wrong either.
      if (next() < 0.5) await vi.runAllTimersAsync();
      const folder = filesOf(machine);
      machine.close();
      restart(next() < 0.5 ? folder : folders.get(machine));
    } finally {
      failsIn = 0;
    }
  };
  const compare = () => {
    const expected = plainly(plain, (_, sql) => dump(sql));
    return underFaults(() => expect(machine.query(callOf(dump))).toEqual(expected));
  };
  const append = (fields) => {
    const entry = { index: log.length + 1, ...fields };
    log.push({ digest: calmDigestAfter(entry), ...entry });
    return underFaults(() => give(log.at(-1)));
  };
  const command = () => {
    const texts = Array.from(
      { length: 1 + below(3) },
      () => (next() < 0.2 ? '?' : '') + pick(writes)(below(9), below(9)),
    );
    return append({ texts, outcome: plainly(plain, (database, sql) => plainOutcome(database, sql, texts)) });
  };
  const actions = [
    ...Array(16).fill(command),
    ...Array(3).fill(() => underFaults(() => machine.query(callOf(['SELECT * FROM notes'])), { isQuery: true })),
    () => expect(() => machine.query(callOf([pick(wrongQueries)]))).toThrow(),
    () => underFaults(() => vi.runAllTimers()),
    compare,
    () =>
      underFaults(() => {
        machine.persistThrough(log.length);
        persisted = log.length;
      }),
    () => restart(filesOf(machine)),
    () => {
      const entry = { index: log.length + 1, version: version + 1 + below(2), wallTime: 0 };
      return underFaults(() => machine.tryVersionChange(entry), { isQuery: true });
    },
    () => underFaults(() => machine.validate(callOf([pick(writes)(below(9), below(9))])), { isQuery: true }),
    () => {
      const scripts = application.migrations.slice(version, version + 1 + below(2));
      for (const script of scripts) plainly(plain, (database) => database.exec(script));
      version += scripts.length;
      return append({ version });
    },
    async () => {
      const source = machine;
      const index = log.length;
      const chunks = [];
      await underFaults(async () => {
        for await (const chunk of source.snapshot({ index })) chunks.push(Buffer.from(chunk));
      });
      if (machine !== source) return;
      await command();
      persisted = Math.min(persisted, index);
      await underFaults(async () => {
        await machine.restore(chunks, { index });
        persisted = index;
        log.slice(index).forEach(give);
      });
    },
  ];
  for (let step = 0; step < steps; step++) await pick(actions)();
  await compare();
  restart(filesOf(machine));
  expect(machine.query(callOf(dump))).toEqual(plainly(plain, (_, sql) => dump(sql)));
  expect(machine.digest()).toBe(calm.digest());
  expect(new Set(log.map(({ digest }) => digest)).size).toBeGreaterThan(10);
  expect(faults).toBeGreaterThan(0);
}
