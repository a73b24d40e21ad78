import fs, { cpSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PassThrough } from 'node:stream';
import { CommandRejected } from '@raft/core';
import { stateMachineConformance } from '@raft/testing/state-machine';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { shop } from '../src/shop.js';
import { SqliteMachine } from '../src/sqlite-machine.js';
import { filesOf, folders, openIn } from './machines.ts';
import { order, plainDatabase, restock, tea } from './support.ts';

const script = { input: { parse: (input) => input }, run: (sql, texts) => texts.map((text) => sql(text)) };
const application = { ...shop, commands: { ...shop.commands, script } };
const apply = (machine, index, command) => machine.apply({ index, command, wallTime: 86_400_000 });
const open = (folder = newFolder(), code = application) => openIn(folder, code);
const reopen = (machine, code = application) => open(filesOf(machine), code);

stateMachineConformance(
  {
    create: open,
    reopen,
    command: (random) => (random() < 0.4 ? restock : order)(1 + Math.floor(random() * 9)),
    queries: [tea, { type: 'orders', input: { sku: 'tea' } }],
  },
  { describe, it },
);

it('commits a group of entries with their index and results', () => {
  vi.useFakeTimers();
  onTestFinished(() => vi.useRealTimers());
  const machine = open();
  apply(machine, 1, restock(5));
  apply(machine, 2, order(2));
  expect(reopen(machine).query(tea)).toBeNull();
  vi.runAllTimers();
  const after = reopen(machine);
  expect([after.lastApplied(), after.query(tea).stock]).toEqual([2, 3]);
  expect(after.resultAt(2).value).toEqual({ id: 1, placed_at: '1970-01-02T00:00:00.000Z' });
});

it.each(['ABORT', 'FAIL', 'ROLLBACK'])('undoes only the command that violates a constraint with OR %s', (clause) => {
  const machine = open();
  apply(machine, 1, restock(5));
  const input = ['UPDATE products SET stock = 0', `INSERT OR ${clause} INTO products VALUES ('tea', '', 1)`];
  for (const index of [2, 3]) expect(() => apply(machine, index, { type: 'script', input })).toThrow(CommandRejected);
  machine.persistThrough(3);
  expect(reopen(machine).query(tea).stock).toBe(5);
});

it('takes a full disk for no rejection, and serves and stores nothing after it', () => {
  const machine = open();
  apply(machine, 1, restock(5));
  const input = ['PRAGMA max_page_count = 1', "INSERT INTO products VALUES ('big', zeroblob(100000), 1)"];
  expect(() => apply(machine, 2, { type: 'script', input })).toThrow(/full/);
  expect(() => apply(machine, 3, restock(1))).toThrow(/full/);
  expect(() => machine.query(tea)).toThrow(/full/);
  expect(() => machine.persistThrough(3)).toThrow(/full/);
  machine.close();
  expect(reopen(machine).lastApplied()).toBe(0);
});

it('migrates at the entry that raises the version, and then refuses older code', () => {
  const machine = open();
  apply(machine, 1, restock(5));
  apply(machine, 2, order(2));
  machine.onVersionChange({ index: 3, version: 2 });
  expect(reopen(machine).lastApplied()).toBe(3);
  apply(machine, 4, { type: 'cancel', input: { id: 1 } });
  expect(machine.query(tea).stock).toBe(5);
  expect(() => reopen(machine, { ...shop, migrations: shop.migrations.slice(0, 1) })).toThrow(/has version 2/);
});

it('keeps later writes out of a snapshot, even enough for a checkpoint of SQLite', async () => {
  const machine = open();
  const copy = open();
  const resize = (bytes) => ({
    type: 'script',
    input: [`REPLACE INTO products VALUES ('tea', zeroblob(${bytes}), ${bytes})`],
  });
  apply(machine, 1, resize(2e6));
  async function* underWrites() {
    for await (const chunk of machine.snapshot({ index: 1 })) {
      yield chunk;
      if (machine.lastApplied() === 1) apply(machine, 2, resize(5e6));
      machine.persistThrough(2);
    }
  }
  await copy.restore(underWrites(), { index: 1 });
  expect(copy.query(tea).stock).toBe(2e6);
});

it('keeps the old database if a restore breaks off', async () => {
  const machine = open();
  apply(machine, 1, restock(5));
  machine.persistThrough(1);
  async function* broken() {
    yield Buffer.alloc(100);
    throw new Error('cut');
  }
  await expect(machine.restore(broken(), { index: 9 })).rejects.toThrow('cut');
  expect(readdirSync(folders.get(machine))).not.toContain('app.db.restoring');
  const after = reopen(machine);
  expect([after.lastApplied(), after.query(tea).stock]).toEqual([1, 5]);
  expect(readdirSync(folders.get(after))).not.toContain('app.db.restoring');
});

it('leaves no draft and no uncaught error if the source of a restore fails while the draft opens', async () => {
  const machine = open();
  const realOpen = fs.open;
  let opened = Promise.resolve();
  vi.spyOn(fs, 'open').mockImplementationOnce((path, flags, mode, done) => {
    opened = new Promise((resolve) => setTimeout(realOpen, 50, path, flags, mode, (...all) => resolve(done(...all))));
  });
  const source = new PassThrough();
  const restoring = machine.restore(source);
  source.destroy(new Error('cut'));
  await expect(restoring).rejects.toThrow('cut');
  await opened;
  expect(readdirSync(folders.get(machine))).not.toContain('app.db.restoring');
});

it('syncs the bytes of a restore without blocking the event loop', async () => {
  const fsync = vi.spyOn(fs, 'fsync');
  await open().restore(open().snapshot({ index: 1 }), { index: 1 });
  expect(fsync).toHaveBeenCalledOnce();
});

it('closes the source of a restore whose draft cannot be opened', async () => {
  const machine = open();
  fs.mkdirSync(join(folders.get(machine), 'app.db.restoring'));
  const source = new PassThrough();
  await expect(machine.restore(source)).rejects.toThrow('app.db.restoring');
  expect(source.destroyed).toBe(true);
});

it('refuses a database that was not adopted, and leaves it unchanged', () => {
  const path = plainDatabase();
  const before = readFileSync(path, 'hex');
  expect(() => new SqliteMachine(path, shop)).toThrow(/adopt it/);
  expect([readdirSync(dirname(path)), readFileSync(path, 'hex')]).toEqual([['old.db'], before]);
});

it('refuses a database that is in use', () => {
  const machine = reopen(open());
  expect(() => open(folders.get(machine))).toThrow(/locked/);
});

it('keeps a WAL whose database was moved away', () => {
  const machine = open();
  const folder = newFolder();
  machine.persistThrough(5);
  cpSync(folders.get(machine), folder, { recursive: true });
  renameSync(join(folder, 'app.db'), join(folder, 'moved'));
  expect(() => open(folder)).toThrow('Put the database back');
  renameSync(join(folder, 'moved'), join(folder, 'app.db'));
  expect(open(folder).lastApplied()).toBe(5);
});
