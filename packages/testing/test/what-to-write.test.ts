import { stateMachineConformance } from '@raft/testing/state-machine';
import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';

describe.each(['strong', 'eventual'])(
  "the middleware's level %s is rejected with the level to write",
  (consistency) => {
    const advice = 'Write linearizable for strong, and local for eventual';

    it('by a node and by the map', async () => {
      await using cluster = await KvCluster.start(['a']);
      const node = cluster.nodes.get('a');
      await expect(node.read({ type: 'get', key: 'k' }, { consistency })).rejects.toThrow(advice);
      await expect(node.catchUp({ consistency })).rejects.toThrow(advice);
      await expect(cluster.kv().get('k', { consistency })).rejects.toThrow(advice);
    });
  },
);

describe('a snapshot() that returns no stream is rejected with the method to write', () => {
  const advice = 'Write: async *snapshot() { yield Buffer.from(';
  const machineWith = (snapshot) => ({ apply: () => null, query: () => null, restore() {}, snapshot });
  const bytes = () => Buffer.from('{}');

  it.each([
    ['a Buffer', bytes],
    ['a promise of one', async () => bytes()],
    ['a string', () => '{}'],
    ['an array', () => [bytes()]],
    ['nothing', () => {}],
  ])('by a node, which goes on: %s', async (_, snapshot) => {
    await using cluster = new KvCluster(['a']);
    await cluster.start('a', machineWith(snapshot));
    const node = cluster.nodes.get('a');
    await node.apply(1);
    await expect(node.snapshot()).rejects.toMatchObject({
      code: 'RAFT_SNAPSHOT_FAILED',
      message: expect.stringContaining(advice),
    });
    await node.apply(2);
  });

  it('by the conformance kit', async () => {
    const cases = [];
    const runner = { describe: (_, body) => body(), it: (name, body) => cases.push({ name, body }) };
    stateMachineConformance({ create: () => machineWith(bytes), command: () => 1, queries: [1] }, runner);
    await expect(cases.find(({ name }) => /snapshot/.test(name)).body()).rejects.toThrow(advice);
  });
});
