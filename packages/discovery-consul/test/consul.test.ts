import { randomUUID } from 'node:crypto';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { discoveryConformance } from '@raft/testing/discovery';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { invalidResponseIsAnError } from '../../../tooling/vitest/invalid-responses.ts';
import { selfRegistrationTests } from '../../../tooling/vitest/self-registration.ts';
import { consulDiscovery } from '../src/index.js';

const missing = await whyNoService('consul');
const ttlMs = 3_000;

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
});

it.skipIf(missing !== undefined)(
  'an unknown or missing token gives a clear error',
  async () => {
    const token = randomUUID();
    const rules = `acl { enabled = true default_policy = "deny" tokens { master = "${token}" } }`;
    await using consul = await startService('consul', { args: () => [`-hcl=${rules}`] });
    const register = async (options: { readonly token?: string }): Promise<string> => {
      const discovery = consulDiscovery({ url: consul.url, ...options });
      const self = { id: 'a', address: '127.0.0.1', port: 7_000 };
      const outcome = discovery.start().then(() => discovery.register(self));
      return outcome.then(() => 'registered', String).finally(() => discovery.stop());
    };
    await expect.poll(() => register({ token }), { timeout: 60_000 }).toBe('registered');
    expect(await register({ token: randomUUID() })).toMatch(/Consul at .* request failed: .*ACL not found/);
    expect(await register({})).toMatch(/Consul at .* request failed: .*Permission denied/);
  },
  120_000,
);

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

it('names the server that does not respond', async () => {
  const away = consulDiscovery({ url: 'http://127.0.0.1:1' });
  await expect(away.start()).rejects.toThrow(/Consul at 127.0.0.1:1 request failed/);
  await away.stop();
});
