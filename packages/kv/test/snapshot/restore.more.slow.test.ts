import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { disasters, numbersOf } from './restore-setup.ts';

describe.each(Object.keys(disasters))('after a %s', (name) => {
  async function start() {
    const cluster = await KvCluster.start();
    const kept = await cluster.kv().set('config', 'kept');
    const lost = await disasters[name](cluster, async () => {
      for (let i = 0; i < 10; i++) await numbersOf(cluster);
      return numbersOf(cluster);
    });
    return { cluster, kept, lost, [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose]() };
  }

  it('revisions, versions, lease ids and sequence numbers continue above those of the lost cluster', async () => {
    await using test = await start();
    const { cluster, kept, lost } = test;
    expect(await cluster.kv('b').get('config')).toMatchObject({ value: 'kept', version: kept.version });
    const first = await numbersOf(cluster);
    for (const number of Object.keys(lost)) expect(first[number], number).toBeGreaterThan(lost[number]);
    expect((await cluster.kv().cas('config', { version: lost.index }, 'stale')).ok).toBe(false);
    expect((await cluster.kv().revoke(String(lost.lease))).existed).toBe(false);
  });
});
