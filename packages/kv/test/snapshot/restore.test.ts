import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { readEtcd } from '../../src/etcd/index.ts';
import { disasters, numbersOf } from './restore-setup.ts';

const compacted = { code: 'RAFT_COMPACTED' };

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

  it('every older revision is compacted, on every member and after its restart', async () => {
    await using test = await start();
    const { cluster, kept, lost } = test;
    const { index } = await numbersOf(cluster);
    await cluster.nodes.get('b').barrier();
    await cluster.nodes.get('b').snapshot();
    await cluster.crash('b');
    await cluster.start('b');
    for (const id of cluster.ids) {
      const kv = cluster.kv(id);
      const { restoredRevision } = await kv.history();
      for (const revision of [kept.index, lost.index, restoredRevision - 1]) {
        await expect(kv.get('config', { revision })).rejects.toMatchObject(compacted);
        await expect(kv.watch({ key: 'config', from: revision + 1 }).next()).rejects.toMatchObject(compacted);
      }
      const events = { op: 'events', key: 'config', end: '', from: lost.etcd + 1 };
      expect((await readEtcd(cluster.nodes.get(id), events)).value.oldest).toBeGreaterThan(lost.etcd + 1);
      expect((await kv.get('config', { revision: restoredRevision })).value).toBe('kept');
      expect((await kv.watch({ key: 'config', from: restoredRevision + 1 }).next()).value.version).toBe(index);
    }
    expect(new Set([...cluster.machines.values()].map((machine) => machine.digest())).size).toBe(1);
  });
});
