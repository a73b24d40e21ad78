import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { adminServer } from '@raft/admin-http';
import { RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { afterAll, expect, it } from 'vitest';
import { TestCluster } from '../../../tooling/vitest/test-cluster.ts';
import { table } from '../src/output/table.js';
import { raft } from './support/shell.js';

const maxCommandBytes = 1_500_000;
const cluster = await new TestCluster((place) => ({
  node: new RaftNode({ ...place, maxCommandBytes, stateMachine: new KvStateMachine() }),
})).start(['a']);
const { node } = cluster.leader;
const kv = new KvClient(node);
const server = adminServer(node, { port: 0 });
await server.start();
const folder = mkdtempSync(join(tmpdir(), 'raft-large-'));
afterAll(async () => {
  await server.stop({ timeoutMs: 0 }).then(cluster.stop);
  rmSync(folder, { recursive: true });
});

const run = (...words) => raft(['--endpoint', server.url, '--yes', ...words]);
const refusal = { code: 1, notes: expect.stringMatching(/nothing was sent.* 1500000 bytes.*raft\.max_command_bytes/) };

function file(content: string): string {
  writeFileSync(join(folder, 'input'), content);
  return join(folder, 'input');
}

const linesOf = (...pairs) => file(pairs.map(([key, value]) => `${JSON.stringify({ key, value })}\n`).join(''));

it.each(['kv put key --file', 'queue push jobs --file', 'kv import'])('%s refuses a file of 1 GiB', async (words) => {
  // The zeros of a sparse file are not text, so the start must exceed the limit by itself.
  const path = file('x'.repeat(32 * 2 ** 20));
  truncateSync(path, 2 ** 30);
  expect(await run(...words.split(' '), path)).toMatchObject(refusal);
});

it("put takes a file up to the member's own limit", async () => {
  expect((await run('kv', 'put', 'key', '--file', file('x'.repeat(1_400_000)))).code).toBe(0);
  expect(await run('kv', 'put', 'key', '--file', file('x'.repeat(1_600_000)))).toMatchObject(refusal);
});

it('push takes JSON that fits without its spacing', async () => {
  expect((await run('queue', 'push', 'jobs', '--file', file(`[${' '.repeat(2_000_000)}1]`))).code).toBe(0);
});

it('an import with a value that is too large writes nothing', async () => {
  expect(await run('kv', 'import', linesOf(['first', 1], ['second', 'x'.repeat(1_600_000)]))).toMatchObject(refusal);
  expect(await kv.get('first')).toBeNull();
});

it('an import with --prefix skips a value that is far too large', async () => {
  const path = linesOf(['large/1', 'x'.repeat(17 * maxCommandBytes)], ['small/1', 1]);
  expect((await run('kv', 'import', path, '--prefix', 'small/')).code).toBe(0);
  expect(await kv.get('small/1')).toMatchObject({ value: 1 });
  expect(await run('kv', 'import', path, '--prefix', 'large/')).toMatchObject(refusal);
});

it("an import warns of a key that only etcd's protocol can read", async () => {
  const { code, notes } = await run('kv', 'import', linesOf([`pages/${'x'.repeat(5_000)}`, 1]));
  expect(code).toBe(0);
  expect(notes).toMatch(/^warning: the import has 1 key of more than 4096 bytes.{0,300}$/m);
});

it('an import refuses a key that its namespace makes too long', async () => {
  const path = linesOf(['first', 1], ['x'.repeat(4_095), 1]);
  const result = await run('kv', 'import', path, '--namespace', 'team/');
  expect(result).toMatchObject({ code: 1, notes: expect.stringMatching(/nothing was sent: with its namespace.*4096/) });
});

it('one long cell does not widen the other rows of a table, and many are aligned', () => {
  const linesFor = (...keys) =>
    table(
      ['key', 'n'],
      keys.map((key) => [key, 1]),
      String,
    )
      .trimEnd()
      .split('\n');
  const long = 'x'.repeat(4_000);
  expect(linesFor('a', long)).toEqual(['KEY  N', 'a    1', `${long}  1`]);
  expect(new Set(linesFor('y'.repeat(90), 'z'.repeat(100)).map(({ length }) => length))).toEqual(new Set([103]));
});
