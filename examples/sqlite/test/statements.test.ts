import { readFileSync } from 'node:fs';
import { setImmediate as turn } from 'node:timers/promises';
import { CommandRejected } from '@raft/core';
import { describe, expect, it } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { applicationOf, callOf, filesOf, openIn, watchStatements } from './machines.ts';

const application = applicationOf(`
  CREATE TABLE notes (id INTEGER PRIMARY KEY, body, kind AS (body ->> 'kind') STORED, made DEFAULT CURRENT_TIMESTAMP)`);
const add = (id) => `INSERT INTO notes (id) VALUES (${id})`;
const apply = (machine, index, input) => machine.apply({ index, command: callOf(input), wallTime: index * 1_000 });
const query = (machine, input) => machine.query(callOf(input));
const idsIn = (machine) => query(machine, ['SELECT id FROM notes'])[0].map(({ id }) => id);
const reopen = (machine) => openIn(filesOf(machine), application);
const recurse = () => 1 + recurse();

function throws(error) {
  throw error;
}

/** Its first entry is applied, and not committed yet. */
function started() {
  const machine = openIn(newFolder(), application);
  apply(machine, 1, [add(1)]);
  return machine;
}

function expectToContinue(machine, index) {
  apply(machine, index, [add(9)]);
  machine.persistThrough(index);
  expect(idsIn(reopen(machine))).toEqual([1, 9]);
}

describe('a query', () => {
  it('loses no write if it fails on a full disk', () => {
    watchStatements((text, fail) => text.includes('ORDER BY body') && fail({ rollsBack: true }));
    const machine = started();
    expect(() => query(machine, ['SELECT * FROM notes ORDER BY body'])).toThrow(/full/);
    expectToContinue(machine, 2);
  });

  it.each([
    'DELETE FROM notes',
    'WITH x AS (SELECT 1) DELETE FROM notes RETURNING id',
    'SELECT 1; DELETE FROM notes',
    'ROLLBACK',
    'BEGIN',
    '/* SELECT */ ; PRAGMA query_only = OFF',
    '-- SELECT\nEXPLAIN PRAGMA query_only = OFF',
    "ATTACH ':memory:' AS other",
    'CREATE TEMP TABLE notes (id)',
  ])('cannot run %s', (text) => {
    const machine = started();
    expect(() => query(machine, [text])).toThrow(/only SELECT|readonly|more than one/);
    expectToContinue(machine, 2);
  });

  it('can read but not write after an await, and never within a command', async () => {
    const machine = started();
    const sql = await query(machine, (own) => turn(own));
    apply(machine, 2, [add(2)]);
    expect(() => sql('WITH x AS (SELECT 1) DELETE FROM notes')).toThrow(/readonly/);
    expect(sql("/* all */ select name FROM pragma_table_info('notes')")).toHaveLength(3);
    expect(() => apply(machine, 3, (own) => [own(add(3)), sql('SELECT 1')])).toThrow(/its own sql/);
    expect(idsIn(reopen(machine))).toEqual([1, 2]);
  });

  it('cannot write through the sql of a command', () => {
    const machine = started();
    let kept;
    apply(machine, 2, (sql) => {
      kept = sql;
    });
    expect(() => query(machine, () => kept('DELETE FROM notes'))).toThrow(/after it returned/);
    expectToContinue(machine, 3);
  });
});

describe('a command', () => {
  it.each([
    "INSERT INTO notes (body) VALUES ('{')",
    "INSERT INTO notes (id) VALUES ('one')",
    'SELECT abs(-9223372036854775807 - 1)',
    'SELECT zeroblob(3e9)',
    'SELECT 9007199254740993',
    '?INSERT OR ROLLBACK INTO notes (id) VALUES (1)',
  ])('is rejected by %s', (text) => {
    const machine = started();
    expect(() => apply(machine, 2, [add(2), text, add(3)])).toThrow(CommandRejected);
    expectToContinue(machine, 3);
  });

  it.each([
    ['a typo', [add(2), 'SELECT * FROM missing'], /no such table/],
    ['COMMIT', [add(2), 'COMMIT'], /must leave the transaction/],
    ["Raft's savepoint", [add(2), 'RELEASE _raft'], /must leave the transaction/],
    ['a PRAGMA', ['PRAGMA defer_foreign_keys = ON'], /must leave the transaction/],
    ['two statements', [`${add(2)}; ${add(3)}`], /more than one/],
    ['a temporary table', ['CREATE TABLE temp.notes (id)'], /temporary/],
    ['an await', async (sql) => sql(add(2)) && sql(add(await 3)), /synchronous/],
    ['a missing row', (sql) => sql(add(2))[0].id, /undefined/],
    ['a throw of null', (sql) => sql(add(2)) && throws(null), /null/],
    ['an endless recursion', (sql) => sql(add(2)) && recurse(), /call stack/],
    ['a result that is no JSON', (sql) => sql(add(2)) && 1n, /BigInt/],
    ['a reason that is no JSON', (sql) => sql(add(2)) && throws(new CommandRejected('no', 1n)), /BigInt/],
  ])('fails alone with %s, and its rejection survives a restart', (_, input, message) => {
    const machine = started();
    const rejection = expect.objectContaining({ name: 'CommandRejected', message: expect.stringMatching(message) });
    expect(() => apply(machine, 2, input)).toThrow(rejection);
    apply(machine, 3, [add(9)]);
    machine.persistThrough(3);
    const after = reopen(machine);
    expect(() => after.resultAt(2)).toThrow(rejection);
    expect(idsIn(after)).toEqual([1, 9]);
  });

  it.each([
    [
      'a full disk, even if it is caught',
      ['PRAGMA max_page_count = 1', '?CREATE TABLE t AS SELECT zeroblob(1e5)'],
      /full/,
    ],
    ['a lack of memory', () => new ArrayBuffer(2 ** 52), /allocation failed/],
    ['an error of a file', () => readFileSync(newFolder()), /EISDIR/],
  ])('stops the member, and stores nothing, with %s', (_, input, message) => {
    const machine = started();
    expect(() => apply(machine, 2, input)).toThrow(message);
    expect(() => machine.persistThrough(2)).toThrow(message);
    machine.close();
    expect(idsIn(reopen(machine))).toEqual([]);
  });

  it('is not run again when a later one undoes the group, and has the time of its entry', () => {
    const machine = started();
    const ids = [3, 2];
    apply(machine, 2, (sql) => sql(add(ids.pop())));
    expect(() => apply(machine, 3, ['INSERT OR ROLLBACK INTO notes (id) VALUES (1)'])).toThrow(CommandRejected);
    expect(query(machine, ['SELECT id, made FROM notes'])[0]).toEqual([
      { id: 1, made: '1970-01-01 00:00:01' },
      { id: 2, made: '1970-01-01 00:00:02' },
    ]);
  });

  it('keeps its rows when a later one undoes the group, although it has reused a parameter', () => {
    const machine = started();
    apply(machine, 2, (sql) => {
      const row = { id: 0, made: Buffer.alloc(1) };
      for (row.id of [2, 4]) {
        row.made.fill(row.id);
        sql('INSERT INTO notes (id, made) VALUES (:id, :made)', row);
        sql('INSERT INTO notes (id, made) VALUES (?, ?)', row.id + 1, row.made);
      }
    });
    expect(() => apply(machine, 3, ['INSERT OR ROLLBACK INTO notes (id) VALUES (1)'])).toThrow(CommandRejected);
    const [rows] = query(machine, ['SELECT hex(made) AS made FROM notes WHERE id > 1']);
    expect(rows.map(({ made }) => made)).toEqual(['02', '02', '04', '04']);
  });

  it('loses no rows when a later one undoes the group, at whichever statement the group has become full', () => {
    const machine = started();
    const undo = 'INSERT OR ROLLBACK INTO notes (id) VALUES (1)';
    const expected = [1];
    for (let spare = 0, index = 2; spare < 1_500; spare += 75, index += 3) {
      machine.persistThrough(index - 1);
      const filler = Buffer.alloc(4 * 2 ** 20 - spare);
      apply(machine, index, (sql) => [sql('SELECT length(?)', filler), sql(add(index))]);
      expect(() => apply(machine, index + 1, [add(index + 1), undo])).toThrow(CommandRejected);
      apply(machine, index + 2, [add(index + 2)]);
      expected.push(index, index + 2);
    }
    expect(idsIn(machine)).toEqual(expected);
  });

  it('is rejected if it violates a deferred foreign key at its end', () => {
    const machine = started();
    const table = 'CREATE TABLE pins (note REFERENCES notes DEFERRABLE INITIALLY DEFERRED)';
    expect(() => apply(machine, 2, [table, 'INSERT INTO pins VALUES (9)'])).toThrow(CommandRejected);
    apply(machine, 3, [table]);
    expect(() => apply(machine, 4, ['INSERT INTO pins VALUES (9)'])).toThrow(CommandRejected);
    apply(machine, 5, ['INSERT INTO pins VALUES (9)', add(9)]);
    expect(idsIn(reopen(machine))).toEqual([1, 9]);
  });
});
