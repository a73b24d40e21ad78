import { RaftNode } from '@raft/core';
import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { readEtcd } from '../../src/etcd/index.ts';

const etcdRevision = async (node) => (await readEtcd(node, { op: 'status' })).value.revision;

/** Writes, and returns every number that a client could keep. */
async function numbersOf(cluster) {
  const kv = cluster.kv('a');
  const lease = await kv.grant({ ttlMs: 600_000 });
  const { results, index } = await kv.txn({
    then: [
      { type: 'set', key: 'config', value: 'changed' },
      { type: 'append', prefix: 'jobs/', value: 1 },
    ],
  });
  return {
    lease: BigInt(lease.id),
    index,
    sequence: results[1].sequence,
    etcd: await etcdRevision(cluster.nodes.get('a')),
  };
}

/** Each way loses the writes of `work`, and returns its result. */
const disasters = {
  async restore(cluster, work) {
    const backup = await cluster.backup();
    const result = await work();
    await cluster.restore(backup);
    return result;
  },
  async recovery(cluster, work) {
    await cluster.nodes.get('c').barrier();
    await cluster.crash('c');
    const result = await work();
    await Promise.all(['a', 'b'].map((id) => cluster.crash(id)));
    await RaftNode.recoverCluster({ storage: cluster.storages.get('c'), nodeId: 'c', clock });
    await cluster.start('c');
    for (const id of ['a', 'b']) {
      cluster.storages.delete(id);
      await Promise.all([cluster.start(id), cluster.nodes.get('c').addNode(id, 'memory', id.charCodeAt(0))]);
    }
    return result;
  },
};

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
      const { watches } = (await readEtcd(cluster.nodes.get(id), { op: 'watches' })).value;
      const cursor = watches.open({ key: 'config', end: '' }, lost.etcd + 1, true, () => {});
      expect(cursor.take().oldest).toBeGreaterThan(lost.etcd + 1);
      expect((await kv.get('config', { revision: restoredRevision })).value).toBe('kept');
      expect((await kv.watch({ key: 'config', from: restoredRevision + 1 }).next()).value.version).toBe(index);
    }
    expect(new Set([...cluster.machines.values()].map((machine) => machine.digest())).size).toBe(1);
  });

  it('revisions, versions, lease ids and sequence numbers continue above those of the lost cluster', {
    tags: ['variant'],
  }, async () => {
    await using test = await start();
    const { cluster, kept, lost } = test;
    expect(await cluster.kv('b').get('config')).toMatchObject({ value: 'kept', version: kept.version });
    const first = await numbersOf(cluster);
    for (const number of Object.keys(lost)) expect(first[number], number).toBeGreaterThan(lost[number]);
    expect((await cluster.kv().cas('config', { version: lost.index }, 'stale')).ok).toBe(false);
    expect((await cluster.kv().revoke(String(lost.lease))).existed).toBe(false);
  });
});
