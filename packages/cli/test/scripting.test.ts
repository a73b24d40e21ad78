import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { adminServer } from '@raft/admin-http';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { type Cluster, startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

const directory = mkdtempSync(join(tmpdir(), 'raft-pipes-'));
let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster(['a']);
});
afterAll(async () => {
  await cluster[Symbol.asyncDispose]();
  rmSync(directory, { recursive: true });
});

const run = (line: string, io = {}) =>
  raft(line.split(' '), { RAFT_ENDPOINT: cluster.leader.server.url }, [], undefined, io);
const piped = (content: string | Buffer, line: string) =>
  raft(line.split(' '), {}, [], undefined, { input: () => Readable.from([Buffer.from(content)]) });

it('a backup goes to standard output, and is verified and restored from standard input', async () => {
  const chunks: Uint8Array[] = [];
  const written = await run('backup - -o json', { outBytes: async (chunk: Uint8Array) => void chunks.push(chunk) });
  const backup = Buffer.concat(chunks);
  expect(written).toMatchObject({ code: 0, out: '' });
  expect((await piped(backup, 'backup verify -')).out).toContain('standard input is intact');
  expect((await piped(backup.subarray(0, -1), 'backup verify -')).code).toBe(1);
  const restored = await piped(backup, `restore - --dir ${directory}/restored --yes`);
  expect(restored.code, restored.notes).toBe(0);
});

it('a backup is not written to a terminal', async () => {
  expect(await run('backup -', { isTerminal: true })).toMatchObject({ code: 1, out: '' });
});

it.skipIf(process.platform === 'win32')('a backup goes through a named pipe, and does not replace it', async () => {
  const pipe = join(directory, 'pipe');
  execFileSync('mkfifo', [pipe]);
  const ends = await Promise.all([run(`backup ${pipe}`), run(`backup verify ${pipe}`)]);
  expect(ends).toMatchObject([{ code: 0 }, { code: 0 }]);
  expect(statSync(pipe).isFIFO()).toBe(true);
});

it.each([
  'consensus:\n  node_id: piped\n  bind_addr: localhost',
  '{"consensus":{"node_id":"piped","bind_addr":"localhost"}}',
])('the configuration %j is read from standard input', async (text) => {
  expect((await piped(text, 'config show -')).out).toContain('node_id: piped');
  expect((await piped(text, 'config validate -')).out).toBe('standard input is valid\n');
});

it.each(['{"key":"b"', 'key=b'])('an import names the line and the cause for %s', async (line) => {
  const { notes } = await piped(`{"key":"a","value":1}\n${line}`, 'kv import -');
  expect(notes).toContain('line 2 of standard input is not valid JSON');
  expect(notes).not.toContain('shell');
});

it('a command waits for a node that does not listen yet', async () => {
  const [port] = await freePorts(1);
  const server = adminServer(cluster.leader.node, { port });
  onTestFinished(() => server.stop());
  const members = raft(['members'], { RAFT_ENDPOINT: `127.0.0.1:${port}` });
  await delay(300);
  await server.start();
  expect(await members).toMatchObject({ code: 0, notes: '' });
});
