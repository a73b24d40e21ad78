import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startCluster } from './support/cluster.js';

const MiB = 1024 * 1024;

/** Sends the head of a request on a connection of its own. */
async function begin(url: string, head: string) {
  const { port, pathname } = new URL(url);
  const socket = connect(Number(port), '127.0.0.1').on('error', () => {});
  onTestFinished(() => void socket.destroy());
  await once(socket, 'connect');
  socket.write(`${head.replace('PREFIX', pathname)} HTTP/1.1\r\nHost: localhost\r\n`);
  return socket;
}

const statusOn = async (socket) => Number(String((await once(socket, 'data'))[0]).split(' ')[1]);

it.each([
  { header: `Content-Length: ${MiB}`, body: '{}'.padEnd(MiB) },
  { header: 'Transfer-Encoding: chunked', body: '2\r\n{}\r\n0\r\n\r\n' },
])(
  'while a body with $header fills the budget, refuses another and serves small requests',
  async ({ header, body }) => {
    await using cluster = await startCluster(['a'], { maxBufferedBytes: 2 * MiB, maxBodyBytes: MiB });
    const { url } = cluster.leader.server;
    const post = (length) =>
      fetch(`${url}/barrier`, { method: 'POST', body: '{}'.padEnd(length) }).then(({ status }) => status);
    const slow = await begin(url, 'POST PREFIX/barrier');
    slow.write(`${header}\r\n\r\n`);
    await vi.waitFor(async () => expect(await post(20_000)).toBe(429), { timeout: 30_000 });
    expect(await post(2)).toBe(200);
    slow.write(body);
    expect(await statusOn(slow)).toBe(200);
    await vi.waitFor(async () => expect(await post(20_000)).toBe(200), { timeout: 30_000 });
  },
);

it('tells a connection beyond the limit so', async () => {
  await using cluster = await startCluster(['a'], { maxConnections: 1 });
  const statuses = [];
  for (let i = 0; i < 2; i++) {
    const socket = await begin(cluster.leader.server.url, 'GET PREFIX/status');
    socket.write('\r\n');
    statuses.push(await statusOn(socket));
  }
  expect(statuses).toEqual([200, 429]);
});
