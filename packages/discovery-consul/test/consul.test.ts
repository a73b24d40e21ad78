import { EventEmitter, once } from 'node:events';
import { createServer, type RequestListener, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Discovery } from '@raft/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { invalidResponseIsAnError } from '../../../tooling/vitest/invalid-responses.ts';
import { type Line, recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { type ConsulDiscoveryOptions, consulDiscovery } from '../src/index.js';

async function started(options: ConsulDiscoveryOptions): Promise<Discovery> {
  const discovery = consulDiscovery(options);
  onTestFinished(() => discovery.stop());
  await discovery.start();
  return discovery;
}

async function serving(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const json = { 'Content-Type': 'application/json', 'X-Consul-Index': '7' };
const service = { Address: '127.0.0.1', Port: 7_000, Meta: { 'node-id': 'a' } };

/** Invalid responses from a broken Consul or another server. */
const nonsense: Readonly<Record<string, (response: ServerResponse) => void>> = {
  'text that is no JSON': (response) => response.writeHead(200, json).end('[{'),
  'a page for people': (response) => response.writeHead(200, { 'Content-Type': 'text/html' }).end('<html>'),
  'an object instead of a list': (response) => response.writeHead(200, json).end('{}'),
  nothing: (response) => response.writeHead(200, json).end(),
  'half an answer': (response) => {
    response.writeHead(200, { ...json, 'Content-Length': 100 }).write('[', () => response.destroy());
  },
  'an error': (response) => response.writeHead(500).end('no leader'),
};

it.each(Object.keys(nonsense))('%s is an error, and the request is retried', async (name) => {
  let answer = nonsense[name]!;
  const server = createServer((_, response) => answer(response));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  await invalidResponseIsAnError({
    discover: (logger) => consulDiscovery({ url, timeoutMs: 500, logger }),
    setValid: (isValid) => {
      // Invalid entries are skipped.
      const sense = (response: ServerResponse) => {
        response.writeHead(200, json).end(JSON.stringify([null, 1, {}, { Service: service }]));
      };
      answer = isValid ? sense : nonsense[name]!;
    },
  });
  server.closeAllConnections();
  server.close();
});

it('the jitter of a blocking query is not an outage', async () => {
  const lines: Line[] = [];
  const blocked = new EventEmitter();
  const url = await serving((request, response) => {
    if (request.url?.includes('wait=')) blocked.emit('request', response);
    else response.writeHead(200, json).end('[]');
  });
  const discovery = await started({ url, refreshIntervalMs: 320_000, logger: recordingLogger(lines) });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const first = discovery.watch()[Symbol.asyncIterator]().next();
  const [response] = (await once(blocked, 'request')) as [ServerResponse];
  await vi.advanceTimersByTimeAsync(340_000);
  expect(lines).toEqual([]);
  response.writeHead(200, json).end(JSON.stringify([{ Service: service }]));
  expect((await first).value).toMatchObject({ node: { id: 'a' } });
});

it('results that a newer Consul marks as filtered are reported once', async () => {
  const lines: Line[] = [];
  const headers = { ...json, 'X-Consul-Results-Filtered-By-ACLs': 'true' };
  const url = await serving((_, response) => response.writeHead(200, headers).end('[]'));
  const discovery = await started({ url, logger: recordingLogger(lines) });
  await discovery.getNodes();
  expect(lines).toMatchObject([{ level: 'warn', message: expect.stringContaining('filtered the results by ACLs') }]);
  expect(discovery.describe?.().advice).toContain('filtered the results by ACLs');
  expect(discovery.describe?.().incomplete).toContain('node:read');
});

it.each([
  [{ url: [] }, 'at least one agent'],
  [{ url: 'https://consul.test', cert: 'pem' }, 'cert and key must be given together'],
  [{ url: 'http://consul.test', ca: 'pem' }, 'need a url that starts with https://'],
])('%o is rejected', (options, problem) => {
  expect(() => consulDiscovery(options)).toThrow(problem);
});

it('names the server that does not respond', async () => {
  const host = `127.0.0.1:${await freePorts(1)}`;
  await expect(started({ url: `http://${host}` })).rejects.toThrow(`Consul at ${host} request failed`);
});

it.each([
  ['disk', 'warning', false],
  ['disk', 'critical', false],
  ['_node_maintenance', 'critical', false],
  ['serfHealth', 'critical', true],
  ['service:raft-a', 'critical', true],
])('a node whose check %s is %s is listed (suspected: %s)', async (CheckID, Status, isSuspected) => {
  const entries = [{ Service: { ...service, ID: 'raft-a' }, Checks: [{ CheckID, Status }] }];
  const url = await serving((request, response) =>
    response.writeHead(200, json).end(JSON.stringify(request.url?.includes('passing') ? [] : entries)),
  );
  const nodes = await (await started({ url })).getNodes();
  expect(nodes).toEqual([{ id: 'a', address: '127.0.0.1', port: 7_000, ...(isSuspected && { isSuspected }) }]);
});

it('a registration that was left behind does not hide the running node of that id', async () => {
  const left = {
    Service: { ...service, Port: 1, ModifyIndex: 9 },
    Checks: [{ CheckID: 'serfHealth', Status: 'critical' }],
  };
  const url = await serving((_, response) =>
    response.writeHead(200, json).end(JSON.stringify([{ Service: service }, left])),
  );
  expect(await (await started({ url })).getNodes()).toMatchObject([{ port: 7_000 }]);
});

it('results count as filtered until a query that does not block says otherwise', async () => {
  const ids: string[] = [];
  let isFiltered = true;
  // As Consul's streaming backend does, a blocking query never has the header.
  const url = await serving((request, response) => {
    const mark = isFiltered && !request.url?.includes('index=') && { 'X-Consul-Results-Filtered-By-ACLs': 'true' };
    const entries = ids.map((id) => ({ Service: { ...service, Meta: { 'node-id': id } } }));
    response.writeHead(200, { ...json, ...mark }).end(JSON.stringify(entries));
  });
  const discovery = await started({ url });
  const changes = discovery.watch()[Symbol.asyncIterator]();
  const afterNodes = async (...added: string[]) => {
    for (const id of added) {
      ids.push(id);
      await changes.next();
    }
    return discovery.describe?.().incomplete;
  };
  expect(await afterNodes('a', 'b', 'c')).toContain('filtered');
  isFiltered = false;
  expect(await afterNodes('d', 'e')).toBeUndefined();
});

it('a watch sees a restored backup, whose index is lower, without waiting for a refresh', async () => {
  let isRestored = false;
  const url = await serving((request, response) => {
    const index = Number(new URL(request.url!, url).searchParams.get('index'));
    if (!isRestored) response.writeHead(200, json).end(JSON.stringify([{ Service: service }]));
    else if (index < 3) response.writeHead(200, { ...json, 'X-Consul-Index': '3' }).end('[]');
    // The restore ends the first blocking query, with the old results.
    isRestored ||= index === 7;
  });
  const changes = (await started({ url, refreshIntervalMs: 600_000 })).watch()[Symbol.asyncIterator]();
  expect((await changes.next()).value).toMatchObject({ type: 'added' });
  expect((await changes.next()).value).toMatchObject({ type: 'removed' });
});

it.each([
  ['unix:///run/consul.sock', 'must start with http://'],
  ['consul.test:8500', 'must start with http://'],
  ['http://me:hunter2@consul.test:8500', 'has a user or a password'],
  ['http://me:12/hunter2@consul.test:8500', 'has a user or a password'],
  ['http://consul.test:8500/consul', 'has a path'],
  ['http://consul.test:8500?token=hunter2', 'has parameters'],
  ['http://consul.test:8500#dc2', 'has a fragment'],
  ['http://first.test,second.test', 'must have one host'],
])('rejects the url %s, of which it would ignore a part', (url, problem) => {
  const create = () => consulDiscovery({ url: ['http://127.0.0.1:8500/', url] });
  expect(create).toThrow(problem);
  expect(create).not.toThrow('hunter2');
});

it.each([
  ['CONSUL_HTTP_ADDR', 'https://consul.test:8501', '127.0.0.1:8500'],
  ['CONSUL_HTTP_SSL', 'true', 'false'],
])('does not take the default agent while %s names another', (name, other, same) => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv(name, other);
  expect(() => consulDiscovery()).toThrow(`${name} is not read`);
  expect(() => consulDiscovery({ url: 'http://127.0.0.1:8500' })).not.toThrow();
  vi.stubEnv(name, same);
  expect(() => consulDiscovery()).not.toThrow();
});
