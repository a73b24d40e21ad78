import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RaftNode } from '@raft/core';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { startNode } from '../src/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-node-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const quiet = { observability: { logging: { level: 'silent' } } };

it('forms a cluster on loopback, and has its data after a restart', async () => {
  const [adminPort, ...ports] = await freePorts(3);
  const peers = `a=127.0.0.1:${ports[0]},b=127.0.0.1:${ports[1]}`;
  const start = (id, rest) =>
    startNode({ id, peers, dir: join(folder, id), secret: 's'.repeat(32), config: quiet, ...rest });
  const [a, b] = await Promise.all([start('a', { adminPort }), start('b')]);
  await a.kv.set('greeting', 'hello', { ttlMs: 600_000 });
  expect(b.node.config.bind_addr).toBe('127.0.0.1');
  expect(b.node.config.admin_api.enabled).toBe(false);
  expect((await fetch(`http://127.0.0.1:${adminPort}/consensus/metrics`)).status).toBe(200);
  await b.stop();
  await using again = await start('b', {
    peers: ports.map((port, i) => ({ id: 'ab'[i], address: '127.0.0.1', port })),
  });
  expect((await again.kv.get('greeting', { consistency: 'local' })).value).toBe('hello');
  expect(readdirSync(join(folder, 'b'))).toContain('raft.db');
  await a.stop();
});

it('a node from startNode stops and sets exit code 1 on its own node.failed event, but not on one about another member', async () => {
  const [port] = await freePorts(1);
  const on = vi.spyOn(RaftNode.prototype, 'on');
  await using started = await startNode({
    id: 'l',
    peers: `l=127.0.0.1:${port}`,
    dir: join(folder, 'l'),
    config: quiet,
  });
  onTestFinished(() => {
    process.exitCode = undefined;
  });
  const stop = vi.spyOn(started.node, 'stop');
  const [, listener] = on.mock.calls.findLast(([type]) => type === 'node.failed');
  const reportFailure = (nodeId) => {
    listener({ data: { nodeId, error: 'no contact' } });
    return [stop.mock.calls.length, process.exitCode];
  };
  expect(reportFailure('other')).toEqual([0, undefined]);
  expect(reportFailure('l')).toEqual([1, 1]);
});

it('reports which peers it is waiting for, and stops when the wait is aborted', async () => {
  const ports = await freePorts(2);
  const logger = { debug() {}, info() {}, warn: vi.fn(), error() {} };
  const abort = new AbortController();
  const options = {
    id: 'x',
    peers: ports.map((port, i) => `${'xy'[i]}=127.0.0.1:${port}`),
    dir: join(folder, 'x'),
    logger,
  };
  const started = startNode({ ...options, signal: abort.signal });
  await vi.waitUntil(() => /waiting for its cluster.*\by\b/.test(JSON.stringify(logger.warn.mock.calls)), {
    timeout: 30_000,
  });
  abort.abort('enough');
  await expect(started).rejects.toBe('enough');
  expect(JSON.stringify(logger.warn.mock.calls)).toContain('odd number of members');
  // The port and the directory are free again.
  await expect(startNode({ ...options, signal: AbortSignal.timeout(1_000) })).rejects.toMatchObject({
    name: 'TimeoutError',
  });
});

it.each([
  [undefined, 'id is missing; peers is missing; dir is missing'],
  [{ id: 'a', peers: 'a=127.0.0.1:1', folder: 'data' }, "dir is missing; there is no option 'folder'"],
  [{ id: 'z', peers: 'a=127.0.0.1:1', dir: folder }, 'must contain this node'],
  [{ id: 'a', peers: '127.0.0.1:1,127.0.0.1:2', dir: folder }, 'write ID=host:port'],
  [{ id: 'a', peers: 'a=127.0.0.1:1', dir: folder, config: join(folder, 'missing.yaml') }, 'missing.yaml'],
])('rejects %j', async (options, message) => {
  await expect(startNode(options)).rejects.toMatchObject({
    code: 'RAFT_INVALID_CONFIG',
    message: expect.stringContaining(message),
  });
});
