import { mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { silentLogger } from '@raft/core';
import { expect, it } from 'vitest';
import { adopt } from '../src/adopt.js';
import { databaseIn, draftOf } from '../src/member.js';
import { shop } from '../src/shop.js';
import { settingsOf, trigger, withSchema } from './member-setup.js';
import { plainDatabase, start, stockAt } from './support.ts';

it('does not start after an interrupted adoption, until that is repeated', async () => {
  const [a] = settingsOf('a');
  mkdirSync(draftOf(a.dir));
  writeFileSync(databaseIn(draftOf(a.dir)), 'half a file');
  for (const dir of [a.dir, draftOf(a.dir)]) await expect(start({ ...a, dir })).rejects.toThrow(/has not finished/);
  await expect(adopt(shop, databaseIn(draftOf(a.dir)), a)).rejects.toThrow(/original/);
  await adopt(shop, plainDatabase(), a);
  expect(await stockAt((await start(a)).node)).toBe(1_000_000);
});

it.each([
  ['ALTER TABLE orders DROP COLUMN placed_at', /lacks orders.placed_at/],
  ['ALTER TABLE orders ADD COLUMN cancelled_at', /duplicate column/],
  ['CREATE TABLE notes (sku REFERENCES products DEFERRABLE INITIALLY DEFERRED)', /notes has a deferred/],
  ['CREATE TABLE notes (author REFERENCES users)', /notes has a foreign key to a missing table/],
  ['CREATE TRIGGER audit AFTER INSERT ON orders BEGIN SELECT notify(); END', /no migration has its trigger audit/],
])('adopts nothing after %s', async (change, message) => {
  const [a] = settingsOf('a');
  await expect(adopt(shop, plainDatabase(change), a)).rejects.toThrow(message);
  expect(readdirSync(dirname(a.dir))).toEqual([]);
});

it('adopts a trigger that only mentions the clock', async () => {
  const [a] = settingsOf('a');
  const more = `CREATE TABLE visits (at, zone, "current_time");
    CREATE TRIGGER checked BEFORE INSERT ON visits BEGIN
      -- It's the command that sets it, and not CURRENT_TIMESTAMP.
      SELECT RAISE(ABORT, 'date() cannot read it') WHERE date(new.at, new."current_time") IS NULL AND new.zone = 'UTC';
    END`;
  await adopt(withSchema(more), plainDatabase(more), a);
  expect(readdirSync(a.dir)).toContain('app.db');
});

it('names the defaults and views that use the clock or random values', async () => {
  const [a] = settingsOf('a');
  const more = `${trigger('date(new.placed_at)')}; CREATE VIEW lucky AS SELECT random();
    CREATE TABLE notes (made DEFAULT CURRENT_TIMESTAMP, seen DEFAULT (unixepoch()), zone DEFAULT 'utc')`;
  const warnings = [];
  const logger = { ...silentLogger, warn: (_, message) => warnings.push(message), child: () => logger };
  await adopt(withSchema(more), plainDatabase(more), { ...a, options: { logger } });
  expect(warnings.join()).toContain('by the default of notes.made, the default of notes.seen, the view lucky. ');
});

it("says what to leave out of the output of sqlite3's .schema", async () => {
  const application = withSchema('CREATE TABLE sqlite_sequence(name,seq)');
  await expect(adopt(application, plainDatabase(), settingsOf('a')[0])).rejects.toThrow(/Leave out the tables/);
});

it('refuses to start without its database, and starts once that is back', async () => {
  const [a] = settingsOf('a');
  await adopt(shop, plainDatabase(), a);
  renameSync(databaseIn(a.dir), `${a.dir}.db`);
  await expect(start(a)).rejects.toThrow(/Check the path/);
  renameSync(`${a.dir}.db`, databaseIn(a.dir));
  expect(await stockAt((await start(a)).node)).toBe(1_000_000);
});
