import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { Worker } from 'node:worker_threads';
import type { TlsCredentials } from '@raft/core';
import { createAuthority, issueCertificate } from '@raft/security';
import { heartbeat, TcpProxy, type TestNode } from '@raft/testing/internal';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { startNode } from './support/start-node.js';

// Key generation can be slow.
vi.setConfig({ hookTimeout: 120_000 });

const http2 = { ALPNProtocols: ['h2'] };
/** A process that was halted while it listens: its kernel still answers. */
const haltedListener = `
  const { createServer } = require('node:net');
  const { parentPort } = require('node:worker_threads');
  const server = createServer().listen({ port: 0, host: '127.0.0.1', backlog: 1 }, () => {
    parentPort.postMessage(server.address().port);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  });`;

const certificates: Record<string, TlsCredentials> = {};

beforeAll(async () => {
  const authority = await createAuthority({ keyBits: 2048 });
  for (const nodeId of ['node', 'silent']) certificates[nodeId] = await issueCertificate({ authority, nodeId });
});

/** Makes the node dial `port`, and returns its socket. */
async function dial(node: TestNode, port: number): Promise<Socket> {
  const dials = vi.spyOn(Socket.prototype, 'connect');
  onTestFinished(() => dials.mockRestore());
  node.transport.addPeer({ id: 'silent', address: '127.0.0.1', port });
  node.transport.send('silent', heartbeat(1));
  await expect.poll(() => dials).toHaveBeenCalled();
  return dials.mock.contexts[0] as Socket;
}

async function listen(server: Server): Promise<number> {
  onTestFinished(() => void server.close());
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

const isDestroyed = (socket: Socket) => expect.poll(() => socket.destroyed, { timeout: 5_000 }).toBe(true);

it.each([
  ['takes the connection', false, 'connection', () => createServer()],
  ['takes the connection, and is expected to encrypt it,', true, 'connection', () => createServer()],
  ['encrypts the connection', true, 'secureConnection', () => createTlsServer({ ...certificates.silent, ...http2 })],
])('a silent peer that %s is disconnected after the timeout', async (_what, isSecure, event, create) => {
  const node = await startNode(isSecure ? { tls: { credentials: certificates.node! } } : {});
  const server = create();
  const taken = once(server, event) as Promise<[Socket]>;
  const socket = await dial(node, await listen(server));
  const [other] = await taken;
  onTestFinished(() => void other.on('error', () => {}).destroy());
  node.transport.removePeer('silent');
  await isDestroyed(socket);
});

it('a pending connect is cancelled after the timeout', async () => {
  const worker = new Worker(haltedListener, { eval: true });
  onTestFinished(async () => void (await worker.terminate()));
  const [port] = (await once(worker, 'message')) as [number];
  // The kernel accepts this many by itself, and leaves the next one unanswered.
  for (let i = 0; i < 2; i++) {
    const socket = connect(port, '127.0.0.1');
    onTestFinished(() => void socket.destroy());
    await once(socket, 'connect');
  }
  const node = await startNode();
  const socket = await dial(node, port);
  expect(socket.connecting).toBe(true);
  node.transport.removePeer('silent');
  await isDestroyed(socket);
});

it('a peer that falls silent does not keep the connection open when the node stops', async () => {
  const node = await startNode();
  const peer = await startNode({}, 'silent');
  const proxy = await TcpProxy.start(peer.transport.address());
  onTestFinished(() => proxy.close());
  const socket = await dial(node, proxy.address.port);
  await peer.receives(1);
  proxy.stall();
  await node.stop();
  await isDestroyed(socket);
});

it('a peer that has refused a connection is not dialled again after a stop', async () => {
  const server = createServer();
  const port = await listen(server);
  await new Promise((resolve) => server.close(resolve));
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const node = await startNode();
  await dial(node, port);
  await node.losesContact('silent');
  await node.stop();
  const onSocket = vi.fn();
  subscribe('net.client.socket', onSocket);
  onTestFinished(() => void unsubscribe('net.client.socket', onSocket));
  vi.advanceTimersByTime(10_000);
  await new Promise(setImmediate);
  expect(onSocket).not.toHaveBeenCalled();
});
