import { RaftNode } from '@raft/core';
import { clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { readEtcd } from '../../src/etcd/index.ts';

const etcdRevision = async (node) => (await readEtcd(node, { op: 'status' })).value.revision;

/** Writes, and returns every number that a client could keep. */
export async function numbersOf(cluster) {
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
export const disasters = {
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
