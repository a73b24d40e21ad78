import { once } from 'node:events';
import { ServerResponse } from 'node:http';
import { afterAll, expect, it, vi } from 'vitest';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { bytes, startCluster } from './cluster.ts';
import { another, frame, literal, preface, rawConnection, rawPost } from './connections.ts';
import { get, post } from './gateway.ts';

vi.setConfig({ testTimeout: 60_000 });
const MiB = 1024 * 1024;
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

// It writes the frames itself, because Node's own client can loop for ever when it is disconnected with cancelled streams in its queue.
it('keeps a connection whose client cancels thousands of streams at its limit, and pings', async () => {
  const server = await another(members[0], { maxStreams: 50 });
  const socket = rawConnection(server.url);
  const received = [];
  let rest = Buffer.alloc(0);
  socket.on('data', (chunk) => {
    rest = Buffer.concat([rest, chunk]);
    while (rest.length >= 9 && rest.length >= 9 + rest.readUIntBE(0, 3)) {
      received.push({ type: rest[3], id: rest.readUInt32BE(5) });
      rest = rest.subarray(9 + rest.readUIntBE(0, 3));
    }
  });
  const data = 0;
  const headers = 1;
  const reset = 3;
  const settings = 4;
  const ping = 6;
  const goaway = 7;
  const windowUpdate = 8;
  const path = literal('/etcdserverpb.Watch/Watch');
  const block = [0x83, 0x86, 0x04, ...path, 0x01, ...literal('etcd'), 0x0f, 0x10, ...literal('application/grpc')];
  const watch = (id) => [frame(headers, 4, id, block), frame(data, 0, id, [0, 0, 0, 0, 5, 10, 3, 10, 1, 97])];
  const cancel = (id) => frame(reset, 0, id, [0, 0, 0, 8]);
  socket.write(Buffer.concat([preface, frame(settings, 0, 0), frame(windowUpdate, 0, 0, [1, 0, 0, 0])]));
  await once(socket, 'data');
  socket.write(frame(settings, 1, 0));
  for (let round = 0, open = []; round <= 30; round++) {
    const ids = Array.from({ length: round < 30 ? 100 : 0 }, (_, i) => 200 * round + 2 * i + 1);
    // Half of them are cancelled before the server has seen them.
    const hasty = ids.slice(0, 50).flatMap((id) => [...watch(id), cancel(id)]);
    const sent = [...open.map(cancel), ...hasty, ...ids.slice(50).flatMap(watch), frame(ping, 0, 0, Buffer.alloc(8))];
    socket.write(Buffer.concat(sent));
    open = ids.slice(50);
    const isAnswered = (id) => received.some((one) => one.type === data && one.id === id);
    const isDone = () => open.every(isAnswered) && received.some(({ type }) => type === ping);
    await vi.waitUntil(() => isDone() || socket.destroyed, { timeout: 30_000, interval: 2 });
    expect([socket.destroyed, received.splice(0).some(({ type }) => type === goaway)]).toEqual([false, false]);
  }
  await eventually(async () => {
    const counts = (await get(server.url, '/metrics')).body.match(/(?<=etcdserverpb.Watch.* )\d+$/gm);
    expect(counts).toEqual([counts[0], counts[0]]);
  });
});
