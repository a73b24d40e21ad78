import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { silentLogger } from '@raft/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Entrance, resolveOptions } from '../src/transport/index.js';

async function withTwoConnections(admitTimeoutMs: unknown) {
  const setTimer = vi.fn((_expire: () => void, _delayMs: number) => ({ cancel() {} }));
  const context = { clock: { setTimer }, logger: silentLogger };
  const settings = resolveOptions('a transport', { host: '127.0.0.1', port: 0 });
  const accepted: Socket[] = [];
  const entrance = new Entrance(settings, context, (socket) => accepted.push(socket), { admitTimeoutMs });
  const port = await entrance.listen();
  const clients = [connect(port, '127.0.0.1'), connect(port, '127.0.0.1')];
  onTestFinished(() => {
    for (const socket of [...clients, ...accepted]) socket.destroy();
    return entrance.close();
  });
  await Promise.all(clients.map((client) => once(client, 'connect')));
  await expect.poll(() => accepted).toHaveLength(2);
  return { entrance, accepted, setTimer };
}

it.each([0, -1, Number.NaN, '300', {}])('rejects admitTimeoutMs: %o, which would close all connections', async (ms) => {
  await expect(withTwoConnections(ms)).rejects.toThrow('admitTimeoutMs must be a number above 0');
});

it.each([undefined, null])('has no deadline with admitTimeoutMs: %o', async (ms) => {
  expect((await withTwoConnections(ms)).setTimer).not.toHaveBeenCalled();
});

it('closes only the connections that are unidentified after admitTimeoutMs', async () => {
  const { entrance, accepted, setTimer } = await withTwoConnections(300);
  entrance.admit(accepted[0]);
  for (const [expire, delayMs] of setTimer.mock.calls) if (delayMs === 300) expire();
  expect(accepted.map(({ destroyed }) => destroyed)).toEqual([false, true]);
});
