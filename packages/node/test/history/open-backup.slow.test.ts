import { randomBytes } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { lock } from '@raft/coordination';
import { expect, it, vi } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/folders.ts';
import { joinCluster, openBackup } from '../../src/index.js';
import { bankOf, filesIn, patiently } from './support.ts';

class Counter {
  count = 0;
  apply({ command }) {
    this.count += command;
    return this.count;
  }
  query() {
    return this.count;
  }
  async *snapshot() {
    yield Buffer.from(String(this.count));
  }
  async restore(snapshot) {
    this.count = await json(snapshot);
  }
}

const machines = { bank: bankOf(), counter: Counter };
const member = (backup: object, more = {}) =>
  joinCluster({ dir: newFolder(), thread: false, machines, config: { backup }, ...more });

it.each([true, false])('repairs a running cluster from the moment before a delete, with thread: %s', async (thread) => {
  const directory = newFolder();
  await using cluster = await member({ directory }, { thread, machines: undefined });
  const { kv } = cluster;
  await Promise.all([kv.set('orders/1', { n: 1 }), kv.set('orders/2', randomBytes(900_000))]);
  const orders = await Array.fromAsync(kv.scan({ prefix: 'orders/' }), ({ key, value }) => ({ key, value }));
  const { index: before } = await kv.txn({ then: [{ type: 'deleteRange', prefix: 'orders/' }] });
  await kv.set('later', true);
  await using past = await vi.waitFor(() => openBackup(directory, { before }), patiently);
  for await (const { key, value } of past.kv.scan({ prefix: 'orders/' })) await kv.set(key, value);
  expect(await past.kv.get('later')).toBeNull();
  expect(await kv.count({ prefix: '' })).toBe(3);
  for (const { key, value } of orders) expect(JSON.stringify((await kv.get(key)).value)).toBe(JSON.stringify(value));
});

it('has the state before each entry of a batch, across restarts and with a key', async () => {
  const [directory, dir, key] = [newFolder(), newFolder(), randomBytes(32).toString('base64')];
  const indexes: number[] = [];
  for (const _ of [1, 2]) {
    await using cluster = await member({ directory, encryption_key: key }, { dir });
    await cluster.kv.set('card', 'a-plain-secret');
    await cluster.machines.counter.apply(1);
    const booked = await Promise.all([1, 2, 3].map(() => cluster.machines.bank.apply('book', 1)));
    indexes.push(...booked.map(({ index }) => index));
  }
  for (const [balance, before] of indexes.entries()) {
    const past = await openBackup(directory, { before, machines, keys: [key] });
    expect((await past.machines.bank.read('balance')).value).toBe(balance);
    expect((await past.machines.counter.read(null)).value).toBe(balance < 3 ? 1 : 2);
  }
  for (const file of filesIn(directory)) {
    expect(readFileSync(file).subarray(0, 16).toString()).toBe('RAFTBAK2ENCRYPT2');
    if (process.platform !== 'win32') expect(statSync(file).mode & 0o777).toBe(0o600);
  }
  const options = { before: indexes.at(-1)!, machines, keys: [key] };
  await expect(openBackup(directory, { ...options, keys: [] })).rejects.toThrow('no key was given');
  await expect(openBackup(directory, { ...options, machines: {} })).rejects.toThrow('the same option machines');
  const changed = { ...options, machines: { ...machines, bank: bankOf(1) } };
  await expect(openBackup(directory, changed)).rejects.toThrow('does not replay its log as before');
});

it('nothing expires in the past, and it can only be read', async () => {
  const directory = newFolder();
  await using cluster = await member({ directory });
  await using _held = await lock(cluster.kv, 'job');
  const { version } = await cluster.kv.set('session', 1, { ttlMs: 200 });
  await vi.waitFor(async () => expect(await cluster.kv.get('session')).toBeNull(), patiently);
  const past = await vi.waitFor(() => openBackup(directory, { before: version + 1, machines }), patiently);
  expect(past.index).toBe(version);
  expect((await past.kv.get('session'))?.value).toBe(1);
  expect(await past.kv.count({ prefix: '_coordination/lock/' })).toBe(1);
  expect((await past.machines.bank.read('balance')).value).toBe(0);
  await expect(past.kv.set('a', 1)).rejects.toThrow('only be read');
  await expect(past.kv.txn({ then: [{ type: 'delete', key: 'a' }] })).rejects.toThrow('only be read');
  await expect(past.machines.bank.apply('book', 1)).rejects.toThrow('only be read');
  await expect(async () => past.kv.watch({ key: 'a' }).next()).rejects.toThrow('only be read');
  await past[Symbol.asyncDispose]();
  await expect(past.kv.get('session')).rejects.toThrow('disposed');
});

it('takes a time, and refuses one that the history does not cover', async () => {
  const directory = newFolder();
  const early = new Date(Date.now() - 1);
  const cluster = await member({ directory });
  await cluster.kv.set('a', 1);
  await sleep(20);
  const before = Temporal.Now.zonedDateTimeISO('Asia/Kolkata');
  await sleep(20);
  await cluster.kv.set('a', 2);
  await cluster.stop();
  expect((await (await openBackup(directory, { before, machines })).kv.get('a'))?.value).toBe(1);
  for (const outside of [early, new Date(Date.now() + 1_000), 0, 10_000]) {
    await expect(openBackup(directory, { before: outside })).rejects.toThrow(/lacks the state .* It has the states/);
  }
});

it('refuses the history of a state machine in place of the map', async () => {
  const directory = newFolder();
  const cluster = await member({ directory }, { machines: undefined, stateMachine: Counter });
  const { index: before } = await cluster.apply(1);
  await cluster.stop();
  await expect(openBackup(directory, { before })).rejects.toThrow('the option stateMachine');
});

it.each([
  [undefined, 'options must be an object'],
  [{}, 'needs before'],
  [{ before: '2030-01-31T09:15:00' }, 'needs before'],
  [{ before: 1.5 }, 'needs before'],
  [{ before: 1, stateMachine: Counter }, "no option 'stateMachine'"],
  [{ before: 1, keys: 'key' }, 'an array'],
  [{ before: 1, machines: { counter: new Counter() } }, 'give its class'],
  [{ before: 1 }, 'has no history'],
])('refuses the options %o', async (options, message) => {
  await expect(openBackup(newFolder(), options)).rejects.toThrow(message);
});
