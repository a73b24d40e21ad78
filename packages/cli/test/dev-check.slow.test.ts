import { once } from 'node:events';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { raft, startDev } from './support/dev.js';

let data: string;

beforeEach(() => {
  data = newFolder();
});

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
