import { expect, it, vi } from 'vitest';
import { DurableLog } from '../../src/disk/durable-log.js';
import { logKey } from '../../src/disk/keys.js';
import { cutAt } from '../../src/node/repair/peer-fetch.js';
import { TestCluster, until } from '../node/support/cluster.js';

/** A truncation used to read the remaining entries only from the corrupt record, which stopped the node. */
it('a node goes on when its log is truncated in the middle of a corrupt record', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c'], { scrubBytesPerSecond: 0 });
  const { network } = cluster;
  const old = await cluster.leader();
  const { index } = await old.apply({ add: 1 });

  // Of a record with four entries the followers get two, and nothing of the record after it.
  const deliver = network.deliver.bind(network);
  const shortened = vi.spyOn(network, 'deliver').mockImplementation((from, to, sent) => {
    return deliver(from, to, sent.type === 'appendRequest' ? { ...sent, blocks: cutAt(sent.blocks, index + 2) } : sent);
  });
  const calls = Promise.allSettled([10, 20, 300, 400].map((add) => old.apply({ add })));
  await old.waitFor(index + 2);
  network.isolate(old.nodeId);
  shortened.mockRestore();
  await Promise.allSettled([calls, old.apply({ add: 500 })]);
  await until(() => !old.isLeader);
  await (await cluster.leader()).apply({ add: 2 });

  const storage = cluster.storages.get(old.nodeId)!;
  await storage.set(logKey(index + 1), Buffer.from('damaged'));
  network.heal();

  expect((await old.read('total')).value).toBe(33);
  const [kept, next] = await new DurableLog(storage, true).read(index + 1, 100, 1e6);
  expect([kept?.firstIndex, next?.firstIndex]).toEqual([index + 1, index + 3]);
});
