import { expect, it } from 'vitest';
import { rounds } from '../../../../../tooling/vitest/rounds.ts';
import type { RaftNode } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { addressOf, placeOf, quick, TestCluster } from '../support/cluster.js';
import type { Add } from '../support/counter.js';

type Node = RaftNode<Add, number, 'total', number>;

/** The operations requested on `a`, which writes meanwhile; `c` is the leader. */
const changes: readonly [what: string, begin: (node: Node) => Promise<unknown>][] = [
  ['a member is added', (node) => node.addNode(...placeOf('e'))],
  ['a follower is removed', (node) => node.removeNode('b')],
  ['the leader is removed', (node) => node.removeNode('c')],
  ['the leader is demoted', (node) => node.demoteNode('c')],
  ['the leader is replaced', (node) => node.replaceNodes({ add: [addressOf('e')], remove: ['c'] })],
  ['half of the members are replaced', (node) => node.replaceNodes({ add: [addressOf('e')], remove: ['b', 'd'] })],
  ['leadership is transferred', (node) => node.transferLeadership('b')],
];

it.each(changes)('%s under load: no write is lost, and none waits longer than an election', async (_, begin) => {
  await using cluster = await TestCluster.start(['a', 'b', 'c', 'd'], { stabilizationTimeMs: 50 });
  const node = cluster.node('a');
  await node.apply({ add: 0 });
  await node.transferLeadership('c');
  await cluster.start('e', { peers: [] });
  let isOver = false;
  let acknowledged = 0;
  let longest = 0;
  const write = async (): Promise<void> => {
    const session = node.session();
    while (!isOver) {
      const startedAt = clock.now();
      await session.apply({ add: 1 });
      acknowledged++;
      longest = Math.max(longest, clock.now() - startedAt);
      await after(2);
    }
  };
  const writing = Promise.all([write(), write(), write()]);
  await after(50);
  await begin(node);
  await after(rounds(600));
  isOver = true;
  await writing;
  expect(acknowledged).toBeGreaterThan(100);
  expect((await node.read('total')).value).toBe(acknowledged);
  expect(longest).toBeLessThanOrEqual(quick.electionTimeoutMaxMs!);
});
