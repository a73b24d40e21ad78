import { cpSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { lock, queue } from '@raft/coordination';
import { silentLogger } from '@raft/core';
import { joinCluster } from '@raft/node';
import { expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { bankOf, patiently } from '../../node/test/history/support.ts';
import { raft } from './support/shell.js';

async function member(dir: string, directory: string, more = {}) {
  const config = { backup: { directory } };
  const cluster = await joinCluster({ dir, thread: false, logger: silentLogger, config, ...more });
  onTestFinished(() => cluster.stop({ graceful: false }));
  return cluster;
}

/** The index of the first line of `raft history` with these words, once there is one. */
async function indexOf(backups: string, words: string): Promise<string> {
  const find = async () => (await raft(['history', backups])).out.split('\n').find((line) => line.includes(words));
  return (await vi.waitUntil(find, patiently)).split(' ')[0];
}

/** Returns the new directory. */
async function restored(backups: string, before: string | number, ...flags: string[]): Promise<string> {
  const dir = join(newFolder(), 'data');
  const { code, notes } = await raft(['restore', backups, '--before', String(before), '--dir', dir, '--yes', ...flags]);
  expect(code, notes).toBe(0);
  return dir;
}

it('three members undo a wrong delete, each from its own files, and form one cluster', async () => {
  const ids = ['a', 'b', 'c'];
  const ports = await freePorts(3);
  const peers = ids.map((id, i) => `${id}=127.0.0.1:${ports[i]}`).join();
  const backups = ids.map(() => newFolder());
  const three = (dirs: string[]) => Promise.all(ids.map((id, i) => member(dirs[i], backups[i], { id, peers })));
  const dirs = ids.map(() => newFolder());
  const members = await three(dirs);
  await Promise.all(
    members.flatMap(({ kv }, n) => Array.from({ length: 100 }, (_, i) => kv.set(`orders/${n}-${i}`, i))),
  );
  // Its next file starts from a later snapshot than those of the others.
  await members[1].snapshot();
  await members[1].stop();
  members[1] = await member(dirs[1], backups[1], { id: 'b', peers });
  await members[0].kv.deleteAll({ prefix: 'orders/' });
  const leader = members[ids.indexOf(members[0].leader)];
  const indexes = await Promise.all(backups.map((directory) => indexOf(directory, '"type":"deleteRange"')));
  await leader.stop({ graceful: false });
  await members.find((one) => one !== leader).kv.set('later', true);
  await Promise.all(members.map((one) => one.stop({ graceful: false })));

  expect(new Set(indexes).size).toBe(1);
  const after = await three(await Promise.all(ids.map((id, i) => restored(backups[i], indexes[i], '--id', id))));
  await after[2].kv.set('restored', true);
  for (const { kv } of after) {
    expect(await kv.count({ prefix: 'orders/' })).toBe(300);
    expect(await kv.get('later')).toBeNull();
    expect((await kv.get('restored'))?.value).toBe(true);
  }
});

it.each([[[]], [['--alone']]])(
  'frees locks and running jobs, keeps other leases, and tokens grow: %j',
  async (flags) => {
    const backups = newFolder();
    const first = await member(newFolder(), backups);
    const day = { ttlMs: 86_400_000 };
    await lock(first.kv, 'in the snapshot', day);
    await first.snapshot();
    const dir = newFolder();
    await first.kv.set('cached', 1, day);
    await first.kv.set('leased', 1, { lease: (await first.kv.grant(day)).id });
    const held = await lock(first.kv.namespace('team/'), 'replayed', day);
    await queue(first.kv, 'mail').push('hello');
    const job = await queue(first.kv, 'mail', { ackWithinMs: day.ttlMs }).take();
    await first.kv.set('mistake', true);
    await held.release();
    const { token } = await lock(first.kv.namespace('team/'), 'replayed', day);
    const before = await indexOf(backups, 'mistake');
    await first.stop({ graceful: false });

    const { kv } = await member(await restored(backups, before, ...flags), dir);
    const soon = { timeoutMs: 20_000 };
    await (await lock(kv, 'in the snapshot', soon)).release();
    await using again = await lock(kv.namespace('team/'), 'replayed', soon);
    expect(again.token).toBeGreaterThan(token);
    const delivered = await queue(kv, 'mail').take(soon);
    expect(delivered.id).toBe(job.id);
    await delivered.ack();
    expect(
      (await Promise.all(['cached', 'leased', 'mistake'].map((key) => kv.get(key)))).map((one) => one?.value),
    ).toEqual([1, 1, undefined]);
  },
);

it('an undo can be undone, and indexes keep growing', async () => {
  const backups = newFolder();
  const versions = [];
  const live = async (dir: string, expected: string | undefined, ...values: string[]) => {
    const cluster = await member(dir, backups);
    expect((await cluster.kv.get('key'))?.value).toBe(expected);
    for (const value of values) versions.push((await cluster.kv.set('key', value)).version);
    await cluster.stop();
  };
  await live(newFolder(), undefined, 'one', 'two', 'three');
  await live(await restored(backups, await indexOf(backups, '"two"')), 'one', 'four', 'five');
  await live(await restored(backups, await indexOf(backups, '"three"')), 'two', 'six');
  await live(await restored(backups, await indexOf(backups, '"five"')), 'four', 'seven');
  expect(versions).toEqual(versions.toSorted((a, b) => a - b));
  expect((await raft(['history', backups])).out.match(/(?<="value":")\w+/g).join(' ')).toBe(
    'one two three four five six seven',
  );
});

class Sum {
  total = 0;
  constructor(readonly factor = 1) {}
  apply({ command }) {
    this.total += this.factor * command.add;
    return this.total;
  }
  query() {
    return this.total;
  }
  async *snapshot() {
    yield Buffer.from(String(this.total));
  }
  async restore(snapshot) {
    this.total = await json(snapshot);
  }
}

it('restores a class, after a start with other code was refused', async () => {
  const backups = newFolder();
  const first = await member(newFolder(), backups, { stateMachine: Sum });
  for (const add of [1, 2, 999]) await first.apply({ add });
  await first.stop();
  const dir = await restored(backups, await indexOf(backups, '{"add":999}'));
  await expect(member(dir, backups, { stateMachine: new Sum(2) })).rejects.toThrow('does not replay its log as before');
  const node = await member(dir, backups, { stateMachine: new Sum() });
  expect((await node.read(null)).value).toBe(3);
});

it('names the state machine of a command, and takes a time only with its zone', async () => {
  const backups = newFolder();
  const machines = { bank: bankOf() };
  const first = await member(newFolder(), backups, { machines });
  await first.machines.bank.apply('book', 5);
  await sleep(20);
  await first.machines.bank.apply('book', -777);
  await first.stop();
  const { out, notes } = await raft(['history', backups, '--since', '10m']);
  expect(out).toMatch(/\(new version: \{"bank":1\}\)\n(.*\n)*\d+ {2}\S+Z {2}bank \{ type: 'book', payload: -777 \}\n$/);
  expect(notes).toContain('has the states before the entries');
  const last = JSON.parse((await raft(['history', backups, '-o', 'json'])).out.trim().split('\n').at(-1));
  expect(last).toEqual({
    index: expect.any(Number),
    time: expect.any(String),
    machine: 'bank',
    command: "{ type: 'book', payload: -777 }",
  });

  const zoned = Temporal.Instant.from(last.time).toZonedDateTimeISO('Asia/Kolkata');
  const dir = await restored(backups, zoned.toString({ timeZoneName: 'never' }));
  expect((await (await member(dir, newFolder(), { machines })).machines.bank.read('balance')).value).toBe(5);
  const unused = join(newFolder(), 'data');
  const refusalOf = async (...words: string[]) => (await raft(['restore', ...words, '--dir', unused, '--yes'])).notes;
  for (const before of [last.time.slice(0, -1), '10m', '2030-02-31T09:15:00Z', '-1']) {
    expect(await refusalOf(backups, `--before=${before}`)).toContain('a time with its zone');
  }
  expect(await refusalOf(backups, '--before', '2020-01-01T00:00:00Z')).toContain('It has the states before');
  expect(await refusalOf(backups)).toContain('pass --before');
  expect(existsSync(unused)).toBe(false);
  const file = readdirSync(backups).find((name) => name.endsWith('.history'));
  expect(await refusalOf(join(backups, file))).toContain('this is a history');
});

it('refuses a directory with two clusters, unless a file is named', async () => {
  const [backups, other] = [newFolder(), newFolder()];
  for (const directory of [backups, other]) {
    const cluster = await member(newFolder(), directory);
    await cluster.kv.set('key', directory === other ? 'other' : 'own');
    await cluster.stop();
  }
  const file = join(
    backups,
    readdirSync(backups).find((name) => name.endsWith('.history')),
  );
  cpSync(other, backups, { recursive: true });
  expect(await raft(['history', backups])).toMatchObject({
    code: 1,
    notes: expect.stringContaining('several clusters'),
  });
  expect((await raft(['history', file])).out).toContain('"own"');
});
