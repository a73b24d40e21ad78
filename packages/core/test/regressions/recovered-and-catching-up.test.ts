import { expect, it } from 'vitest';
import { isSameEpoch, nextEpochTerm } from '../../src/consensus/rules/cluster-epoch.js';
import { memoryStorage, memoryTransport, RaftNode } from '../../src/index.js';
import { follower, fromB } from '../node/support/admission-server.js';
import { after } from '../node/support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../node/support/cluster.js';

/**
 * A node that joins a cluster that an older release has recovered first gets the entries from before the recovery. While it had only those, it
 * and the other members took each other for nodes of different clusters.
 */
it("a node that is still catching up after recoverCluster accepts a peer that already has the recovered cluster's new UUID", async () => {
  const term = nextEpochTerm(2, 0);
  const b = { ...fromB, life: 'b1.2.x', formerly: [], origin: 'new' };
  expect(await (await follower({ term, origin: 'old' })).rule({ ...b, term })).toMatchObject({ ruling: 'accepted' });
  expect(isSameEpoch(2, term)).toBe(false);
  expect(await (await follower({ origin: 'old' })).rule(b)).toMatchObject({ ruling: 'otherCluster' });
});

it('the only voter of a recovered cluster starts again while the first node that joins is catching up', async () => {
  await using cluster = new TestCluster(['a'], { maxAppendEntries: 8, stabilizationTimeMs: 10 });
  const a = await cluster.start('a');
  for (let i = 0; i < 100; i++) await a.apply({ add: 1 });
  await a.stop();
  await RaftNode.recoverCluster({ storage: cluster.storages.get('a')!, nodeId: 'a' });
  const transport = memoryTransport({ network: cluster.network, port: addressOf('a').port });
  const { send } = transport;
  transport.send = (to, message) => {
    const isLater = message.type === 'appendRequest' && message.blocks.length > 0;
    if (!isLater) send.call(transport, to, message);
  };
  const recovered = await cluster.start('a', { transport });
  const joining = await cluster.start('d', { peers: [] });
  const added = recovered.addNode(...placeOf('d'), { timeoutMs: 2_000 }).catch(() => {});
  await until(() => joining.stats().lastApplied > 0);
  await added;
  expect(joining.stats().lastLogIndex).toBe(recovered.clusterInfo().restoredIndex);
  await Promise.all([recovered, joining].map((node) => node.stop({ graceful: false })));
  const restarted = [await cluster.start('d', { peers: [] }), await cluster.start('a')];
  await after(3_000);
  expect(restarted.map(({ failure }) => failure)).toEqual([null, null]);
  expect((await cluster.node('d').read('total')).value).toBe(100);
});

it('the only member fails to start if its log is compacted and its snapshot is corrupt', async () => {
  await using cluster = new TestCluster([]);
  const storage = memoryStorage();
  const [, address, port] = placeOf('a');
  await RaftNode.bootstrap({ storage, nodeId: 'a', address, port });
  cluster.storages.set('a', storage);
  const compacting = { snapshotThreshold: 20, snapshotMinBytes: 0, trailingLogs: 5, trailingBytes: 1 };
  const node = await cluster.start('a', compacting);
  for (let i = 0; i < 50; i++) await node.apply({ add: 1 });
  await node.snapshot();
  await node.stop();
  await storage.open();
  const bytes = (await storage.getRange(Buffer.from('d'), Buffer.from('e'))).at(-1)!;
  await storage.set(bytes.key, Buffer.from('damaged'));
  await storage.close();
  await expect(cluster.start('a', compacting)).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
});
