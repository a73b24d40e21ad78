import { randomUUID } from 'node:crypto';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Discovery } from '@raft/core';
import { discoveryConformance } from '@raft/testing/discovery';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { runProgram, type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { kitRunner } from '../../../tooling/vitest/kit-runner.ts';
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

  const setup = (options = {}) => {
    const serviceName = `raft-${randomUUID()}`;
    return { create: () => consulDiscovery({ url: consul.url, serviceName, ttlMs, ...options }) };
  };
  const outage = () => consul.kill().then(() => () => consul.start());
  discoveryConformance({ name: 'Consul', setup, outage, ttlMs }, kitRunner);

  selfRegistrationTests({ name: 'Consul', service: () => consul, ttlMs, setup });

  it.each(['warning', 'critical'])(
    'a node is listed while a check of its machine is %s',
    async (Status) => {
      const options = { url: consul.url, serviceName: `raft-${randomUUID()}` };
      const a = await started(options);
      const b = await started(options);
      const agent = (path: string, body = {}) =>
        fetch(`${consul.url}/v1/agent/check/${path}`, { method: 'PUT', body: JSON.stringify(body) });
      onTestFinished(async () => void (await agent('deregister/disk')));
      expect((await agent('register', { Name: 'disk', TTL: '10m', Status })).status).toBe(200);
      await a.register(self);
      await expect.poll(() => b.getNodes(), { timeout: 20_000 }).toEqual([self]);
    },
    60_000,
  );

  it('the commands in its description remove a crashed node, and one whose agent is gone too', async () => {
    const discovery = await started({ url: consul.url, serviceName: 'left' });
    const put = (path: string, body: object) =>
      fetch(`${consul.url}/v1/${path}`, { method: 'PUT', body: JSON.stringify(body) });
    await put('agent/service/register', {
      ID: 'left-crashed',
      Name: 'left',
      Port: 7_001,
      Meta: { 'node-id': 'crashed' },
    });
    const args = () => [
      '-server=false',
      '-bootstrap-expect=0',
      '-node=lost',
      `-retry-join=127.0.0.1:${consul.ports[2]}`,
    ];
    await using lost = await startService('consul', { args });
    await (await started({ url: lost.url, serviceName: 'left' })).register(self);
    const listed = () => expect.poll(() => discovery.getNodes(), { timeout: 60_000 });
    await listed().toHaveLength(2);
    await lost.kill();
    await listed().toContainEqual({ ...self, isSuspected: true });
    const removal = discovery.describe!().removal!.replace('NODE', 'crashed').replace('MACHINE', 'lost');
    for (const [, line] of removal.matchAll(/`consul (.*?)`/g)) {
      await runProgram('consul', line!.replace(' -', ` -http-addr=${consul.url} -`).split(' '));
    }
    await listed().toEqual([]);
  }, 240_000);

  it('the next agent is used when one refuses connections or is silent', async () => {
    const serviceName = `raft-${randomUUID()}`;
    const url = [`http://127.0.0.1:${await freePorts(1)}`, await serving(() => {}), consul.url];
    const a = await started({ url, serviceName, timeoutMs: 3_000 });
    const b = await started({ url: consul.url, serviceName });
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
