import { memoryStorage, RaftNode } from '@raft/core';
import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../tooling/vitest/virtual-clock.ts';
import { lock } from '../src/index.ts';

it('tokens keep growing after an older backup is restored', async () => {
  await using lost = await KvCluster.start(['a']);
  const chunks = [];
  for await (const chunk of lost.nodes.get('a').backup()) chunks.push(Buffer.from(chunk));
  let token = 0;
  for (let i = 0; i < 20; i++) {
    await using held = await lock(lost.kv(), 'job');
    token = held.token;
    await after(50);
  }
  await lost.crash('a');
  await using restored = new KvCluster(['a']);
  restored.storages.set('a', memoryStorage());
  const backup = async function* () {
    yield* chunks;
  };
  await RaftNode.restore(backup(), restored.storages.get('a'), { nodeId: 'a', address: 'memory', port: 97, clock });
  await restored.start('a');
  await using held = await lock(restored.kv(), 'job');
  expect(held.token).toBeGreaterThan(token);
});
