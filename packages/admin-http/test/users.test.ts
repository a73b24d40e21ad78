/** Every route and every message of the client protocol, for a user who is confined to `a/`. A new one fails here until it has a case. */

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { clientProtocol, encodeBinaryFrame } from '@raft/base/client-protocol';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftError, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { bytePrefixRange, changeAccess, newUserToken } from '@raft/kv/access';
import { accessControl, tokenAuthenticator } from '@raft/security';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { adminApi, adminServer } from '../src/index.js';
import { routes } from '../src/routes/index.js';
import { startCluster } from './support/cluster.js';

const tokens = [
  ...['read', 'write', 'admin'].map((role) => ({ token: role, name: role, role })),
  ...['a', 'b', 'nobody'].map((name) => ({ token: name, name, role: 'user' })),
];
const audit = [];
const authenticator = tokenAuthenticator({ tokens });
const access = accessControl({ authenticator, onAudit: (record) => audit.push(record) });
const node = new RaftNode({
  nodeId: 'n1',
  peers: [{ id: 'n1', address: 'memory', port: 1 }],
  stateMachine: new KvStateMachine(),
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
const kv = new KvClient(node);
const server = adminServer(node, { port: 0, access });

beforeAll(async () => {
  await Promise.all([node.start(), server.start()]);
  const changes = ['a', 'b'].flatMap((name) => [
    { op: 'addRole', role: name },
    { op: 'permit', role: name, access: 'readwrite', ...bytePrefixRange(`${name}/`) },
    { op: 'addUser', user: name },
    { op: 'grantRole', user: name, role: name },
  ]);
  await changeAccess(node, changes);
  await kv.setMany(['a/k', 'b/k', 'b/secret'].map((key) => ({ key, value: key === 'a/k' ? 'own' : 'secret' })));
});

afterAll(async () => {
  await server.stop();
  await node.stop();
});

async function call(token, method, path, body = {}) {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const response = await fetch(server.url + path, {
    method,
    headers,
    ...(method === 'POST' && { body: JSON.stringify(body) }),
  });
  return { status: response.status, text: await response.text() };
}
const post = (token, path, body) => call(token, 'POST', path, body);
const set = (key, value = 1) => ({ type: 'set', key, value });

const bodies = {
  'POST /apply': (p) => ({ command: { type: 'cas', key: `${p}k`, expect: { version: 0 }, value: 1 } }),
  'POST /read': (p) => ({ query: { type: 'range', prefix: p } }),
  'POST /watch': (p) => ({ query: { prefix: p }, from: 1 }),
};
/** They show the state of the cluster, and nothing of the map. */
const open = ['/livez', '/readyz', '/health', '/access', '/access/write', '/status', '/leader', '/why', '/map'].map(
  (path) => `GET ${path}`,
);

describe('a user', () => {
  const all = routes.flatMap(({ method, path, aliases = [] }) => [path, ...aliases].map((one) => [method, one]));

  it.each(all)('reaches nothing outside its prefix with %s %s', async (method, path) => {
    const name = `${method} ${path}`;
    const ask = (prefix) => call('a', method, path.replace('{id}', 'n1'), bodies[name]?.(prefix));
    const own = await ask('a/');
    const other = await ask('b/');
    expect([own.status, other.status]).toEqual(
      name in bodies ? [200, 403] : open.includes(name) ? [200, 200] : [403, 403],
    );
    expect(own.text + other.text).not.toMatch(/secret|stateBytes/);
    if (name in bodies) expect(own.text).toContain('own');
  });

  it.each([
    { read: 'prefixes' },
    { read: 'queues', nested: true, now: 0 },
    { read: 'recipes', kind: 'cron', limit: 9 },
  ])("sees only its own in the console's list of $read", async (query) => {
    const keys = ['a', 'b'].flatMap((team) =>
      ['cron/c/tick', 'queue/q/failures'].map((path) => `${team}/_coordination/${path}`),
    );
    await kv.setMany(keys.map((key) => ({ key, value: 1 })));
    const { text } = await post('a', '/read', { query: { type: 'queue', ...query } });
    for (const key of keys) await kv.delete(key);
    expect(text).toContain('"a/');
    expect(text).not.toContain('"b/');
  });

  it('signs in to the console without a role', async () => {
    const { text } = await call('a', 'GET', '/access');
    expect(JSON.parse(text)).toMatchObject({
      name: 'a',
      isUser: true,
      role: null,
      reason: expect.stringContaining('needs the role read'),
    });
  });

  it('is rejected if the map does not know it, or the state machine is not the map', async () => {
    expect(await call('nobody', 'GET', '/status')).toMatchObject({
      status: 403,
      text: expect.stringContaining('raft user add'),
    });
    await using cluster = await startCluster(['x']);
    const api = adminApi(cluster.members[0].node, { access });
    const headers = { authorization: 'Bearer a', 'content-type': 'application/json' };
    const response = await api.fetch(
      new Request('http://localhost/consensus/read', { method: 'POST', headers, body: '"k"' }),
      { address: '127.0.0.1' },
    );
    await api.close();
    expect(response.status).toBe(403);
  });

  it("neither gets the results of another's session nor disturbs it, and has its own commands applied once", async () => {
    const increment = (token, key) =>
      post(token, '/apply', {
        command: { type: 'txn', then: [{ type: 'increment', key }] },
        session: 'shared',
        sequence: 1,
      });
    const first = await increment('b', 'b/n');
    expect([(await increment('a', 'b/n')).status, await increment('b', 'b/n')]).toEqual([403, first]);
    expect([(await increment('write', 'w/n')).status, (await kv.get('b/n')).value]).toEqual([200, 1]);
  });

  it('has a replicated token for as long as the map has it', async () => {
    const { token, hash, id } = newUserToken();
    await changeAccess(node, [{ op: 'addToken', user: 'a', hash }]);
    const statuses = async () => [
      (await post(token, '/apply', { command: set('a/t') })).status,
      (await post(token, '/apply', { command: set('b/t') })).status,
      (await call(token, 'GET', '/backup')).status,
    ];
    expect(await statuses()).toEqual([200, 403, 403]);
    await changeAccess(node, [{ op: 'removeToken', user: 'a', id }]);
    expect(await statuses()).toEqual([401, 401, 401]);
  });

  it('is also known by a certificate', async () => {
    const api = adminApi(node, { access });
    const caller = { address: '127.0.0.1', certificate: { subject: { CN: 'client:a', OU: 'raft-user' } } };
    const write = async (key) => {
      const init = {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ command: set(key) }),
      };
      return (await api.fetch(new Request('http://localhost/consensus/apply', init), caller)).status;
    };
    expect([await write('a/c'), await write('b/c')]).toEqual([200, 403]);
    await api.close();
  });

  it('is not judged by a member that has not caught up', async () => {
    const api = adminApi(node, { access });
    const status = async (token) =>
      (
        await api.fetch(
          new Request('http://localhost/consensus/status', { headers: { authorization: `Bearer ${token}` } }),
          { address: '127.0.0.1' },
        )
      ).status;
    const read = vi.spyOn(node, 'read').mockRejectedValue(new RaftError('RAFT_NO_LEADER', 'no leader'));
    expect([await status('a'), await status(newUserToken().token), await status('read')]).toEqual([503, 503, 200]);
    read.mockRestore();
    expect(await status('a')).toBe(200);
    await api.close();
  });
});

describe('the roles read and write', () => {
  it('keep the whole map and its limits, and only admin has users and roles', async () => {
    expect((await post('write', '/apply', { command: { type: 'limit', quotaBytes: null } })).status).toBe(200);
    expect((await post('read', '/read', { query: { type: 'usage' } })).status).toBe(200);
    const change = { type: 'access', changes: [] };
    const asRoot = (request) => ({ type: 'as', principal: { user: null }, request });
    const requests = [
      ['/apply', { command: change }],
      ['/apply', { type: 'access', payload: { changes: [] } }],
      ['/apply', { command: asRoot(change) }],
      ['/read', { query: { type: 'access' } }],
      ['/read', { query: asRoot({ type: 'access' }) }],
    ];
    const statuses = (token) => Promise.all(requests.map(async (one) => (await post(token, ...one)).status));
    expect([await statuses('write'), await statuses('admin')]).toEqual([
      requests.map(() => 403),
      requests.map(() => 200),
    ]);
    expect(await statuses('a')).toEqual([200, 200, 422, 403, 400]);
  });
});

describe('a connection of a user', () => {
  async function connect(token) {
    const ws = new WebSocket(`${server.url.replace('http', 'ws')}/client`, clientProtocol, {
      headers: { authorization: `Bearer ${token}` },
    });
    const received = [];
    ws.on('message', (data) => received.push(...JSON.parse(String(data))));
    await once(ws, 'open');
    return {
      ws,
      received,
      send: (...messages) => ws.send(JSON.stringify(messages)),
      next: (type, id) =>
        vi.waitFor(
          () =>
            received.find(([one, other]) => one === type && (id === undefined || other === id)) ?? expect.unreachable(),
          { interval: 2, timeout: 10_000 },
        ),
      [Symbol.dispose]: () => ws.terminate(),
    };
  }
  const watch = (id, prefix, from = 1) => ['watch', id, [{ prefix }], { from, progressIntervalMs: 0, credit: 4 }];

  it('reaches nothing outside its prefix with any message', async () => {
    const frames = readFileSync(new URL('../../client-server/src/frames.ts', import.meta.url), 'utf8');
    const types = [...frames.matchAll(/(?:case|type ===) '(\w+)'/g)].map(([, type]) => type);
    const forged = { type: 'as', principal: { user: 'b' }, request: set('b/ws') };
    const commands = [set('a/ws'), set('b/ws'), forged].map((command) => Buffer.from(JSON.stringify(command)));
    const messages = [
      ['session', 'binary', 0, node.term],
      ['commands', 50, 1, 5_000, { lengths: commands.map(({ length }) => length) }],
      ['session', 's', 0, node.term],
      ...['a/', 'b/'].flatMap((p, i) => [
        ['apply', 10 + i, 1 + i, 5_000, [set(`${p}ws`)]],
        ['read', 20 + i, 5_000, [{ type: 'range', prefix: p }], {}],
        watch(30 + i, p),
      ]),
      ...[['credit', 31, 1], ['cancel', 99], ['index', 40], ['ping']],
      ...['backup', 'stats', 'events', 'snapshot'].map((name, i) => ['call', 60 + i, name, [], {}]),
      ['next', 60],
    ];
    expect(new Set(messages.map(([type]) => type))).toEqual(new Set(types));
    using client = await connect('a');
    client.ws.send(encodeBinaryFrame(JSON.stringify(messages), commands));
    await client.next('result', 50);
    expect((await client.next('error', 52))[2].code).toBe('RAFT_COMMAND_REJECTED');
    await Promise.all([
      client.next('result', 10),
      client.next('result', 20),
      client.next('batch', 30),
      client.next('index', 40),
    ]);
    for (const id of [11, 21, 31, 51, 60, 61, 62, 63]) {
      expect((await client.next('error', id))[2].code).toBe('RAFT_FORBIDDEN');
    }
    expect([JSON.stringify(client.received).includes('secret'), await kv.get('b/ws')]).toEqual([false, null]);
    expect(audit).toContainEqual(
      expect.objectContaining({
        who: 'a',
        changes: [
          'set "a/ws"',
          'set "b/ws" (RAFT_FORBIDDEN)',
          'set "b/ws" (RAFT_COMMAND_REJECTED)',
          'set "a/ws"',
          'set "b/ws" (RAFT_FORBIDDEN)',
        ],
      }),
    );
    expect(audit.filter(({ what }) => /^client connection: .* may not read the prefix "b\/"/.test(what))).toHaveLength(
      2,
    );
  });

  it('ends when a reload makes its token that of a user, since its watches were opened for another', async () => {
    using client = await connect('read');
    authenticator.replace({ tokens: [{ token: 'read', name: 'a', role: 'user' }] });
    client.send(watch(1, 'b/'));
    const closing = await client.next('closing').finally(() => authenticator.replace({ tokens }));
    expect(closing[1].code).toBe('RAFT_CONNECTION_FAILED');
  });
});

it('the audit log names the keys of every caller, in records of a bounded size, and never a value', async () => {
  audit.length = 0;
  const then = [set('billing/rate', 'secret'), { type: 'deleteRange', prefix: 'billing/' }];
  await post('write', '/apply', { command: { type: 'txn', then } });
  const changes = Array.from({ length: 40 }, (_, i) => ({ op: 'addUser', user: `u${i}`, passwordHash: 'secret' }));
  await post('admin', '/apply', { command: { type: 'access', changes } });
  expect(audit).toMatchObject([
    {
      who: 'write',
      what: 'POST /apply',
      changes: ['set "billing/rate"', 'delete the prefix "billing/"'],
      result: 'ok',
    },
    { who: 'admin', changes: { length: 32 } },
    { who: 'admin', changes: { length: 8 } },
  ]);
  expect(JSON.stringify(audit)).not.toContain('secret');
});
