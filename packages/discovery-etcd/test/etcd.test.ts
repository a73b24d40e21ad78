import { randomUUID } from 'node:crypto';
import { discoveryConformance } from '@raft/testing/discovery';
import { Etcd3 } from 'etcd3';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { invalidResponseIsAnError } from '../../../tooling/vitest/invalid-responses.ts';
import { selfRegistrationTests } from '../../../tooling/vitest/self-registration.ts';
import { etcdDiscovery } from '../src/index.js';
import { type Answer, fakeEtcd, message, sense } from './support/fake-etcd.js';

const missing = await whyNoService('etcd');
const ttlMs = 3_000;

describe.skipIf(missing !== undefined)('with a real etcd', () => {
  let etcd: Service;
  beforeAll(async () => {
    etcd = await startService('etcd');
  }, 120_000);
  afterAll(() => etcd.stop());

  const setup = () => {
    const prefix = `/raft/${randomUUID()}/`;
    return { create: () => etcdDiscovery({ endpoints: [etcd.url], prefix, ttlMs }) };
  };
  discoveryConformance({ name: 'etcd', setup }, { describe, it });

  selfRegistrationTests({ name: 'etcd', service: () => etcd, ttlMs, setup });

  it('a registration that failed succeeds when etcd is back', async () => {
    const place = setup();
    const [a, b] = [place.create(), place.create()];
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
    const discovery = etcdDiscovery({ endpoints: ['http://127.0.0.1:1', etcd.url], prefix: `/raft/${randomUUID()}/` });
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

/** Invalid responses from a broken etcd or another server. */
const nonsense: Readonly<Record<string, Answer>> = {
  'a message of other bytes': message(Buffer.alloc(40, 0xff)),
  'an empty message': message(Buffer.alloc(0)),
  'a page for people': (stream) => {
    stream.respond({ ':status': 200, 'content-type': 'text/html' });
    stream.end('<html>');
  },
  silence: () => {},
  'a connection that ends': (stream) => stream.session?.destroy(),
};

it.each(Object.keys(nonsense))('%s is an error, and the request is retried', async (name) => {
  const fake = await fakeEtcd(sense);
  await invalidResponseIsAnError({
    discover: (logger) => etcdDiscovery({ endpoints: [fake.url], timeoutMs: 500, logger }),
    setValid: (isValid) => {
      fake.answer = isValid ? sense : nonsense[name]!;
    },
  });
  await fake.stop();
});

it('names the server that does not respond', async () => {
  const away = etcdDiscovery({ endpoints: ['http://127.0.0.1:1'], timeoutMs: 2_000 });
  await expect(away.start()).rejects.toThrow(/etcd at http:..127.0.0.1:1 request failed/);
  await away.stop();
});
