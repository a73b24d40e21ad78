import { once } from 'node:events';
import { EtcdLockFailedError } from 'etcd3';
import { afterAll, describe, expect, it } from 'vitest';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { startCluster } from './cluster.ts';

const cluster = await startCluster(3);
const { members } = cluster;
const [a, b, c] = members.map(({ client }) => client);
afterAll(cluster.stop);

describe('etcd3', { timeout: 60_000 }, () => {
  it('keeps namespaces apart, and watches them', async () => {
    const writer = a.namespace('ns/');
    const reader = b.namespace('ns/');
    const watcher = await reader.watch().prefix('').withPreviousKV().create();
    const seen = [];
    watcher.on('put', ({ key, value }, previous) => seen.push(`${key} ${value} ${previous?.value}`));
    watcher.on('delete', ({ key }) => seen.push(`${key} gone`));
    await writer.put('x').value('1');
    await a.put('nt').value('outside');
    await writer.put('x').value('2');
    expect(await reader.getAll().strings()).toEqual({ x: '2' });
    await writer.delete().all();
    await eventually(() => expect(seen).toEqual(['x 1 undefined', 'x 2 1', 'x gone']));
    await watcher.cancel();
  });

  it('a lease that is not renewed takes its keys with it', async () => {
    const kept = a.lease(600);
    const dropped = a.lease(2, { autoKeepAlive: false });
    await Promise.all([kept.put('lease/kept').value('1'), dropped.put('lease/dropped').value('1')]);
    expect((await kept.keepaliveOnce()).TTL).toBe('600');
    await eventually(async () => expect(await b.getAll().prefix('lease/').keys()).toEqual(['lease/kept']));
    await kept.revoke();
    expect(await c.get('lease/kept')).toBeNull();
  });

  it('a lock has one holder', async () => {
    const held = await a.lock('mutex').acquire();
    await expect(b.lock('mutex').acquire()).rejects.toThrow(EtcdLockFailedError);
    await held.release();
    expect(await b.lock('mutex').do(() => 'mine')).toBe('mine');
  });

  it('an election passes to the next candidate', async () => {
    const first = await a.election('boss').campaign('first').wait();
    const second = b.election('boss').campaign('second');
    const elected = once(second, 'elected');
    const observer = await c.election('boss').observe();
    await eventually(() => expect(observer.leader()).toBe('first'));
    await first.resign();
    await elected;
    await eventually(() => expect(observer.leader()).toBe('second'));
    await observer.cancel();
    await second.resign();
  });

  it('software transactions lose no update', async () => {
    const increment = (client) =>
      client
        .stm({ retries: 100 })
        .transact(async (tx) => tx.put('counter').value((await tx.get('counter').number()) + 1));
    await Promise.all([a, b, c, a, b, c, a, b, c].map(increment));
    expect(await a.get('counter').number()).toBe(9);
  });
});
