// @module-tag variant

/** Ordinary mistakes in a command or a deploy, on three members. */
import { rmSync } from 'node:fs';
import { silentLogger } from '@raft/core';
import { expect, it } from 'vitest';
import { until } from '../../../tooling/processes/until.mjs';
import { patient, settingsOf, start } from './support.ts';

const anything = { parse: (input) => input };
const select = { input: anything, run: (sql, text) => sql(text) };

function applicationOf(migrations, handlers, since = undefined) {
  const commands = Object.entries(handlers).map(([type, run]) => [type, { input: anything, since, run }]);
  return { migrations, commands: Object.fromEntries(commands), queries: { select } };
}

function newCluster() {
  const settings = settingsOf('a', 'b', 'c');
  const members = [];
  const errors = [];
  const logger = { ...silentLogger, error: (_, message) => errors.push(message), child: () => logger };
  const nodes = () => members.map(({ node }) => node);
  let sessions = 0;
  const cluster = {
    errors,
    nodes,
    settings,
    stop: (n) => members[n]?.stop().catch(() => {}),
    async deploy(application, which = [0, 1, 2]) {
      await Promise.all(which.map(cluster.stop));
      const run = async (n) => {
        members[n] = await start({ ...settings[n], options: { ...settings[n].options, logger } }, application);
      };
      await Promise.all(which.map(run));
    },
    apply: (n, type, input = null) =>
      members[n].node.apply({ type, input }, { session: { id: `s${++sessions}`, sequence: 1 }, ...patient }),
    rows: (text) =>
      Promise.all(nodes().map(async (node) => (await node.read({ type: 'select', input: text }, patient)).value)),
    versions: () => nodes().map((node) => node.clusterInfo().applicationVersion),
    failures: () => nodes().map(({ failure }) => failure?.message ?? null),
  };
  return cluster;
}

const onAll = (value) => [value, value, value];

it('holds the first commands of a new cluster until its migrations have run, and rejects only a slip', async () => {
  const cluster = newCluster();
  await cluster.deploy(
    applicationOf(['CREATE TABLE users (name, bio)', 'ALTER TABLE users ADD role'], {
      add: (sql, { name, bio }) => sql("INSERT INTO users VALUES (?, ?, 'admin')", name, bio),
      bio: (sql, name) => sql('SELECT bio FROM users WHERE name = ?', name)[0].bio,
      typo: (sql) => sql('UPDATE users SET rol = 1'),
      bytes: (sql) => sql("SELECT x'00' AS bytes"),
    }),
  );
  await Promise.all([0, 1, 2].map((n) => cluster.apply(n, 'add', { name: `user ${n}` })));
  for (const type of ['bio', 'typo']) {
    await expect(cluster.apply(0, type, 'nobody')).rejects.toMatchObject({ code: 'RAFT_COMMAND_REJECTED' });
  }
  await expect(cluster.apply(0, 'bytes')).rejects.toThrow(/was applied.*bytes is a Buffer/);
  await cluster.apply(1, 'add', { name: 'ann', bio: '' });
  expect(await cluster.rows('SELECT count(*) AS users FROM users')).toEqual(onAll([{ users: 4 }]));
});

it('stops an upgraded member rather than skip a command whose since was raised, and lets it roll back', async () => {
  const migrations = ['CREATE TABLE issues (title)', 'ALTER TABLE issues ADD priority'];
  const old = applicationOf(migrations.slice(0, 1), { open: (sql) => sql("INSERT INTO issues VALUES ('x')") });
  const cluster = newCluster();
  await cluster.deploy(old);
  await cluster.rows('SELECT 1');
  await cluster.deploy(applicationOf(migrations, { open: (sql) => sql("INSERT INTO issues VALUES ('x', 3)") }, 2), [0]);
  await expect(cluster.apply(0, 'open')).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
  await cluster.apply(2, 'open');
  await until('a stop', () => cluster.failures()[0]);
  expect(cluster.failures()).toEqual([expect.stringMatching(/open needs a later migration/), null, null]);
  await cluster.deploy(old, [0]);
  expect(await cluster.rows('SELECT * FROM issues')).toEqual(onAll([{ title: 'x' }]));
});

it('serves at the old version while a migration fails, and migrates once a command has corrected the rows', async () => {
  const first = 'CREATE TABLE users (id INTEGER PRIMARY KEY, email)';
  const handlers = {
    add: (sql, email) => sql('INSERT INTO users (email) VALUES (?)', email),
    remove: (sql, id) => sql('DELETE FROM users WHERE id = ?', id),
    merge: (sql, email) => sql('INSERT INTO users (email) VALUES (?) ON CONFLICT (email) DO NOTHING', email),
  };
  const cluster = newCluster();
  await cluster.deploy(applicationOf([first], handlers));
  for (const n of [0, 1]) await cluster.apply(n, 'add', 'same');
  await cluster.rows('SELECT 1');
  await cluster.deploy(applicationOf([first, 'CREATE UNIQUE INDEX emails ON users (email)'], handlers));
  await until('the reason', () => cluster.errors.some((message) => /stays at version 1.*UNIQUE/.test(message)));
  await expect(cluster.apply(0, 'merge', 'same')).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
  expect(cluster.versions()).toEqual(onAll(1));
  await cluster.apply(0, 'remove', 2);
  await until('the migration', () => cluster.versions().every((version) => version === 2));
  await cluster.apply(0, 'merge', 'same');
  expect(await cluster.rows('SELECT id FROM users')).toEqual(onAll([{ id: 1 }]));
});

it('gives a new member the rows and not the log, and stops a member whose rows differ', async () => {
  const withFee = (fee) =>
    applicationOf(['CREATE TABLE bookings (price)'], {
      book: (sql, price) => sql('INSERT INTO bookings VALUES (?)', price + fee),
    });
  const cluster = newCluster();
  await cluster.deploy(withFee(0));
  await cluster.apply(0, 'book', 100);
  await cluster.rows('SELECT 1');
  for (const node of cluster.nodes()) await node.snapshot();
  await cluster.deploy(withFee(5));
  const [a] = cluster.nodes();
  const { dir, self } = cluster.settings[2];
  await a.removeNode('c', patient);
  await cluster.stop(2);
  rmSync(dir, { recursive: true });
  await cluster.deploy(withFee(7), [2]);
  await a.addNode('c', self.address, self.port, patient);
  expect(await cluster.rows('SELECT price FROM bookings')).toEqual(onAll([{ price: 100 }]));

  await cluster.apply(0, 'book', 100);
  await until('a stop', () => cluster.failures()[2]);
  expect(cluster.failures()).toEqual([null, null, expect.stringMatching(/differs from that of a, b/)]);
});
