import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createNode } from '@raft/config';
import { KvStateMachine } from '@raft/kv';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Program } from '../../../tooling/processes/program.mjs';
import { type Bundle, bundle } from '../../../tooling/vitest/bundle.mjs';
import { type Cluster, startCluster } from './support/cluster.js';

const run = promisify(execFile);
let program: Bundle;
let cluster: Cluster;
let env: NodeJS.ProcessEnv;
const folder = mkdtempSync(join(tmpdir(), 'raft-cli-'));
beforeAll(async () => {
  program = await bundle(new URL('../src/cli.ts', import.meta.url));
  cluster = await startCluster(['a']);
  env = { ...process.env, RAFT_ENDPOINT: cluster.leader.server.url };
}, 120_000);
afterAll(async () => {
  program.remove();
  rmSync(folder, { recursive: true });
  await cluster[Symbol.asyncDispose]();
});

interface Finished {
  readonly code: number;
  readonly text: string;
}

/** Runs the program to its end: output and notes together. */
async function finished(file: string, args: readonly string[], more: NodeJS.ProcessEnv = {}): Promise<Finished> {
  const running = new Program(file, args, { env: { ...env, ...more }, stdio: 'pipe' });
  const { code } = await running.exited;
  return { code, text: running.output.replaceAll('\r', '') };
}

const inPipe = (args: readonly string[], more?: NodeJS.ProcessEnv): Promise<Finished> => {
  return finished(process.execPath, [program.file, ...args], more);
};

const plain = { NO_COLOR: '1' };

const inTerminal = (args: readonly string[], more: NodeJS.ProcessEnv = plain): Promise<Finished> => {
  const command = ['exec', process.execPath, program.file, ...args].join(' ');
  return finished('script', ['-qefc', command, '/dev/null'], more);
};

/** The configuration file of a node that has run, and has stopped. */
async function stoppedNode(): Promise<string> {
  const file = join(folder, 'stopped.yaml');
  const lines = ['node_id: solo', 'bind_addr: 127.0.0.1', 'bind_port: 0', 'transport: { type: memory }'];
  const more = [`storage: { path: ${join(folder, 'stopped')} }`, 'admin_api: { enabled: false }'];
  const peers = 'peers: [{ id: solo, address: 127.0.0.1, port: 1 }]';
  writeFileSync(file, `consensus:\n${[...lines, ...more, peers].map((line) => `  ${line}\n`).join('')}`);
  const node = await createNode(file, { stateMachine: new KvStateMachine() });
  await node.start();
  await node.apply({ type: 'set', key: 'x', value: 'whose-business' });
  await node.stop();
  return file;
}

it('in a pipe: prints a table without colours, and ignores a closed pipe', async () => {
  const { stdout } = await run(process.execPath, [program.file, 'members'], { env });
  expect(stdout).toMatch(/^ID +ROLE/);
  expect(stdout).not.toContain('\u001b');
  const line = `"${process.execPath}" "${program.file}" members | head -n 1`;
  expect((await run('bash', ['-o', 'pipefail', '-c', line], { env })).stderr).not.toContain('EPIPE');
}, 120_000);

it('in a terminal: status --watch refreshes until Ctrl-C', async () => {
  // exec: a shell in between would answer Ctrl-C itself.
  const command = `exec "${process.execPath}" "${program.file}" status --watch 0.2`;
  const terminal = new Program('script', ['-qefc', command, '/dev/null'], { env, stdio: ['pipe', 'pipe', 'pipe'] });
  // Each refresh clears the screen.
  const screens = () => terminal.output.split('\u001b[2J').filter((screen) => screen.includes('leader')).length;
  await expect.poll(screens, { timeout: 60_000 }).toBeGreaterThanOrEqual(2);
  terminal.child.stdin.write('\u0003');
  expect((await terminal.exited).code).toBe(0);
}, 120_000);

it('start runs a node from a configuration file, and stops it gracefully', async () => {
  const file = join(folder, 'raft.yaml');
  const text = `consensus:
  node_id: solo
  bind_addr: 127.0.0.1
  bind_port: 0
  storage: { type: memory }
  transport: { type: memory }
  admin_api: { enabled: false }
`;
  writeFileSync(file, text);
  const node = new Program(process.execPath, [program.file, 'start', '-c', file], { env });
  await node.prints(/started/);
  expect((await node.kill('SIGTERM')).code).toBe(0);
}, 120_000);

it('the log of a stopped node is shown and verified, and corruption is reported', async () => {
  const config = ['-c', await stoppedNode()];
  const inspected = await inPipe(['log', 'inspect', ...config, '-o', 'json']);
  const { lastIndex, ...found } = JSON.parse(inspected.text).data;
  expect([inspected.code, found]).toEqual([
    0,
    expect.objectContaining({ nodeId: 'solo', firstIndex: 1, voters: 'solo' }),
  ]);
  const verified = await inTerminal(['log', 'verify', ...config]);
  expect(verified).toEqual({ code: 0, text: expect.stringContaining(`PASS: entries 1 to ${lastIndex} are intact`) });

  const dumped = await inPipe(['log', 'dump', ...config]);
  const lines = dumped.text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(lines.map(({ index }) => index)).toEqual(Array.from({ length: lastIndex }, (_, i) => i + 1));
  expect(dumped.text).not.toContain('whose-business');
  const limited = ['--from', String(lines.find(({ type }) => type === 'normal').index), '--limit', '1', '--commands'];
  expect((await inTerminal(['log', 'dump', ...config, ...limited])).text).toMatch(/^\{.*whose-business.*\}\n$/);

  const data = join(folder, 'stopped', 'raft.db');
  const bytes = readFileSync(data);
  bytes[bytes.indexOf('whose-business')]! ^= 1;
  writeFileSync(data, bytes);
  expect(await inPipe(['log', 'verify', ...config])).toEqual({ code: 2, text: expect.stringContaining('FAIL: ') });
  expect(await inPipe(['storage', 'check', ...config])).toEqual({ code: 2, text: expect.stringContaining('damaged') });

  rmSync(join(folder, 'stopped'), { recursive: true });
  expect(await inPipe(['log', 'verify', ...config])).toEqual({
    code: 1,
    text: expect.stringContaining('storage.path'),
  });
}, 120_000);

it('a terminal shows progress, and colours unless NO_COLOR is set', async () => {
  const backup = join(folder, 'a.backup');
  const shown = await inTerminal(['backup', backup]);
  const steps = shown.text.split('\u001b[K');
  expect([shown.code, steps]).toEqual([0, ['', expect.stringMatching(/^[\d.]+ (Ki)?B$/), `${backup} is intact\n`]]);
  expect((await inPipe(['backup', backup])).text).toBe(`${backup} is intact\n`);
  expect((await inTerminal(['members'], { NO_COLOR: undefined })).text).toContain('\u001b[32mactive\u001b[39m');
  expect((await inTerminal(['members'])).text).not.toContain('\u001b');
}, 120_000);

it('contexts name clusters, in a file that only the user can read', async () => {
  const { RAFT_ENDPOINT: url } = env;
  const home = { XDG_CONFIG_HOME: join(folder, 'home'), RAFT_ENDPOINT: undefined };
  expect(await inPipe(['status'], home)).toMatchObject({ code: 4 });
  const token = { RAFT_TOKEN: 'hush-hush' };
  expect((await inPipe(['-e', url!, 'context', 'add', 'here'], { ...home, ...token })).code).toBe(0);
  expect((await inPipe(['context', 'add', 'away', '-e', 'http://127.0.0.1:1'], home)).code).toBe(0);
  const file = join(folder, 'home', 'raft', 'contexts.json');
  expect(readFileSync(file, 'utf8')).toContain('hush-hush');
  expect(statSync(file).mode & 0o077).toBe(0);

  expect((await inTerminal(['leader'], home)).text).toBe('a\n');
  const listed = await inTerminal(['context', 'list'], home);
  expect(listed.text).toMatch(/^\* +here +http\S+ +yes\n +away +http\S+ +no$/m);
  expect((await inPipe(['context', 'use', 'away'], home)).code).toBe(0);
  expect((await inPipe(['leader'], home)).code).toBe(4);
  expect((await inPipe(['leader', '--context', 'here'], home)).code).toBe(0);
  expect((await inPipe(['leader'], { ...home, RAFT_ENDPOINT: url })).code).toBe(0);
  expect((await inPipe(['context', 'remove', 'away'], home)).code).toBe(0);
  expect(await inPipe(['context', 'use', 'away'], home)).toEqual({ code: 1, text: expect.stringContaining('here') });
}, 120_000);

it.each([
  ['perf', /^(PASS|FAIL): \d+ writes per second.*\n(PASS|FAIL): the slowest took/],
  ['disk', /^(PASS|FAIL): a synced write takes/],
  ['clock', /^PASS: the clocks differ by 0 ms/],
  ['network', /^(PASS|FAIL): a responds in [\d.]+ ms/],
])(
  'check %s says PASS or FAIL, and so does the exit code',
  async (what, line) => {
    for (const run of [inPipe, inTerminal]) {
      const { code, text } = await run(['check', what]);
      expect(text).toMatch(line);
      expect(code).toBe(text.includes('FAIL') ? 2 : 0);
    }
  },
  120_000,
);
