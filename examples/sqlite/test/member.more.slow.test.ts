import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { RaftNode } from '@raft/core';
import { expect, it, onTestFinished } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { adopt } from '../src/adopt.js';
import { httpApi } from '../src/http.js';
import { databaseIn, restore, storageIn } from '../src/member.js';
import { shop } from '../src/shop.js';
import { connect } from '../src/sqlite-machine.js';
import { settingsOf, trigger, withSchema } from './member-setup.js';
import { order, patient, plainDatabase, restock, start, stockAt } from './support.ts';

it('gives an adopted database to a new member, with what was in its WAL, and leaves the file unchanged', async () => {
  const [a, b] = settingsOf('a', 'b');
  const [live, file] = [plainDatabase(), join(newFolder(), 'old.db')];
  const writer = connect(live);
  writer.exec('PRAGMA journal_mode = WAL; UPDATE products SET stock = 7');
  cpSync(dirname(live), dirname(file), { recursive: true });
  writer.close();
  const content = () => [file, `${file}-wal`].map((path) => readFileSync(path, 'hex'));
  const before = content();
  await adopt(shop, file, a);
  expect(content()).toEqual(before);
  const [first, second] = [await start(a), await start(b)];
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
])('does not adopt a trigger with %s, even if the migration has another body', async (value) => {
  const [a] = settingsOf('a');
  await expect(adopt(withSchema(trigger(1)), plainDatabase(trigger(value)), a)).rejects.toThrow(/trigger touch uses/);
  expect(readdirSync(dirname(a.dir))).toEqual([]);
});

it("adopts a member's database that is ahead of its recovered log", async () => {
  const [[a], [next]] = [settingsOf('a'), settingsOf('a')];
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

it('serves commands and queries over HTTP, and names the field of bad input', async () => {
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
