import { once } from 'node:events';
import { RaftError, silentLogger } from '@raft/core';
import { accessControl } from '@raft/security';
import { expect, it } from 'vitest';
import WebSocket from 'ws';
import { anyValues, spoilEachField, whole } from '../../../tooling/vitest/spoil.ts';
import { adminServer } from '../src/index.js';
import { startApi, startNode } from './support/single-node.js';

const headers = { authorization: 'Bearer token' };
/** The host and the port are left alone, so that the server listens only on loopback. */
const valid = {
  metrics: () => ({ contentType: 'text/plain', body: '' }),
  config: () => ({}),
  reload: () => ({}),
  checkReload: () => ({}),
  reword: (text) => text,
  logger: whole({ ...silentLogger }),
  authenticate: () => ({ name: 'admin', role: 'admin' }),
  maxBodyBytes: 1_000,
  eventHistory: 100,
  maxEventStreams: 5,
  headersTimeoutMs: 5_000,
  requestTimeoutMs: 5_000,
  maxClientConnections: 5,
  maxClientWatches: 5,
  maxConnections: 50,
  maxBufferedBytes: 2 ** 22,
  maxConnectionBufferedBytes: 2 ** 21,
};

/** Each ends with a response, or with the end of its connection. */
function requestsTo(url) {
  const requests = ['metrics', 'config', 'why', 'none', 'events?recent=5&follow=false'].map((path) => [path, 'GET']);
  requests.push(['config/reload', 'POST'], ['config/check', 'POST']);
  const frame =
    '[["watch",1,[{}],{"from":1,"progressIntervalMs":0,"credit":1}],["call",2,"metrics",[],{}],["call",3,"none",[],{}]]';
  const sockets = ['client', 'none'].map((path) => {
    const socket = new WebSocket(`${url}/${path}`, 'raft-client.v1', { headers }).on('error', () => {});
    socket.on('open', () => socket.send(frame));
    socket.on('message', (data) => data.includes('["error",3') && socket.terminate());
    return once(socket, 'close');
  });
  return [
    ...sockets,
    ...requests.map(([path, method]) => fetch(`${url}/${path}`, { method, headers }).then((one) => one.text())),
  ];
}

it('a wrong option or callback of the server fails only its requests', { timeout: 600_000 }, async () => {
  const node = await startNode();
  async function serve({ authenticate, ...options }) {
    const server = adminServer(node, {
      ...options,
      port: 0,
      access: accessControl({ authenticator: { authenticate } }),
    });
    await server.start();
    await Promise.allSettled(requestsTo(server.url));
    await server.stop({ timeoutMs: 0 });
  }
  await serve(valid);
  // Any of the values can also be what a callback returns.
  const returned = Object.entries(anyValues).map(([name, make]) => [`returns ${name}`, () => make]);
  const [callbacks, others] = [true, false].map((isCallback) =>
    Object.keys(valid).filter((name) => (typeof valid[name] === 'function') === isCallback),
  );
  for (const name of callbacks) {
    for (const [_, make] of [...Object.entries(anyValues), ...returned]) await serve({ ...valid, [name]: make() });
  }
  const sample = Object.fromEntries(others.map((name) => [name, valid[name]]));
  await spoilEachField(sample, (spoil) => serve({ ...valid, ...spoil(sample) }).catch(() => {}), {
    values: anyValues,
    draws: 20,
  });
  expect(node.state).toBe('running');
});

it.each([
  ['null', null, 'RAFT_INTERNAL'],
  ['an object that cannot be printed', Object.create(null), 'RAFT_INTERNAL'],
  ['details that are not JSON', new RaftError('RAFT_TIMEOUT', 'late', { details: { id: 5n } }), 'RAFT_TIMEOUT'],
])('a callback that throws %s gives a problem document, even if reword throws too', async (_, thrown, code) => {
  const fail = () => {
    throw thrown;
  };
  const { get } = await startApi({ config: fail, reword: fail });
  expect(await (await get('/config')).json()).toMatchObject({ code });
});
