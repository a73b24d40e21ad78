import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { Program } from '../../../tooling/processes/program.mjs';
import { until } from '../../../tooling/processes/until.mjs';
import { Worker } from '../../../tooling/processes/worker.mjs';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { adopt } from '../src/adopt.js';
import { databaseIn } from '../src/member.js';
import { shop } from '../src/shop.js';
import { connect } from '../src/sqlite-machine.js';
import { order, patient, plainDatabase, start, stockAt, tea } from './support.ts';

async function threeSettings(options) {
  const peers = (await freePorts(3)).map((port, n) => ({ id: `n${n}`, address: '127.0.0.1', port }));
  return peers.map((self) => ({ dir: join(newFolder(), 'data'), self, peers, options }));
}

it("applies each session's write once, despite kills during apply, checkpoint, copy and restore", async () => {
  const settings = await threeSettings({ trailingLogs: 0, trailingBytes: 0 });
  const members = [];
  onTestFinished(() => Promise.all(members.map((member) => member.kill())));
  const call = (n, ...args) => members[n].call('node', ...args, patient);
  const run = async (n, fatalPoint) => {
    members[n] = new Worker(`n${n}`, new URL('doomed-member.mjs', import.meta.url));
    await members[n].call('dieAt', fatalPoint);
    await members[n].call('start', settings[n]);
  };
  const dies = async (n) => expect((await members[n].exited).signal).toBe('SIGKILL');
  await adopt(shop, plainDatabase('CREATE TABLE filler AS SELECT randomblob(3000000)'), settings[0]);
  for (const n of [0, 1, 2]) await run(n);
  for (const { id, address, port } of settings[0].peers.slice(1)) await call(0, 'addNode', id, address, port);

  const ids = new Map();
  const attempt = (n, id) => members[n].attempt('node', ['apply', order(1), { session: { id, sequence: 1 } }]);
  let isWriting = true;
  onTestFinished(() => {
    isWriting = false;
  });
  const clients = [0, 1, 2, 3].map(async (client) => {
    for (let turn = client; isWriting; await sleep(40)) {
      const id = `${client}-${turn}`;
      ids.set(id, await until(`write ${id}`, async () => (await attempt(turn++ % 3, id)).value?.value.id));
    }
  });
  const progress = (count = ids.size + 20) => until('more writes', () => ids.size > count);

  for (const [point, method, ...args] of [['apply'], ['checkpoint', 'node', 'snapshot'], ['copy', 'backup']]) {
    await progress();
    const leader = Number((await until('a leader', async () => (await call(0, 'clusterInfo')).leader))[1]);
    await members[leader].call('dieAt', point);
    if (method) await members[leader].attempt(method, args);
    await dies(leader);
    await run(leader);
  }

  await members[2].kill();
  await progress();
  // A leader keeps its log for a member that it has heard from, so the others must forget this one.
  for (const n of [0, 1]) await members[n].kill();
  for (const n of [0, 1]) await run(n);
  await progress();
  for (const n of [0, 1]) await call(n, 'snapshot');
  for (const point of ['restore', 'rename of restore', 'end of restore']) {
    await run(2, point).catch(() => {});
    await dies(2);
  }
  await run(2);
  await progress();
  isWriting = false;
  await Promise.all(clients);

  expect(new Set(ids.values()).size).toBe(ids.size);
  for (const n of [0, 1, 2]) {
    const retries = await Promise.all(
      [...ids.keys()].map((id) =>
        members[n].call('node', 'apply', order(1), { session: { id, sequence: 1 }, ...patient }),
      ),
    );
    expect(retries.map(({ value }) => value.id)).toEqual([...ids.values()]);
    expect((await call(n, 'read', tea)).value.stock).toBe(1_000_000 - ids.size);
    await call(n, 'snapshot');
  }
  const orders = [];
  for (const n of [0, 1, 2]) {
    await members[n].kill();
    const { sql, close } = connect(databaseIn(settings[n].dir));
    expect(sql('PRAGMA integrity_check')).toEqual([{ integrity_check: 'ok' }]);
    orders.push(sql('SELECT * FROM orders'));
    close();
  }
  expect(orders[0]).toHaveLength(ids.size);
  expect(orders).toEqual([orders[0], orders[0], orders[0]]);
}, 180_000);

it('never mixes an adopted database with a cluster that empty members have formed without it', async () => {
  const [a, ...others] = await threeSettings();
  const empty = await Promise.all(others.map((settings) => start({ ...settings, peers: a.peers.slice(1) })));
  expect(await stockAt(empty[0].node)).toBeUndefined();
  await adopt(shop, plainDatabase(), a);
  const { node } = await start(a);
  const { id, address, port } = others[0].self;
  await expect(node.addNode(id, address, port)).rejects.toThrow(/cluster/);
  expect(await stockAt(node)).toBe(1_000_000);
});

it('takes its cluster secret from the environment, and serves metrics', async () => {
  const [a, b] = await threeSettings();
  const [port, adminPort] = await freePorts(2);
  const peers = `n0=127.0.0.1:${a.self.port}`;
  const flags = ['--id=n0', `--peers=${peers}`, `--dir=${a.dir}`, `--port=${port}`, `--admin-port=${adminPort}`];
  const main = join(import.meta.dirname, '../dist/main.js');
  const env = { ...process.env, CLUSTER_SECRET: 'right' };
  const program = new Program(process.execPath, [main, 'serve', ...flags], { env });
  onTestFinished(() => program.kill());
  await program.prints(/serves/);
  expect(await (await fetch(`http://127.0.0.1:${adminPort}/consensus/metrics`)).text()).toMatch(/^raft_/m);
  await start({ ...b, peers: [a.self, b.self] });
  await until('a refusal', () => /no cluster secret/.test(program.stderr));
});

it('runs three members with one command, and what it prints works', async () => {
  const launcher = join(import.meta.dirname, '../../../tooling/examples/sqlite.mjs');
  const example = new Program(process.execPath, [launcher], { detached: true });
  onTestFinished(() => example.kill());
  await example.prints(/Ctrl-C/);
  const commands = example.stdout.match(/(curl|kill) .*/g).join('\n');
  expect(await new Program('sh', ['-ec', commands]).succeeds()).toContain('"stock":7');
  example.child.kill('SIGTERM');
  await example.succeeds();
});
