// @module-tag variant

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { connect } from '../src/sqlite-machine.js';
import { applicationOf, callOf, folders, openIn } from './machines.ts';

const columns = Array.from({ length: 1_100 }, (_, n) => `c${n}`);
const schema = `
  CREATE TABLE users (id INTEGER PRIMARY KEY, name, token DEFAULT (random()));
  CREATE TABLE "odd 'name""" (a PRIMARY KEY, "b c") WITHOUT ROWID;
  INSERT INTO users VALUES (1, 'ann', 0), (2, 'bob', 0)`;
const apply = (machine, index, texts) => machine.apply({ index, command: callOf(texts), wallTime: 0 });
const migrate = (machine, index) => machine.onVersionChange({ index, version: machine.version, wallTime: 0 });

function digestAfter(texts, ...migrations) {
  const machine = openIn(newFolder(), applicationOf(schema, ...migrations));
  if (migrations.length > 0) migrate(machine, 1);
  apply(machine, 2, texts);
  return machine.digest();
}

it.each([
  ['a random default', ["INSERT INTO users (name) VALUES ('cy')"]],
  ['a table without rowid', [`INSERT INTO "odd 'name""" VALUES (1, randomblob(9))`]],
  ['a column that the command has added', ['ALTER TABLE users ADD age', 'UPDATE users SET age = random()']],
  ['the last of many columns', [`CREATE TABLE wide (${columns})`, 'INSERT INTO wide (c1099) VALUES (random())']],
  ['a migration', [], 'UPDATE users SET token = random()'],
  ['a migration on a copy', [], 'BEGIN; UPDATE users SET token = random(); COMMIT'],
  ['a write after a migration', ['UPDATE users SET age = random()'], 'ALTER TABLE users ADD age'],
])('notices a difference in %s', (_, texts, ...migrations) => {
  expect(digestAfter(texts, ...migrations)).not.toBe(digestAfter(texts, ...migrations));
});

it('notices another deleted row, swapped values, and another migration', () => {
  const names = (first, second) => [`UPDATE users SET name = iif(id = 1, '${first}', '${second}')`];
  const digests = [
    ...[1, 2].map((id) => digestAfter([`DELETE FROM users WHERE id = ${id}`])),
    digestAfter(names('x', 'y')),
    digestAfter(names('y', 'x')),
    ...['name', 'token'].map((column) => digestAfter([], `CREATE INDEX found ON users (${column})`)),
  ];
  expect(new Set(digests).size).toBe(6);
});

it('does not depend on the wording or the order of statements, or on writes that were undone', () => {
  const undone = ['SAVEPOINT own', 'UPDATE users SET token = random()', 'ROLLBACK TO own'];
  const oneByOne = ["REPLACE INTO users VALUES (2, 'x', 0)", "UPDATE users SET name = 'x' WHERE id = 1"];
  expect(digestAfter([...undone, ...oneByOne])).toBe(digestAfter(["UPDATE users SET name = 'x'"]));
});

it('lets a command and a migration drop a column', () => {
  const texts = ['ALTER TABLE users DROP name', 'INSERT INTO users VALUES (3)'];
  expect(digestAfter(texts, 'ALTER TABLE users DROP token')).toMatch(/^\d+$/);
});

it.each([
  [
    'has no digest yet',
    'ALTER TABLE _raft DROP scripts; ALTER TABLE _raft DROP digest; ALTER TABLE _raft DROP digested',
  ],
  ['has a digest', ''],
])('begins at the next migration if release 0.9.0 has written to a database that %s', (_, asBefore) => {
  const application = applicationOf(schema, 'ALTER TABLE users ADD age');
  const write = "UPDATE users SET name = 'x'";
  const other = openIn(newFolder(), application);
  apply(other, 1, [write]);
  const first = openIn(newFolder(), application);
  first.close();
  const old = connect(join(folders.get(first), 'app.db'));
  old.exec(`${asBefore}; ${write}; UPDATE _raft SET applied = 1`);
  old.close();

  const upgraded = openIn(folders.get(first), application);
  for (const machine of [upgraded, other]) apply(machine, 2, ['DELETE FROM users WHERE id = 2']);
  upgraded.close();
  const restarted = openIn(folders.get(first), application);
  expect(restarted.digest()).toBe('');
  for (const machine of [restarted, other]) migrate(machine, 3);
  expect(restarted.digest()).toMatch(/^\d+$/);
  expect(restarted.digest()).toBe(other.digest());
});
