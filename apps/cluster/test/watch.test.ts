import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode, silentLogger } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createApp } from '../src/http/app.ts';
import { kvRoutes } from '../src/http/kv-routes.ts';
import { HttpServer } from '../src/http/server.ts';
import { watchRoutes } from '../src/http/watch-routes.ts';

const node = new RaftNode({
  nodeId: 'only',
  peers: [{ id: 'only', address: 'memory', port: 1 }],
  stateMachine: new KvStateMachine(),
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
const kv = new KvClient(node);
const stopping = new AbortController();
const limits = { requestTimeoutMs: 5_000, maxBodyBytes: 1_024 };
const server = new HttpServer(
  createApp([kvRoutes(kv, limits), watchRoutes(kv, limits, stopping.signal)], silentLogger),
);

beforeAll(async () => {
  await node.start();
  await server.listen('127.0.0.1', 0);
});
afterAll(async () => {
  await server.close(1_000);
  await node.stop();
});

const ask = (path: string, init?: RequestInit) => fetch(`http://127.0.0.1:${server.port}${path}`, init);

/** The messages of a stream, as objects of their fields. */
async function* messagesOf({ body }: Response): AsyncGenerator<Record<string, unknown>> {
  let text = '';
  for await (const chunk of body!.pipeThrough(new TextDecoderStream())) {
    const blocks = (text + chunk).split('\n\n');
    text = blocks.pop()!;
    for (const block of blocks.filter((one) => !one.startsWith(':'))) {
      const fields = block.split('\n').map((line) => /^(\w+): (.*)$/.exec(line)!.slice(1));
      yield Object.fromEntries(fields.map(([name, value]) => [name, JSON.parse(value!)]));
    }
  }
}

test('a stream has one message per revision, and resumes after Last-Event-ID', async () => {
  const first = messagesOf(await ask('/watch?prefix=a/'));
  const { id } = (await first.next()).value;
  await first.return(undefined);
  const steps = ['a/1', 'a/2', 'b'].map((key) => ({ type: 'set', key, value: 1 }) as const);
  const { index } = await kv.txn({ then: steps });
  const bytes = await new KvClient<Uint8Array>(node).set('a/3', Uint8Array.of(255));
  const resumed = messagesOf(await ask('/watch?prefix=a/&initial=true', { headers: { 'last-event-id': String(id) } }));
  expect((await resumed.next()).value).toEqual({ id });
  expect((await resumed.next()).value).toMatchObject({ id: index, data: [{ key: 'a/1' }, { key: 'a/2' }] });
  expect((await resumed.next()).value).toEqual({
    id: bytes.index,
    data: [{ type: 'put', key: 'a/3', value: '/w==', encoding: 'base64', version: bytes.index }],
  });
  await resumed.return(undefined);
});

test('a key with a TTL has a lease, and its watcher sees it expire', async () => {
  await ask('/kv/brief?ttlMs=60000', { method: 'PUT', body: '1' });
  const { lease } = await (await ask('/kv/brief')).json();
  expect(await (await ask(`/leases/${lease}`)).json()).toMatchObject({ ttlMs: 60_000, keys: 1 });
  const messages = messagesOf(await ask('/watch?key=brief&initial=true'));
  expect((await messages.next()).value.data).toMatchObject([{ type: 'put', value: 1 }]);
  await ask('/kv?ttlMs=20', { method: 'POST', body: '[{"key":"brief","value":2}]' });
  expect((await messages.next()).value.data).toMatchObject([{ type: 'put', value: 2 }]);
  expect((await messages.next()).value.data).toMatchObject([{ type: 'delete' }]);
  await messages.return(undefined);
  expect((await ask('/leases/999999')).status).toBe(404);
  expect((await ask('/kv/brief?ttlMs=0', { method: 'PUT', body: '1' })).status).toBe(400);
  expect((await ask('/kv/brief?ttlMs=5', { method: 'DELETE' })).status).toBe(400);
});

test('a bad or compacted watch is rejected before the stream begins', async () => {
  for (const query of ['', 'key=a&prefix=a', 'key=', 'key=a&from=x', 'key=a&initial=1', 'key=a&from=1&initial=true']) {
    expect((await ask(`/watch?${query}`)).status, query).toBe(400);
  }
  await kv.set('c', 1);
  await kv.compact((await kv.set('c', 2)).index);
  expect(await (await ask('/watch?key=c&from=1')).json()).toMatchObject({ status: 410, code: 'RAFT_COMPACTED' });
  expect((await ask('/watch?key=c', { method: 'HEAD' })).status).toBe(200);
});

test('streams end when the node begins to stop', async () => {
  const response = await ask('/watch?prefix=');
  stopping.abort();
  expect(await response.text()).toMatch(/^id: \d+\n\n$/);
});
