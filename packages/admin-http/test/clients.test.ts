import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { expect, it, vi } from 'vitest';
import { type ClientOptions, WebSocket } from 'ws';
import { startCluster } from './support/cluster.js';

interface Peer {
  readonly ws: WebSocket;
  readonly messages: unknown[][];
}

/** Resolves with the open connection, or with the status that rejected it. */
function open(url: string, options: ClientOptions = {}, protocol = 'raft-client.v1'): Promise<Peer | number> {
  const ws = new WebSocket(`${url}/client`, protocol, options).on('error', () => {});
  const messages: unknown[][] = [];
  ws.on('message', (data) => messages.push(...JSON.parse(String(data))));
  return new Promise((resolve) => {
    ws.on('open', () => resolve({ ws, messages }));
    ws.on('unexpected-response', (_, response) => resolve(response.resume().statusCode!));
  });
}

it('rejects foreign pages, foreign names, other versions, and connections above the limit', async () => {
  await using cluster = await startCluster(['a'], { corsOrigins: ['https://tools.example'], maxClientConnections: 1 });
  const { url } = cluster.leader.server;
  expect(await open(url, { origin: 'https://other.example' })).toBe(403);
  expect(await open(url, { headers: { host: 'rebound.example' } })).toBe(403);
  expect(await open(url, {}, 'raft-client.v2')).toBe(426);
  expect(await open(url, { origin: 'https://tools.example' })).toHaveProperty('ws');
  expect(await open(url)).toBe(429);
});

it('finds its subprotocol in a list with spaces, as browsers send it', async () => {
  await using cluster = await startCluster(['a']);
  const finishRequest = (sent) => sent.setHeader('sec-websocket-protocol', 'other, raft-client.v1').end();
  expect(await open(cluster.leader.server.url, { finishRequest })).toHaveProperty('ws');
});

it('serves an ordinary request that offers an upgrade to HTTP/2', async () => {
  await using cluster = await startCluster(['a']);
  const headers = { connection: 'Upgrade', upgrade: 'h2c' };
  const sent = request(`${cluster.leader.server.url}/apply`, { method: 'POST', headers }).end('{"type":"set"}');
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  expect(response.resume().statusCode).toBe(200);
});

it('closes a connection that sends a malformed or oversized frame, and applies nothing of it', async () => {
  await using cluster = await startCluster(['a'], { maxBodyBytes: 1_000 });
  const { server, node } = cluster.leader;
  const valid = `["session","s",0,${node.term}],["apply",1,1,1000,[{}]]`;
  const frames = ['nonsense', '{}', `[${valid},["apply",2,"2",1000,[{}]]]`, '[["apply",1,1,1000,[{}]]]'];
  for (const frame of [...frames, `[${valid}${' '.repeat(1_000)}]`]) {
    const { ws, messages } = (await open(server.url)) as Peer;
    ws.send(frame);
    const [code] = await once(ws, 'close');
    if (frames.includes(frame)) expect(messages.at(-1)).toMatchObject(['closing', { code: 'RAFT_VALIDATION' }]);
    else expect(code).toBe(1_009);
  }
  await node.barrier();
  expect(node.stats().appliedOps).toBe(0);
});

it('encodes results only as fast as the client reads them, and stops without waiting for it', async () => {
  await using cluster = await startCluster(['a']);
  const { server, node } = cluster.leader;
  const toJSON = vi.fn(() => 'x'.repeat(1_000_000));
  const read = vi.spyOn(node, 'read').mockResolvedValue({ value: { toJSON }, index: 1 });
  const { ws, messages } = (await open(server.url)) as Peer;
  const ask = async (): Promise<void> => {
    read.mockClear();
    toJSON.mockClear();
    ws.pause();
    ws.send(JSON.stringify(Array.from({ length: 24 }, (_, id) => ['read', id, 1_000, [], {}])));
    await vi.waitFor(() => expect(read).toHaveBeenCalledTimes(24), { timeout: 10_000 });
    await cluster.leader.client.status();
    expect(toJSON.mock.calls.length).toBeLessThan(20);
  };
  await ask();
  ws.resume();
  await vi.waitFor(() => expect(messages.filter(([type]) => type === 'result')).toHaveLength(24), { timeout: 20_000 });
  await ask();
  await server.stop({ timeoutMs: 600_000 });
  ws.terminate();
});
