import { once } from 'node:events';
import { ServerResponse } from 'node:http';
import { afterAll, expect, it, vi } from 'vitest';
import { bytes, startCluster } from './cluster.ts';
import { another, grpc, rawConnection, rawPost, sessionOf } from './connections.ts';
import { get, post } from './gateway.ts';

vi.setConfig({ testTimeout: 60_000 });
const MiB = 1024 * 1024;
const eventually = (check: () => unknown) => vi.waitFor(check, { timeout: 30_000 });
const cluster = await startCluster(1);
const { members } = cluster;
const [{ client }] = members;
afterAll(cluster.stop);

it('makes no more answers than the budget holds for clients that do not read', async () => {
  const server = await another(members[0], { maxBufferedBytes: 8 * MiB });
  for (let i = 0; i < 10; i++) await client.put(`large/${i}`).value(Buffer.alloc(MiB, 0xfe));
  const queued = vi.spyOn(ServerResponse.prototype, 'write');
  const socket = rawConnection(server.url);
  socket.write(rawPost('kv/range', '{"key":"bGFyZ2Uv","range_end":"bGFyZ2Uw"}'));
  await once(socket, 'readable');
  for (let i = 0; i < 5; i++) expect((await post(server.url, 'kv/range', { key: bytes('a') })).status).toBe(200);
  expect(queued.mock.contexts[0].writableLength).toBeLessThan(4 * MiB);
  queued.mockRestore();
  await client.delete().prefix('large/');
});

it('keeps a connection whose client cancels thousands of streams at its limit, and pings', async () => {
  const server = await another(members[0], { maxStreams: 50 });
  const session = sessionOf(server.url);
  await once(session, 'remoteSettings');
  const goaway = vi.fn();
  session.on('goaway', goaway);
  const lane = async () => {
    for (let i = 0; i < 30; i++) {
      const stream = grpc(session, '/etcdserverpb.Watch/Watch', [10, 3, 10, 1, 97]);
      // Half of them are cancelled before the server has seen them.
      await (i % 2 === 0 ? once(stream, 'data') : new Promise(setImmediate));
      await new Promise((resolve) => stream.resume().once('close', resolve).close(8));
    }
  };
  await Promise.all(Array.from({ length: 50 }, lane));
  for (let i = 0; i < 20; i++) await new Promise((resolve) => session.ping(resolve));
  await once(grpc(session, '/etcdserverpb.KV/Range', [10, 1, 97]), 'data');
  expect(goaway).not.toHaveBeenCalled();
  await eventually(async () => {
    const handled = (await get(server.url, '/metrics')).body.match(/(started|handled).*etcdserverpb.Watch.* \d+/g);
    expect(handled.map((line) => line.split(' ')[1])).toEqual(Array(2).fill(handled[0].split(' ')[1]));
  });
});
