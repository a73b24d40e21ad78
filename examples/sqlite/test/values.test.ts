import { CommandRejected } from '@raft/core';
import { expect, it } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { applicationOf, callOf, openIn } from './machines.ts';

const open = () => openIn(newFolder(), applicationOf('CREATE TABLE items (value)'));
const apply = (machine, index, run) => machine.apply({ index, command: callOf(run), wallTime: 0 });

it('stores each kind of value, and has the same digest in every release', () => {
  const cases = [
    [undefined, 'NULL'],
    [Number.NaN, 'NULL'],
    [true, '1'],
    [false, '0'],
    [1.5, '1.5'],
    [2n ** 62n, '4611686018427387904'],
    ['ok😀'.slice(0, 3), "'ok\ufffd'"],
    ['', "''"],
    [Buffer.from('hi'), "X'6869'"],
    [new Uint16Array([1, 0x0202]).subarray(1), "X'0202'"],
    [new Uint8Array(new ArrayBuffer(0)), "X''"],
  ];
  const machine = open();
  for (const [at, [value, stored]] of cases.entries()) {
    const insert = (sql) => sql('INSERT INTO items VALUES (?) RETURNING quote(value) AS stored', value);
    expect(apply(machine, at + 1, insert)).toEqual([{ stored }]);
  }
  apply(machine, 20, (sql) => sql('UPDATE items SET value = ? WHERE value IS NULL', 'a\0b'));
  apply(machine, 21, ["DELETE FROM items WHERE typeof(value) = 'blob'"]);
  // Members compare it, so a change of the method would stop a member during an upgrade.
  expect(machine.digest()).toMatchInlineSnapshot(`"3995737624"`);
});

it('reads a blob as a Buffer, and repairs half a surrogate pair in the text of a statement', () => {
  const [row] = apply(open(), 1, (sql) => sql("SELECT x'6869' AS data, hex('\ud83d') AS text"));
  expect([row.data.toString('base64'), row.text]).toEqual(['aGk=', 'EFBFBD']);
});

it('binds by position, by number and by name', () => {
  const rows = apply(open(), 1, (sql) => [
    ...sql("SELECT ? AS a, ? AS b WHERE '?' != ':c' -- or @d?", 1, 2),
    ...sql('SELECT ? AS a, ? AS b', [1, 2]),
    ...sql('SELECT ?2 AS b, ?1 AS a', 1, 2),
    ...sql('SELECT :a AS a, $b AS b WHERE :a', { a: true, $b: 2, unused: new Date() }),
    ...sql('SELECT @a AS a, ? AS b', { a: 1 }, 2),
    ...sql('SELECT:a AS a, b$c AS b FROM (SELECT@b AS b$c)', { a: 1, b: 2 }),
    ...sql('SELECT 1 AS a, é$c AS b FROM (SELECT 2 AS é$c)'),
  ]);
  expect(rows).toEqual(Array(7).fill({ a: 1, b: 2 }));
});

it('rejects a value that SQLite lacks, and a wrong number of values', () => {
  const machine = open();
  const calls = [
    ['?', new Date(0)],
    ['?', { tags: [] }],
    ['?', ['a', 'b']],
    ['?', new Map()],
    ['?', () => 1],
    ['?', 2n ** 63n],
    ['?'],
    ['?', 1, 2],
    ['?2', 1],
    [':a', { b: 1 }],
    [':a', { a: new Date(0) }],
    [':a', 1],
  ];
  for (const [at, [place, ...values]] of calls.entries()) {
    const insert = (sql) => sql(`INSERT INTO items VALUES (${place})`, ...values);
    expect(() => apply(machine, at + 1, insert), `call ${at}`).toThrow(CommandRejected);
  }
  expect(machine.query(callOf(['SELECT * FROM items']))).toEqual([[]]);
});
