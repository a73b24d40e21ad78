import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, type RemoteNode } from '@raft/client';
import { lock, tryLock } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { needs } from '../../../tooling/vitest/platform.ts';
import { type Cluster, startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

const folder = mkdtempSync(join(tmpdir(), 'raft-lock-'));
let cluster: Cluster;
let remote: RemoteNode;
let kv: KvClient;

beforeAll(async () => {
  cluster = await startCluster(['a']);
  remote = await connect({ endpoints: cluster.leader.server.url });
  kv = new KvClient(remote);
});
beforeEach(needs('a POSIX shell'));
afterAll(async () => {
  await remote.close();
  await cluster[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true });
});

/** Runs a shell script under the lock. `$OUT` is a file named like the lock. */
function locked(name: string, flags: string[], script: string, signal?: AbortSignal) {
  const env = { PATH: process.env.PATH, RAFT_ENDPOINT: cluster.leader.server.url, OUT: join(folder, name) };
  return raft(['lock', name, ...flags, '--', 'sh', '-c', script, '--dry-run'], env, [], signal);
}

const outputOf = (name: string): string => readFileSync(join(folder, name), 'utf8');
const until = (check: () => unknown) => vi.waitFor(check, { timeout: 20_000 });

async function expectFree(name: string): Promise<void> {
  await using held = await tryLock(kv, name);
  expect(held).not.toBeNull();
}

it('runs commands one at a time with growing tokens, passes the exit code on, and releases', async () => {
  const script = 'echo $RAFT_LOCK_TOKEN >> $OUT; sleep 0.05; echo $RAFT_LOCK_TOKEN >> $OUT; exit 7';
  const runs = await Promise.all([1, 2, 3].map(() => locked('turns', [], script)));
  expect(runs.map(({ code }) => code)).toEqual([7, 7, 7]);
  const tokens = outputOf('turns').trim().split('\n').map(Number);
  expect(tokens).toEqual(tokens.toSorted((a, b) => a - b));
  expect(new Set(tokens).size).toBe(3);
  await expectFree('turns');
});

it('runs nothing when the wait ends, or the program is missing', async () => {
  const held = await lock(kv, 'busy');
  expect(await locked('busy', ['--wait', '50ms'], 'touch $OUT')).toMatchObject({
    code: 1,
    notes: expect.stringContaining('not acquired'),
  });
  const stop = new AbortController();
  const waiting = locked('busy', [], 'touch $OUT', stop.signal);
  await until(async () => expect(await kv.count('_coordination/lock/busy/')).toBe(2));
  stop.abort();
  expect(await waiting).toMatchObject({ code: 1, notes: expect.stringContaining('interrupted while waiting') });
  await held.release();
  expect(existsSync(join(folder, 'busy'))).toBe(false);
  const missing = await raft(['lock', 'busy', '--', join(folder, 'missing')], {
    RAFT_ENDPOINT: cluster.leader.server.url,
  });
  expect(missing).toMatchObject({ code: 127, notes: expect.stringContaining('no such command') });
  await expectFree('busy');
});

it('with --wait 0 runs the command only if the lock is free', async () => {
  const held = await lock(kv, 'once');
  expect(await locked('once', ['--wait', '0'], 'touch $OUT')).toMatchObject({
    code: 1,
    notes: expect.stringContaining('somebody else'),
  });
  expect(existsSync(join(folder, 'once'))).toBe(false);
  await held.release();
  expect((await locked('once', ['--wait', '0s'], 'exit 7')).code).toBe(7);
});

it('without -- gives the command all its words, or runs nothing', async () => {
  const env = { PATH: process.env.PATH, OUT: join(folder, 'words') };
  const start = [
    '-ye',
    cluster.leader.server.url,
    'lock',
    '--ttl',
    '5s',
    'words',
    'sh',
    '-c',
    'echo "$@" > $OUT',
    'sh',
  ];
  for (const word of ['-y', '-ojson', '--timeout=5s', '--wait', '--dry-run', '-V', '--help', '--']) {
    const { code, notes } = await raft([...start, word, 'end'], env);
    expect([code, notes]).toEqual([1, expect.stringContaining(`${word} may be for raft or for sh`)]);
  }
  expect(existsSync(env.OUT)).toBe(false);
  expect((await raft([...start, '-x', '--all', 'end'], env)).code).toBe(0);
  expect(outputOf('words')).toBe('-x --all end\n');
});

it.each([['-y'], ['-o', 'json'], ['-h'], ['--ttl', '5s'], ['--'], ['--ttl', '5s', 'file']])(
  'does not take %s from the command',
  async (...flags) => {
    const { notes } = await raft(['-e', cluster.leader.server.url, 'lock', 'late', 'true', ...flags]);
    expect(notes).toContain('nothing was run');
  },
);

it('passes an interruption on to the command', async () => {
  const stop = new AbortController();
  const running = locked('stop', [], 'echo up > $OUT; sleep 60', stop.signal);
  await until(() => expect(outputOf('stop')).toBe('up\n'));
  stop.abort();
  expect((await running).code).toBe(128 + 15);
  await expectFree('stop');
});

it('kills the command and its children when the lock is lost, even if they ignore SIGTERM', async () => {
  execFileSync('mkfifo', [join(folder, 'lost')]);
  const script = `trap '' TERM; (echo up; sleep 300) > $OUT & wait`;
  const running = locked('lost', ['--ttl', '2s', '--kill-after', '50ms'], script);
  await using pipe = await open(join(folder, 'lost'));
  const [holder] = (await kv.range({ prefix: '_coordination/lock/lost/' })).entries;
  await kv.revoke(holder!.lease!);
  expect(await running).toMatchObject({ code: 1, notes: expect.stringContaining("the lock 'lost' is lost") });
  // The pipe ends only when its last writer has.
  expect(await pipe.readFile('utf8')).toBe('up\n');
});

it('keeps the lock after an interruption until the children of the command have finished', async () => {
  const stop = new AbortController();
  const script = `(trap '' TERM; echo began > $OUT; sleep 0.5; echo ended >> $OUT) & wait`;
  const running = locked('children', ['--ttl', '5s'], script, stop.signal);
  await until(() => expect(outputOf('children')).toContain('began'));
  stop.abort();
  await using _next = await lock(kv, 'children');
  expect(outputOf('children')).toBe('began\nended\n');
  await running;
});
