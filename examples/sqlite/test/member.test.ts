import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { dirname, join } from 'node:path';
import { RaftNode, silentLogger } from '@raft/core';
import { expect, it, onTestFinished } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { adopt } from '../src/adopt.js';
import { httpApi } from '../src/http.js';
import { databaseIn, draftOf, restore, storageIn } from '../src/member.js';
import { shop } from '../src/shop.js';
import { connect } from '../src/sqlite-machine.js';
import { order, patient, plainDatabase, restock, settingsOf, start, stockAt } from './support.ts';

const withSchema = (more) => ({ ...shop, migrations: [`${shop.migrations[0]}; ${more}`, shop.migrations[1]] });
const trigger = (value) =>
  `CREATE TRIGGER touch AFTER INSERT ON orders BEGIN UPDATE orders SET placed_at = ${value}; END`;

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

it('gives an adopted database to a new member, with what was in its WAL, and leaves the file unchanged', {
  tags: ['variant'],
}, async () => {
  const [a, b] = settingsOf('a', 'b');
  const live = plainDatabase();
  const file = join(newFolder(), 'old.db');
  const writer = connect(live);
  writer.exec('PRAGMA journal_mode = WAL; UPDATE products SET stock = 7');
  cpSync(dirname(live), dirname(file), { recursive: true });
  writer.close();
  const content = () => [file, `${file}-wal`].map((path) => readFileSync(path, 'hex'));
  const before = content();
  await adopt(shop, file, a);
  expect(content()).toEqual(before);
  const first = await start(a);
  const second = await start(b);
  await first.node.addNode('b', 'memory', 2, { learner: true, ...patient });
  expect(await stockAt(second.node)).toBe(7);
  await expect(adopt(shop, file, a)).rejects.toThrow(/adopt into a new directory/);
  await expect(restore(file, a)).rejects.toThrow(/has a database/);
});

it.each([
  "DateTime ('NOW')",
  "'--' || date('now')",
  'current_timestamp',
  'unixepoch(/* now */)',
  "strftime('%s')",
  'hex(randomblob(4))',
])('does not adopt a trigger with %s, even if the migration has another body', { tags: ['variant'] }, async (value) => {
  const [a] = settingsOf('a');
  await expect(adopt(withSchema(trigger(1)), plainDatabase(trigger(value)), a)).rejects.toThrow(/trigger touch uses/);
  expect(readdirSync(dirname(a.dir))).toEqual([]);
});

it("adopts a member's database that is ahead of its recovered log", { tags: ['variant'] }, async () => {
  const [a] = settingsOf('a');
  const [next] = settingsOf('a');
  await adopt(shop, plainDatabase(), a);
  cpSync(join(a.dir, 'raft.db'), `${a.dir}.old`);
  const { node, stop } = await start(a);
  await node.apply(order(1), patient);
  await stop();
  cpSync(`${a.dir}.old`, join(a.dir, 'raft.db'));
  await RaftNode.recoverCluster({ storage: storageIn(a.dir), nodeId: 'a' });
  await expect(start(a)).rejects.toThrow(/adopt that database/);
  await adopt(shop, databaseIn(a.dir), next);
  const adopted = await start(next);
  expect(await stockAt(adopted.node)).toBe(999_999);
  await adopted.node.apply({ type: 'cancel', input: { id: 1 } }, patient);
  expect(await stockAt(adopted.node)).toBe(1_000_000);
});

it('serves commands and queries over HTTP, and names the field of bad input', { tags: ['variant'] }, async () => {
  const { node } = await start(settingsOf('a')[0]);
  await node.apply(restock(5), patient);
  const server = httpApi(shop, node).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const send = async (path, body, key) => {
    const headers = { 'content-type': 'application/json', ...(key && { 'idempotency-key': key }) };
    const url = `http://127.0.0.1:${server.address().port}/${path}`;
    const response = await fetch(url, { method: body ? 'POST' : 'GET', headers, body });
    return `${response.status} ${await response.text()}`;
  };
  const foreign = {
    host: '127.0.0.1',
    port: server.address().port,
    path: '/product?sku=tea',
    headers: { host: 'other.test' },
  };
  expect((await once(get(foreign), 'response'))[0].resume().statusCode).toBe(403);
  const three = '{"sku":"tea","quantity":3}';
  for (const _ of [1, 2]) expect(await send('order', three, 'first')).toMatch(/^200 {"id":1,/);
  expect(await send('order', three)).toMatch(/^422 .*only 2 of tea/);
  expect(await send('orders?sku=tea&after=0')).toMatch(/^200 \[{"id":1,[^{]*$/);
  expect(await send('product?sku=coffee')).toMatch(/^404/);
  expect(await send('order', '{"sku":"tea","quantity":1.5}')).toMatch(/^400 .*quantity/);
  expect(await send('order', '{"sku":"tea","quantity":1,"price":0}')).toMatch(/^400 .*price/);
  expect(await send('restock', '{"sku":"tea","quantity":1,"description":"\\ud800"}')).toMatch(/^400 .*description/);
  expect(await send('order', '{')).toMatch(/^400 .*body/);
  expect(await send('order', three, 'a b')).toMatch(/^400 .*idempotency-key/);
  expect(await send('orders?sku=tea&after=x')).toMatch(/^400 .*after/);
  for (const command of [order(-1), { type: 'constructor' }, null]) {
    await expect(node.apply(command)).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
  }
});
