import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { lostRegistrationTests, member, onlooker, self } from '../../../tooling/vitest/lost-registration.ts';
import { consulDiscovery } from '../src/index.js';

const missing = await whyNoService('consul');
const patience = { timeout: 60_000 };
const asAgent = ['-server=false', '-bootstrap-expect=0'];

const placeAt = ({ url }: Service, settings = {}) => {
  const serviceName = `raft-${randomUUID()}`;
  const create = (more) => consulDiscovery({ url, serviceName, ...settings, ...more });
  return { id: `${serviceName}-${self.id}`, serviceName, create };
};

async function put({ url }: Service, path: string, body: object = {}, headers = {}): Promise<Response> {
  const bytes = body instanceof ArrayBuffer ? body : JSON.stringify(body);
  const response = await fetch(`${url}/v1/${path}`, { method: 'PUT', headers, body: bytes });
  expect(response.status, path).toBe(200);
  return response;
}

describe.skipIf(missing !== undefined)('with a real Consul', () => {
  let consul: Service;
  beforeAll(async () => {
    consul = await startService('consul');
  }, 120_000);
  afterAll(() => consul.stop());

  lostRegistrationTests({
    setup: () => placeAt(consul),
    losses: {
      'its service was deregistered at the agent': ({ id }) => put(consul, `agent/service/deregister/${id}`),
      'its service was deregistered in the catalogue': ({ id }) =>
        put(consul, 'catalog/deregister', { Node: 'consul', ServiceID: id }),
      'Consul restarted without its data': async () => {
        await consul.kill();
        rmSync(join(consul.folder, 'data'), { recursive: true });
        await consul.start();
      },
    },
  });

  it('a registration comes back after the servers restored a backup', async () => {
    const backup = await (await fetch(`${consul.url}/v1/snapshot`)).arrayBuffer();
    const place = placeAt(consul);
    // A restore between two blocking queries shows only at the next refresh.
    const { logged } = await member(place, self, { refreshIntervalMs: 3_000 });
    await put(consul, 'snapshot', backup);
    await expect.poll(() => logged('was lost'), patience).toHaveLength(1);
    expect(await (await onlooker(place))()).toEqual([self]);
  }, 180_000);

  it("a node keeps its agent's check passing while the servers hang", async () => {
    const args = () => [...asAgent, '-node=beside', `-retry-join=127.0.0.1:${consul.ports[2]}`];
    await using agent = await startService('consul', { args });
    const place = placeAt(agent, { timeoutMs: 30_000 });
    const { discovery } = await member(place, self, { ttlMs: 6_000 });
    await expect.poll(await onlooker(place), patience).toEqual([self]);
    process.kill(consul.process.pid, 'SIGSTOP');
    await sleep(9_000);
    const checks = await fetch(`${agent.url}/v1/agent/checks`).finally(() =>
      process.kill(consul.process.pid, 'SIGCONT'),
    );
    expect(await checks.json()).toMatchObject({ [`service:${place.id}`]: { Status: 'passing' } });
    await discovery.stop();
  }, 180_000);

  it('an older process under another agent does not register again over a newer one', async () => {
    const args = () => [...asAgent, '-node=other', `-retry-join=127.0.0.1:${consul.ports[2]}`];
    await using other = await startService('consul', { args });
    const place = placeAt(consul);
    const listed = await onlooker(place);
    const older = await member(place);
    await expect.poll(() => older.discovery.getNodes().then(listed), patience).toEqual([self]);
    const newer = await member(place, { ...self, port: 7_001 }, { url: other.url });
    await expect.poll(listed, patience).toEqual([{ ...self, port: 7_001 }]);
    await put(consul, `agent/service/deregister/${place.id}`);
    await expect.poll(() => older.logged('another process'), patience).toHaveLength(1);
    expect(await listed()).toEqual([{ ...self, port: 7_001 }]);
    await newer.discovery.stop();
    await expect.poll(listed, patience).toEqual([self]);
  }, 180_000);
});

describe.skipIf(missing !== undefined)('with a real Consul that has ACLs', () => {
  const master = randomUUID();
  const acl = async (path: string, body: object) =>
    (await put(consul, `acl/${path}`, body, { 'x-consul-token': master })).json();
  let consul: Service;
  beforeAll(async () => {
    const rules = `acl { enabled = true default_policy = "deny" tokens { master = "${master}" agent = "${master}" } }`;
    consul = await startService('consul', { args: () => [`-hcl=${rules}`] });
    await vi.waitFor(() => acl('policy', { Name: 'write', Rules: 'service_prefix "" { policy = "write" }' }), patience);
    await acl('policy', { Name: 'read', Rules: 'node_prefix "" { policy = "read" }' });
  }, 120_000);
  afterAll(() => consul.stop());

  it('a rejected token is logged, and the node registers again when the token is accepted', async () => {
    const Policies = [{ Name: 'write' }, { Name: 'read' }];
    const { AccessorID, SecretID } = await acl('token', { Policies });
    const place = placeAt(consul, { token: master });
    const listed = await onlooker(place);
    const { logged } = await member(place, self, { token: SecretID, ttlMs: 2_000 });
    await acl(`token/${AccessorID}`, { Policies: [] });
    await put(consul, `agent/service/deregister/${place.id}`, {}, { 'x-consul-token': master });
    await expect.poll(() => logged('could not be renewed'), patience).toHaveLength(1);
    await acl(`token/${AccessorID}`, { Policies });
    await expect.poll(listed, patience).toEqual([self]);
  }, 180_000);

  it('a node whose token hides its own registration stops writing it again', async () => {
    const { SecretID } = await acl('token', { Policies: [{ Name: 'write' }] });
    const place = placeAt(consul, { token: SecretID });
    const { logged } = await member(place, self, { ttlMs: 1_500 });
    const notes = async () => {
      const checks = await fetch(`${consul.url}/v1/agent/checks`, { headers: { 'x-consul-token': master } });
      return (await checks.json())[`service:${place.id}`].Notes;
    };
    const seen: string[] = [];
    const isSettled = async () => seen.push(await notes()) > 3 && seen.at(-1) === seen.at(-4);
    await expect.poll(isSettled, { ...patience, interval: 700 }).toBe(true);
    expect(logged('the registration')).toMatchObject([
      { fields: { err: { message: expect.stringContaining('node:read') } } },
    ]);
  }, 180_000);
});
