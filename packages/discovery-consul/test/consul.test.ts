import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { createServer, type RequestListener, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Discovery } from '@raft/core';
import { discoveryConformance } from '@raft/testing/discovery';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { invalidResponseIsAnError } from '../../../tooling/vitest/invalid-responses.ts';
import { type Line, recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { selfRegistrationTests } from '../../../tooling/vitest/self-registration.ts';
import { type ConsulDiscoveryOptions, consulDiscovery } from '../src/index.js';

const missing = await whyNoService('consul');
const ttlMs = 3_000;
const self = { id: 'a', address: '127.0.0.1', port: 7_000 };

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

describe.skipIf(missing !== undefined)('with a real Consul', () => {
  let consul: Service;
  beforeAll(async () => {
    consul = await startService('consul');
  }, 120_000);
  afterAll(() => consul.stop());

  const setup = () => {
    const serviceName = `raft-${randomUUID()}`;
    return { create: () => consulDiscovery({ url: consul.url, serviceName, ttlMs }) };
  };
  discoveryConformance({ name: 'Consul', setup }, { describe, it });

  selfRegistrationTests({ name: 'Consul', service: () => consul, ttlMs, setup });

  it('the next agent is used when one refuses connections or is silent', async () => {
    const serviceName = `raft-${randomUUID()}`;
    const url = [`http://127.0.0.1:${await freePorts(1)}`, await serving(() => {}), consul.url];
    const [a, b] = [
      await started({ url, serviceName, timeoutMs: 3_000 }),
      await started({ url: consul.url, serviceName }),
    ];
    await a.register(self);
    await expect.poll(() => b.getNodes(), { timeout: 30_000 }).toEqual([self]);
    await a.unregister();
    await expect.poll(() => b.getNodes(), { timeout: 30_000 }).toEqual([]);
  }, 60_000);
});

describe.skipIf(missing !== undefined)('with a real Consul that has ACLs', () => {
  const token = randomUUID();
  const register = async (options: { readonly token?: string }): Promise<string> => {
    const discovery = consulDiscovery({ url: consul.url, ...options });
    const outcome = discovery.start().then(() => discovery.register(self));
    return outcome.then(() => 'registered', String).finally(() => discovery.stop());
  };
  let consul: Service;
  beforeAll(async () => {
    const rules = `acl { enabled = true default_policy = "deny" tokens { master = "${token}" agent = "${token}" } }`;
    consul = await startService('consul', { args: () => [`-hcl=${rules}`] });
    await vi.waitFor(async () => expect(await register({ token })).toBe('registered'), { timeout: 60_000 });
  }, 120_000);
  afterAll(() => consul.stop());

  it('an unknown or missing token gives a clear error', async () => {
    expect(await register({ token: randomUUID() })).toMatch(/Consul at .* request failed: .*ACL not found/);
    expect(await register({})).toMatch(/Consul at .* request failed: .*Permission denied/);
  });

  it('a token that may not read nodes finds nobody, and the description says so', async () => {
    const create = async (what: string, body: object): Promise<{ SecretID: string }> => {
      const request = { method: 'PUT', headers: { 'x-consul-token': token }, body: JSON.stringify(body) };
      return (await fetch(`${consul.url}/v1/acl/${what}`, request)).json() as Promise<{ SecretID: string }>;
    };
    await create('policy', { Name: 'write', Rules: 'service "raft" { policy = "write" }' });
    const { SecretID } = await create('token', { Policies: [{ Name: 'write' }] });
    const discovery = await started({ url: consul.url, token: SecretID });
    await discovery.register(self);
    expect(await discovery.getNodes()).toEqual([]);
    expect(discovery.describe?.().advice).toMatch(/ACLs may filter the results.* node:read/);
  });
});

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
