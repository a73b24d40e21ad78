/** The guard of the data directory, under `raft start` as a process. */
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { joinCluster } from '@raft/node';
import { describe, expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { Program } from '../../../tooling/processes/program.mjs';
import { newFolder, quiet } from '../../../tooling/vitest/member-setting.ts';
import { raft } from './support/shell.ts';

const cli = fileURLToPath(new URL('../dist/cli.js', import.meta.url));
const bank = new URL('../../node/test/support/bank.mjs', import.meta.url);
const secret = 'secret-'.repeat(6);

/** A member `a` with free ports. */
async function server(dir: string, more: object = {}) {
  const [port, adminPort] = await freePorts(2);
  const file = join(newFolder(), 'node.json');
  const own = { node_id: 'a', bind_addr: '127.0.0.1', bind_port: port, peers: [`a=127.0.0.1:${port}`] };
  const consensus = { ...own, admin_api: { bind_port: adminPort }, storage: { path: dir }, ...more };
  writeFileSync(file, JSON.stringify({ consensus }));
  const start = (...flags: string[]) =>
    new Program(process.execPath, [cli, 'start', '-c', file, '-o', 'json', ...flags]);
  /** Starts the member, runs the commands against it, stops it, and returns what they have printed. */
  async function run(...lines: string[]): Promise<string> {
    const running = start();
    await running.prints(/"kind": ?"started"/);
    let printed = '';
    for (const line of lines) printed += (await raft(['-e', `127.0.0.1:${adminPort}`, ...line.split(' ')])).out;
    expect((await running.kill('SIGTERM')).code).toBe(0);
    return printed;
  }
  return { file, start, run };
}

function filesIn(dir: string): Record<string, string> {
  const files = readdirSync(dir, { withFileTypes: true }).filter((entry) => entry.isFile());
  return Object.fromEntries(files.map(({ name }) => [name, readFileSync(join(dir, name), 'base64')]));
}

describe.each([
  ['stateMachine', { stateMachine: bank }],
  ['machines', { machines: { bank } }],
])('the directory of an application with %s', (_, own) => {
  it('is rejected with the next step, also in a dry run, and keeps every byte', async () => {
    const options = { dir: newFolder(), config: quiet, ...own };
    const app = await joinCluster(options);
    await (app.machines?.bank ?? app).apply({ type: 'book', payload: 5n });
    await app.stop();
    const before = filesIn(options.dir);
    const { start } = await server(options.dir);
    for (const refused of [start(), start('--dry-run')]) {
      expect((await refused.exited).code).toBe(1);
      expect(refused.stderr).toMatch(/runs the state machine 'bank', but .* Start the application that/);
    }
    expect(filesIn(options.dir)).toEqual(before);
    await using again = await joinCluster(options);
    expect(await (again.machines?.bank ?? again).read({ type: 'balance' })).toMatchObject({ value: 5n });
  }, 60_000);
});

it('opens the map of an application, and leaves its record as it is', async () => {
  const dir = newFolder();
  const app = await joinCluster({ dir, config: quiet });
  await app.kv.set('greeting', 'hello');
  await app.stop();
  const record = filesIn(dir)['member.json'];
  expect(await (await server(dir)).run('kv get greeting')).toContain('hello');
  expect(filesIn(dir)['member.json']).toBe(record);
}, 60_000);

it('records a new store, which joinCluster then opens with the map and with no other state machine', async () => {
  const dir = newFolder();
  await (await server(dir)).run('kv put greeting hello');
  await expect(joinCluster({ dir, config: quiet, stateMachine: bank })).rejects.toThrow('runs the map, but');
  await using app = await joinCluster({ dir, config: quiet });
  expect(await app.kv.count()).toBe(1);
}, 60_000);

it('starts with other addresses, without a record, and from a restored backup', async () => {
  const dir = newFolder();
  const backup = join(newFolder(), 'backup');
  await (await server(dir)).run('kv put greeting hello', `backup ${backup}`);
  const moved = await server(dir);
  expect(await moved.run('kv get greeting')).toContain('hello');
  rmSync(join(dir, 'member.json'));
  expect(await moved.run('kv get greeting')).toContain('hello');
  rmSync(dir, { recursive: true });
  expect(await raft(['restore', backup, '-c', moved.file, '--yes'])).toMatchObject({ code: 0 });
  expect(await moved.run('kv get greeting')).toContain('hello');
}, 90_000);

it('lets one of several members drop its secret', async () => {
  const dir = newFolder();
  const ports = await freePorts(2);
  const cluster = { bind_port: ports[0], peers: [`a=127.0.0.1:${ports[0]}`, `b=127.0.0.1:${ports[1]}`] };
  await (await server(dir, { ...cluster, security: { cluster_secret: secret } })).run();
  expect(JSON.parse(readFileSync(join(dir, 'member.json'), 'utf8'))).toMatchObject({ hasPeers: true });
  expect(readFileSync(join(dir, 'member.json'), 'utf8')).not.toContain(secret);
  await (await server(dir, cluster)).run();
}, 60_000);

it('writes nothing in a dry run, or with storage in memory', async () => {
  const dir = join(newFolder(), 'data');
  await (await server(dir)).start('--dry-run').succeeds();
  await (await server(dir, { storage: { type: 'memory', path: dir } })).run();
  expect(existsSync(dir)).toBe(false);
}, 60_000);

it('starts in a directory whose parent is read-only', async () => {
  const parent = newFolder();
  mkdirSync(join(parent, 'data'));
  chmodSync(parent, 0o555);
  try {
    expect(await (await server(join(parent, 'data'))).run('kv put a hello', 'kv get a')).toContain('hello');
  } finally {
    chmodSync(parent, 0o755);
  }
}, 60_000);
