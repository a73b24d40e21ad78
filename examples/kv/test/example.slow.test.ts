import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { busyPorts, freeBaseFor, loopbackLayout } from '@raft/cli/launcher';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { Program } from '../../../tooling/processes/program.mjs';

const patience = { timeout: 60_000 };
const layout = loopbackLayout({ admin: 0, http: 10, raft: 100 });
const folder = mkdtempSync(join(tmpdir(), 'raft-example-'));
const env = { ...process.env, OTEL_EXPORTER_OTLP_ENDPOINT: '' };
const ids = ['node-1', 'node-2', 'node-3'];
let base: number;
let example: Program;

beforeAll(async () => {
  base = await freeBaseFor(layout, 4);
  const args = [join(import.meta.dirname, '../start.mjs'), '--port', String(base), '--data', folder];
  example = new Program(process.execPath, args, { env });
  await example.prints(/Ctrl-C/, 120_000);
}, 120_000);

afterAll(async () => {
  await example.kill('SIGTERM');
  rmSync(folder, { recursive: true, force: true });
}, 60_000);

const adminOf = (id: string) => `http://127.0.0.1:${base + Number(id.at(-1)) - 1}/consensus`;
const urlOf = (id: string) => `http://127.0.0.1:${base + Number(id.at(-1)) + 9}`;
const logOf = (id: string) => readFileSync(join(folder, id, 'node.log'), 'utf8');
/** The command that the example prints after this label. */
const printed = (label: string) => new RegExp(`^${label}: +(.*)`, 'm').exec(example.stdout)[1];
const shell = async (line: string) => (await promisify(execFile)('sh', ['-c', line])).stdout;

async function send(method: string, url: string, body?: string, headers = {}) {
  const response = await fetch(url, { method, body, headers });
  return { status: response.status, body: await response.json() };
}

const leaderSeenBy = async (id: string) => (await send('GET', `${adminOf(id)}/leader`)).body.leaderId;

it('a write through any member can be read on every member, and deleted', patience, async () => {
  expect(await shell(printed('Write'))).toMatch(/^HTTP\/1.1 200.*x-consensus-leader-id: node-\d/is);
  expect(JSON.parse(await shell(printed('Read')))).toEqual({ key: 'greeting', value: 'hello' });
  for (const id of ids) {
    await send('PUT', `${urlOf(id)}/kv/a%2Fb`, JSON.stringify(id));
    for (const reader of ids) expect((await send('GET', `${urlOf(reader)}/kv/a%2Fb`)).body.value).toBe(id);
    await send('DELETE', `${urlOf(id)}/kv/a%2Fb`);
    expect((await send('GET', `${urlOf(id)}/kv/a%2Fb`)).status).toBe(404);
  }
});

it('a malformed command or request is only rejected', patience, async () => {
  expect(JSON.parse(await shell(printed('Be rejected')))).toMatchObject({ status: 400, code: 'RAFT_INVALID_COMMAND' });
  for (const id of ids) {
    const greeting = `${urlOf(id)}/kv/greeting`;
    for (const body of ['', '{', 'null', '7', JSON.stringify('x'.repeat(5_000))]) {
      expect((await send('PUT', greeting, body)).status).toBe(400);
    }
    expect((await send('PUT', greeting, '"x"', { origin: 'http://other.example' })).status).toBe(403);
    expect((await send('GET', `${urlOf(id)}/kv/%`)).status).toBe(400);
    expect((await send('POST', `${adminOf(id)}/apply`, '[null]')).status).toBe(400);
    expect((await send('GET', greeting)).body.value).toBe('hello');
  }
});

it('the members use gRPC with mutual TLS', async () => {
  const { body } = await send('GET', `${adminOf('node-1')}/config`);
  expect(JSON.stringify(body)).toMatch(/"type":"grpc"/);
  expect(JSON.stringify(body)).toMatch(/"enable_mtls":true/);
});

it('one trace has the request on a follower and on the leader, and the apply on every member', patience, async () => {
  // A busy machine may have caused an election since the commands were printed.
  await restoreLeader();
  await shell(printed('Trace a write'));
  const membersWith = async (span: string) => {
    const lines = (await shell(`${printed('See its spans')} || true`)).split('\n');
    return ids.filter((id) => lines.some((line) => line.includes(`${id}/node.log`) && line.includes(`"${span}"`)));
  };
  await expect.poll(() => membersWith('PUT'), patience).toHaveLength(2);
  await expect.poll(() => membersWith('raft apply'), patience).toEqual(ids);
});

it("the curl calls of Forge's documentation work", { timeout: 120_000 }, async () => {
  const curl = (path: string, flags = '') => shell(`curl -sS --fail-with-body ${adminOf('node-1')}/${path} ${flags}`);
  const post = (path: string, body: object) =>
    curl(path, `-X POST -H 'Content-Type: application/json' -d '${JSON.stringify(body)}'`);
  const members = async () => JSON.parse(await curl('nodes')).map(({ id }) => id);
  await expect.poll(async () => JSON.parse(await curl('health')).healthy, patience).toBe(true);
  expect(JSON.parse(await curl('status')).cluster.hasQuorum).toBe(true);
  expect(await members()).toEqual(ids);
  expect(await curl('metrics')).toMatch(/^raft_has_quorum\S* 1$/m);
  expect(JSON.parse(await curl('snapshot', '-X POST')).bytes).toBeGreaterThan(0);

  const spare = new Program('sh', ['-c', `exec ${printed('Start one more')}`], { env });
  onTestFinished(() => spare.kill());
  await spare.prints(/"started"/);
  expect(JSON.parse(await shell(printed('Add it')))).toMatchObject({ index: expect.any(Number) });
  await expect.poll(members, patience).toEqual([...ids, 'node-4']);
  expect((await send('GET', `${urlOf('node-4')}/kv/greeting`)).body.value).toBe('hello');

  await post('transfer-leadership', { target_node_id: 'node-4' });
  await expect.poll(async () => JSON.parse(await curl('leader')).leaderId, patience).toBe('node-4');
  // A leader that is told to stop first transfers its leadership.
  expect(await spare.kill('SIGTERM')).toEqual({ code: 0, signal: null });
  expect(ids).toContain(await leaderSeenBy('node-1'));
  await post('remove-node', { node_id: 'node-4' });
  await expect.poll(members, patience).toEqual(ids);
});

it('the others go on when the leader is killed, and Ctrl-C stops them', { timeout: 120_000 }, async () => {
  const leader = await restoreLeader();
  const [writer, reader] = ids.filter((id) => id !== leader);
  await shell(printed('Kill the leader'));
  await example.prints(new RegExp(`${leader} has ended`));
  await expect.poll(async () => (await send('PUT', `${urlOf(writer)}/kv/after`, '"kill"')).status, patience).toBe(200);
  expect((await send('GET', `${urlOf(reader)}/kv/after`)).body.value).toBe('kill');
  expect((await send('GET', `${urlOf(reader)}/kv/greeting`)).body.value).toBe('hello');

  expect(await example.kill('SIGINT')).toEqual({ code: 0, signal: null });
  expect(await busyPorts(layout(3, base))).toEqual([]);
  for (const id of [writer, reader]) {
    // Parsing fails on a warning of Node, or on a stack trace.
    const lines = logOf(id).trim().split('\n');
    const records = lines.map((line) => JSON.parse(line));
    // pino writes asynchronously until the exit, so the last line can reach the file before the one that precedes it.
    const lastTime = Math.max(...records.map(({ time }) => time));
    expect(records).toContainEqual(expect.objectContaining({ msg: 'stopped', time: lastTime }));
  }
});

/** Transfers leadership to the member that the example has printed as the leader. */
async function restoreLeader(): Promise<string> {
  const [, leader] = /(node-\d) +leader/.exec(example.stdout);
  await send('POST', `${adminOf(leader)}/transfer-leadership`, JSON.stringify({ target_node_id: leader }));
  for (const id of ids) await expect.poll(() => leaderSeenBy(id), patience).toBe(leader);
  return leader;
}
