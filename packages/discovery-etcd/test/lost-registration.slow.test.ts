import { randomUUID } from 'node:crypto';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Etcd3 } from 'etcd3';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { lostRegistrationTests, member, onlooker, self } from '../../../tooling/vitest/lost-registration.ts';
import { etcdDiscovery } from '../src/index.js';
import { administer, etcdName, etcdWithJwt, root } from './support/real-etcd.js';
import { checkingTokensOfRenewals } from './support/token-check.js';

const missing = await whyNoService(etcdName);
const placeAt = (url: string, settings = {}) => {
  const prefix = `/raft/${randomUUID()}/`;
  return { key: prefix + self.id, create: (more) => etcdDiscovery({ endpoints: [url], prefix, ...settings, ...more }) };
};

describe.skipIf(missing !== undefined)('with a real etcd', () => {
  let etcd: Service;
  beforeAll(async () => {
    etcd = await startService(etcdName);
  }, 120_000);
  afterAll(() => etcd.stop());

  const whileDown = async (change: (data: string) => void): Promise<void> => {
    await etcd.kill();
    change(join(etcd.folder, 'data'));
    await etcd.start();
  };

  lostRegistrationTests({
    setup: () => placeAt(etcd.url),
    losses: {
      'its key was deleted': ({ key }) => administer(etcd, (client) => client.delete().key(key).exec()),
      'its key was overwritten': ({ key }) => administer(etcd, (client) => client.put(key).value('other').exec()),
      'its lease was revoked': ({ key }) =>
        administer(etcd, async (client) => {
          const { kvs } = await client.get(key).exec();
          await client.leaseClient.leaseRevoke({ ID: kvs[0]!.lease });
        }),
      'etcd restarted without its data': () => whileDown((data) => rmSync(data, { recursive: true })),
    },
  });

  it("a restored backup's key of an earlier process is replaced, although its lease is alive", async () => {
    const place = placeAt(etcd.url);
    const earlier = await member(place, { ...self, port: 6_999 });
    await whileDown((data) => cpSync(data, `${data}.backup`, { recursive: true }));
    await earlier.discovery.stop();
    const { logged } = await member(place);
    await whileDown((data) => {
      rmSync(data, { recursive: true });
      cpSync(`${data}.backup`, data, { recursive: true });
    });
    await expect.poll(() => logged('was lost'), { timeout: 60_000 }).toHaveLength(1);
    expect(await (await onlooker(place))()).toEqual([self]);
  }, 180_000);

  it('a node that does not watch gets its registration back at the next renewal', async () => {
    const place = placeAt(etcd.url, { watch: false });
    const { logged } = await member(place, self, { ttlMs: 6_000 });
    await administer(etcd, (client) => client.delete().key(place.key).exec());
    await expect.poll(() => logged('was lost'), { timeout: 60_000 }).toHaveLength(1);
    expect(await (await onlooker(place))()).toEqual([self]);
  }, 120_000);
});

it.skipIf(missing !== undefined)(
  'members stay registered while their tokens expire',
  { timeout: 300_000 },
  async () => {
    const isCurrent = etcdName === 'etcd-current';
    const [tokenSeconds, durationMs] = isCurrent ? [10, 180_000] : [2, 10_000];
    const etcd = await etcdWithJwt(tokenSeconds);
    onTestFinished(() => etcd.stop());
    const standIn = isCurrent ? undefined : await checkingTokensOfRenewals(etcd.url);
    const place = placeAt(standIn?.url ?? etcd.url, root);
    const members = await Promise.all([...'abc'].map((id) => member(place, { ...self, id }, { ttlMs: 6_000 })));
    const client = new Etcd3({ hosts: etcd.url, auth: root });
    onTestFinished(() => client.close());
    // A key that was gone for however short a time has a new revision of creation.
    const creations = async () => (await client.getAll().exec()).kvs.map((entry) => entry.create_revision);
    const atFirst = await creations();
    expect(atFirst).toHaveLength(3);
    for (const end = performance.now() + durationMs; performance.now() < end; await sleep(500)) {
      expect(await creations()).toEqual(atFirst);
    }
    expect(members.flatMap(({ logged }) => logged('the registration'))).toEqual([]);
    if (standIn !== undefined) expect(standIn.rejections).toBeGreaterThan(0);
  },
);

// A current etcd rejects the old token at the next renewal, so no client can stay registered there.
it.skipIf(missing !== undefined || etcdName === 'etcd-current')(
  'a member stays registered in an older etcd after its password was changed',
  { timeout: 120_000 },
  async () => {
    const etcd = await etcdWithJwt();
    onTestFinished(() => etcd.stop());
    const place = placeAt(etcd.url, root);
    await member(place, self, { ttlMs: 6_000 });
    await administer(etcd, (client) => client.user('root').setPassword('changed'), { auth: root });
    await sleep(9_000);
    const changed = { auth: { ...root, password: 'changed' } };
    expect(await administer(etcd, (client) => client.get(place.key).json(), changed)).toMatchObject(self);
  },
);
