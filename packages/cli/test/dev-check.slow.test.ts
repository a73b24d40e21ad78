import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '@raft/cli';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { Program } from '../../../tooling/processes/program.mjs';

/** As it is built, because it starts its nodes from files; `npm test` builds first. */
const program = fileURLToPath(new URL('../dist/cli.js', import.meta.url));
let data: string;

beforeEach(() => {
  data = mkdtempSync(join(tmpdir(), 'raft-dev-test-'));
});
afterEach(() => rmSync(data, { recursive: true, force: true }));

function startDev(args: string[], env: NodeJS.ProcessEnv = {}) {
  const dev = new Program(process.execPath, [program, 'dev', ...args], { env: { ...process.env, ...env } });
  onTestFinished(() => dev.signal('SIGKILL'));
  return {
    dev,
    ended: dev.exited.then(({ code }) => ({ code, output: dev.output })),
    serving: () => dev.prints(/Ctrl-C stops/),
  };
}

/** A command that starts no node, in this process. */
async function raft(...args: string[]) {
  let output = '';
  const print = (text: string) => {
    output += text;
  };
  const io = { out: print, note: print, progress() {}, isTerminal: false, env: {}, ask: async () => '' };
  return { code: await run(args, { ...io, signal: new AbortController().signal }), output };
}

test('--check writes through one node, reads through another and leaves nothing, whatever RAFT_ variables say', async () => {
  const { code, output } = await startDev(['--check'], { TMPDIR: data, RAFT_NODE_ID: 'other' }).ended;
  expect(output).toContain('ok: a key written through node-1 was read through node-3');
  expect(code).toBe(0);
  expect(readdirSync(data)).toEqual([]);
}, 60_000);

test('names a port that is in use, and does not tie new data to it', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const { code, output } = await raft('dev', '--port', String(port), '--data', data);
  expect(output).toMatch(new RegExp(`\\b${port}\\b.* in use by another program`));
  expect(code).toBe(1);
  expect(existsSync(join(data, 'cluster.json'))).toBe(false);
});

test.each([
  ['thesis.txt', 'years of work', 'holds other things'],
  ['cluster.json', '{ "name": "production" }', 'was written by another program'],
  ['cluster.json', '{ "format": "raft-cluster", "version": 1 }', 'was written by another program'],
])('--fresh touches nothing in a folder with %s: %s', async (file, content, message) => {
  writeFileSync(join(data, file), content);
  expect(await raft('dev', '--data', data, '--fresh')).toEqual({ code: 1, output: expect.stringContaining(message) });
  expect(readdirSync(data)).toEqual([file]);
});

test.each([
  ['--nodes', '0', 'from 1 to 9'],
  ['--nodes', '10', 'from 1 to 9'],
  ['--port', '80a', 'from 1 to 65000'],
  ['--port', '65500', 'from 1 to 65000'],
  ['--data', '', 'the path of a folder'],
  ['--data', '--check', 'the path of a folder'],
])('rejects %s "%s"', async (flag, value, message) => {
  expect(await raft('dev', flag, value)).toEqual({ code: 1, output: expect.stringContaining(message) });
});
