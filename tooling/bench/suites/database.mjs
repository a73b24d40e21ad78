import assert from 'node:assert/strict';
import { mkdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { shop } from '../../../examples/sqlite/dist/shop.js';
import { connect } from '../../../examples/sqlite/dist/sqlite-machine.js';
import { freePorts } from '../../processes/ports.mjs';
import { Worker } from '../../processes/worker.mjs';
import { short, whole } from '../lib/numbers.mjs';
import { median } from '../lib/statistics.mjs';

/** For the list of suites and the report. */
export const about =
  'The SQLite example at 100 MB and 1 GB, with a heap of 128 MB: writes, a snapshot, a restart, a new member and a restore. Needs Linux, and 10 times the size on disk.';

/**
 * @typedef {import('../run.mjs').Context} Context
 * @typedef {import('../database/member.mjs').Settings} Settings
 * @typedef {Worker<import('../database/member.mjs').Methods>} Member
 * @typedef {Record<string, number>} Figures
 */

const MB = 1e6;

/** @param {Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run(context) {
  const sizes = context.megabytes ?? (context.quick ? [20] : [100, 1_000]);
  /** @type {Figures[]} */
  const columns = [];
  for (const megabytes of sizes) {
    const folder = join(context.folder, `${megabytes}`);
    mkdirSync(folder);
    /** @type {Member[]} */
    const members = [];
    const spawn = () => {
      const program = new URL('../database/member.mjs', import.meta.url);
      /** @type {Member} */
      const member = new Worker(`member ${members.length}`, program, { execArgv: ['--max-old-space-size=128'] });
      members.push(member);
      return member;
    };
    try {
      const column = {};
      for await (const figures of measure(megabytes, spawn, { ...context, folder })) {
        context.log(JSON.stringify(figures));
        Object.assign(column, figures);
      }
      columns.push(column);
    } finally {
      await killAll(members);
      rmSync(folder, { recursive: true });
    }
  }
  const format = (value = Number.NaN) => (Number.isInteger(value) ? whole(value) : short(value));
  const rows = Object.keys(columns[0] ?? {}).map((name) => [name, ...columns.map((column) => format(column[name]))]);
  const head = ['', ...sizes.map((size) => `${whole(size)} MB`)];
  return { data: { rows: columns }, tables: [{ title: 'The SQLite example on three members', head, rows }] };
}

/** @param {number} megabytes @param {() => Member} spawn @param {Context} context @returns {AsyncGenerator<Figures>} */
async function* measure(megabytes, spawn, context) {
  const [file, backup] = [join(context.folder, 'old.db'), join(context.folder, 'backup')];
  const lastSku = fill(file, megabytes);
  const settings = await settingsIn(join(context.folder, 'sqlite'));
  const [a, b, c] = [spawn(), spawn(), spawn()];
  const sample = (/** @type {Member} */ member) => Promise.all(['p1', lastSku].map((sku) => member.call('read', sku)));
  await a.call('adopt', file, settings(0));
  for (const [n, member] of [a, b, c].entries()) await member.call('start', settings(n));
  await a.call('add', settings(1).self);
  yield await joinUnderWrites([a, b], settings(2));
  yield { 'peak resident MB, until the join': await peakOf([a, b, c]) };

  await sample(c);
  yield await compareRates([a, b, c], [spawn(), spawn(), spawn()], context);
  await sample(c);
  await c.call('snapshot');
  await c.call('write');
  const written = await growthOf('written', [c], () => c.call('snapshot'));
  yield { 'a snapshot writes, MB': written / MB };

  await a.call('backup', backup);
  const expected = await sample(a);
  yield { 'peak resident MB, with 64 clients and a backup': await peakOf([a, b, c]) };
  let restarted = c;
  for (const entries of ['1 kB', '50 B']) {
    if (entries === '50 B') await restarted.call('order');
    await restarted.call('snapshot');
    for (const end of ['kill -9', 'a stop']) {
      await restarted.call('write');
      if (end === 'a stop') await restarted.call('stop');
      await restarted.kill();
      restarted = spawn();
      const read = await growthOf('read', [restarted], async () => {
        await restarted.call('start', settings(2));
        assert.deepEqual(await sample(restarted), await sample(a));
      });
      yield { [`a restart reads, MB: entries of ${entries}, after ${end}`]: read / MB };
    }
  }

  await killAll([a, b, restarted]);
  rmSync(join(context.folder, 'sqlite'), { recursive: true });
  const [restored, alone] = [spawn(), { ...settings(0), peers: [settings(0).self] }];
  await restored.call('restore', backup, alone);
  await restored.call('start', alone);
  assert.deepEqual(await sample(restored), expected);
  yield {
    'a restored database, MB': statSync(join(alone.dir, 'app.db')).size / MB,
    'its store, MB': statSync(join(alone.dir, 'raft.db')).size / MB,
    'peak resident MB of the restore': await peakOf([restored]),
  };
}

/** Returns the last product. @param {string} file @param {number} megabytes */
function fill(file, megabytes) {
  const { exec, close } = connect(file);
  const count = 960 * megabytes;
  exec(`PRAGMA journal_mode = OFF; ${shop.migrations[0]};
    WITH RECURSIVE numbers(n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${count})
    INSERT INTO products SELECT 'p' || n, hex(randomblob(480)), 1000 FROM numbers`);
  close();
  return `p${count}`;
}

/** @param {string} folder @returns {Promise<(n: number) => Settings>} */
async function settingsIn(folder) {
  const peers = (await freePorts(3)).map((port, n) => ({ id: `n${n}`, address: '127.0.0.1', port }));
  return (n) => ({ dir: join(folder, `n${n}`), self: peers[n] ?? assert.fail(), peers });
}

/** @param {[Member, Member]} members @param {Settings} newcomer */
async function joinUnderWrites(members, { self }) {
  let [writes, failed, hasJoined] = [0, 0, false];
  const keepWriting = async () => {
    while (!hasJoined) {
      const { operations, failures } = await members[0].call('load', { clients: 16, perSecond: 200, durationMs: 500 });
      writes += operations;
      failed += failures;
    }
  };
  const add = () => members[0].call('add', self).finally(() => (hasJoined = true));
  const transfers = await growthOf('transfers', members, () => Promise.all([keepWriting(), add()]));
  return { 'a join: transfers': transfers, 'a join: writes meanwhile': writes, 'a join: failed writes': failed };
}

/** @param {[Member, ...Member[]]} sqlite @param {[Member, ...Member[]]} memory @param {Context} context */
async function compareRates(sqlite, memory, { folder, quick, rounds, windowMs }) {
  const settings = await settingsIn(join(folder, 'memory'));
  await Promise.all(memory.map((member, n) => member.call('start', settings(n), true)));
  const window = async (/** @type {typeof sqlite} */ members) => {
    const settled = () => Promise.all(members.map((member) => member.call('read', 'p1')));
    await settled();
    await members[0].call('lead');
    const before = await totalOf('cpuMicros', members);
    const { operations, durationMs, failure } = await members[0].call('load', { clients: 64, durationMs: windowMs });
    await settled();
    assert.ok(operations > 0, failure);
    return {
      operations,
      rate: (1_000 * operations) / durationMs,
      cpu: ((await totalOf('cpuMicros', members)) - before) / operations,
    };
  };
  for (const members of [sqlite, memory]) {
    for (let warmUp = quick ? 1 : 30_000; warmUp > 0;) warmUp -= (await window(members)).operations;
  }
  const pairs = [];
  while (pairs.length < rounds) pairs.push({ ours: await window(sqlite), base: await window(memory) });
  await killAll(memory);
  return {
    'writes/s of 64 clients': median(pairs.map(({ ours }) => ours.rate)),
    'that rate, relative to a Map': median(pairs.map(({ ours, base }) => ours.rate / base.rate)),
    'CPU time of a write, relative to a Map': median(pairs.map(({ ours, base }) => ours.cpu / base.cpu)),
  };
}

/** @param {Member[]} members */
const killAll = (members) => Promise.all(members.map((member) => member.kill()));
/** @param {Member[]} members */
const countersOf = (members) => Promise.all(members.map((member) => member.call('counters')));
/** @param {Member[]} members */
const peakOf = async (members) => Math.max(...(await countersOf(members)).map(({ resident }) => resident)) / MB;
/** @param {'read' | 'written' | 'transfers' | 'cpuMicros'} name @param {Member[]} members */
const totalOf = async (name, members) => (await countersOf(members)).reduce((sum, counters) => sum + counters[name], 0);

/** @param {Parameters<typeof totalOf>[0]} name @param {Member[]} members @param {() => Promise<unknown>} work */
async function growthOf(name, members, work) {
  const before = await totalOf(name, members);
  await work();
  return (await totalOf(name, members)) - before;
}
