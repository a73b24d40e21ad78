import { randomUUID } from 'node:crypto';
import { createRequire } from 'node:module';
import { discoveryConformance } from '@raft/testing/discovery';
import { Etcd3 } from 'etcd3';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { kitRunner } from '../../../tooling/vitest/kit-runner.ts';
import { selfRegistrationTests } from '../../../tooling/vitest/self-registration.ts';
import { etcdDiscovery } from '../src/index.js';
import { administer, etcdName, etcdWithJwt, root } from './support/real-etcd.js';

const missing = await whyNoService(etcdName);
const ttlMs = 3_000;

describe.skipIf(missing !== undefined)('with a real etcd', () => {
  let etcd: Service;
  beforeAll(async () => {
    etcd = await startService(etcdName);
  }, 120_000);
  afterAll(() => etcd.stop());

  const setup = (options = {}) => {
    const prefix = `/raft/${randomUUID()}/`;
    return { create: () => etcdDiscovery({ endpoints: [etcd.url], prefix, ttlMs, ...options }) };
  };
  const outage = () => etcd.kill().then(() => () => etcd.start());
  discoveryConformance({ name: 'etcd', setup, outage, ttlMs }, kitRunner);

  selfRegistrationTests({ name: 'etcd', service: () => etcd, ttlMs, setup });

  it('lists no node of a longer prefix', async () => {
    const stem = `/raft/${randomUUID()}/orders`;
    const [own, longer] = [stem, `${stem}-eu/`].map((prefix) => etcdDiscovery({ endpoints: [etcd.url], prefix }));
    await Promise.all([own.start(), longer.start()]);
    await longer.register({ id: 'a', address: '127.0.0.1', port: 7_000 });
    expect(await own.getNodes()).toEqual([]);
    await Promise.all([own.stop(), longer.stop()]);
  });

  it("a node registers although the application has unset protobufjs's Long", async () => {
    const etcd3 = createRequire(import.meta.url).resolve('etcd3');
    const protobuf = createRequire(createRequire(etcd3).resolve('@grpc/proto-loader'))('protobufjs');
    const { Long } = protobuf.util;
    onTestFinished(() => {
      protobuf.util.Long = Long;
      protobuf.configure();
    });
    protobuf.util.Long = undefined;
    protobuf.configure();
    const place = setup();
    const [a, b] = [place.create(), place.create()];
    onTestFinished(async () => void (await Promise.all([a.stop(), b.stop()])));
    await a.start();
    await a.register({ id: 'a', address: '127.0.0.1', port: 7_000 });
    await b.start();
    expect(await b.getNodes()).toHaveLength(1);
  });

  it('a registration that failed succeeds when etcd is back', async () => {
    const place = setup();
    const a = place.create();
    const b = place.create();
    await Promise.all([a.start(), b.start()]);
    const register = () => a.register({ id: 'a', address: '127.0.0.1', port: 7_000 });
    await etcd.kill();
    await expect(register()).rejects.toMatchObject({ code: 'RAFT_DISCOVERY_UNAVAILABLE' });
    await etcd.start();
    await register();
    expect(await b.getNodes()).toHaveLength(1);
    await Promise.all([a.stop(), b.stop()]);
  }, 120_000);

  it('works while one endpoint is down and another responds', async () => {
    const discovery = etcdDiscovery({
      endpoints: [`http://127.0.0.1:${await freePorts(1)}`, etcd.url],
      prefix: `/raft/${randomUUID()}/`,
    });
    await discovery.start();
    for (let i = 0; i < 20; i++) expect(await discovery.getNodes()).toEqual([]);
    await discovery.stop();
  });

  it('a registration that was deleted externally is restored', async () => {
    const prefix = `/raft/${randomUUID()}/`;
    const [a, b] = [1, 2].map(() => etcdDiscovery({ endpoints: [etcd.url], prefix, ttlMs }));
    await Promise.all([a!.start(), b!.start()]);
    await a!.register({ id: 'a', address: '127.0.0.1', port: 7_000 });
    const client = new Etcd3({ hosts: etcd.url });
    await client.delete().prefix(prefix);
    expect(await b!.getNodes()).toEqual([]);
    await a!.getNodes();
    expect(await b!.getNodes()).toHaveLength(1);
    client.close();
    await Promise.all([a!.stop(), b!.stop()]);
  });
});

describe.skipIf(missing !== undefined)('with a real etcd that issues JWTs', () => {
  it('reads, watches and registrations continue after its users or roles change', async () => {
    await using etcd = await etcdWithJwt();
    const changeRoles = () => administer(etcd, (client) => client.role(randomUUID()).create(), { auth: root });
    const [a, b] = [1, 2].map(() => etcdDiscovery({ endpoints: [etcd.url], ...root, refreshIntervalMs: 600_000 }));
    await Promise.all([a!.start(), b!.start()]);
    const changes = b!.watch()[Symbol.asyncIterator]();
    for (const port of [7_000, 7_001, 7_002]) {
      const change = changes.next();
      await changeRoles();
      await a!.register({ id: 'a', address: '127.0.0.1', port });
      expect((await change).value).toMatchObject({ node: { id: 'a', port } });
    }
    await changeRoles();
    await a!.unregister();
    expect((await changes.next()).value).toMatchObject({ type: 'removed' });
    await Promise.all([a!.stop(), b!.stop()]);
  }, 120_000);
});

it.skipIf(missing)(
  'a user with readwrite on the prefix alone registers, watches and unregisters',
  { timeout: 120_000 },
  async () => {
    await using etcd = await startService(etcdName);
    const admin = new Etcd3({ hosts: etcd.url });
    for (const name of ['root', 'member']) {
      await admin.role(name).create();
      await (await admin.user(name).create('secret')).addRole(name);
    }
    await admin.role('member').grant({ permission: 'Readwrite', range: admin.range({ prefix: '/raft/default/' }) });
    await admin.auth.authEnable().finally(() => admin.close());
    const options = { endpoints: [etcd.url], username: 'member', password: 'secret', refreshIntervalMs: 600_000 };
    const node = etcdDiscovery(options);
    const observer = etcdDiscovery(options);
    await Promise.all([node.start(), observer.start()]);
    await node.register({ id: 'a', address: '127.0.0.1', port: 7_000 });
    const changes = observer.watch()[Symbol.asyncIterator]();
    expect((await changes.next()).value).toMatchObject({ node: { id: 'a' } });
    await node.stop();
    expect((await changes.next()).value).toMatchObject({ type: 'removed' });
    await observer.stop();
  },
);
