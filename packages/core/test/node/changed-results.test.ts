import { plainCopy } from '@raft/base/internal';
import { expect, it } from 'vitest';
import { scribbleOn } from '../../../../tooling/vitest/scribble.ts';
import type { Logger, Observer } from '../../src/index.js';
import { after } from './support/clock.js';
import { placeOf, TestCluster, until } from './support/cluster.js';

type Node = ReturnType<TestCluster['node']>;

const scribble = (value: unknown): void => scribbleOn(value);
const logger: Logger = {
  trace: scribble,
  debug: scribble,
  info: scribble,
  warn: scribble,
  error: scribble,
  child: () => logger,
};
const observer: Observer = new Proxy({}, { get: () => scribble });

async function reportsOf(node: Node): Promise<unknown[]> {
  const reports = await Promise.all(['a', 'b', 'c'].map((id) => node.memberReport(id)));
  const awaited = [await node.snapshot(), await node.healthCheck(), await node.readLog()];
  const getters = [node.configuration(), node.latestSnapshot, node.clusterInfo(), node.stats(), node.health()];
  return [reports, awaited, getters, node.transportStats()];
}

it('a cluster goes on unharmed when all results, events and log fields are changed deeply', async () => {
  await using cluster = new TestCluster(['a', 'b', 'c'], { logger, observer, logRaftDetails: true });
  const nodes = cluster.ids.map((id) => cluster.make(id));
  const streams = nodes.map(async (node) => {
    for await (const event of node.events()) scribbleOn(event);
  });
  const formed: unknown[] = [];
  nodes[0]!.on('cluster.formed', scribble).on('cluster.formed', ({ data }) => formed.push(data));
  await Promise.all(nodes.map((node) => node.start()));
  const leader = await cluster.leader();
  const scribbleOnReports = async (): Promise<void> => {
    await leader.apply({ add: 1 });
    await after(100);
    for (const node of nodes) scribbleOn(await reportsOf(node));
  };

  await scribbleOnReports();
  await cluster.start('d', { peers: [] });
  const learner = { learner: true, metadata: { zone: 'east' } };
  scribbleOn(await leader.addNode(...placeOf('d'), { ...learner, dryRun: true }));
  scribbleOn(await leader.addNode(...placeOf('d'), learner));
  await scribbleOnReports();
  scribbleOn(await leader.removeNode('nobody'));
  scribbleOn(await leader.updateConfig({ applyTimeoutMs: 4_000 }));
  scribbleOn(await leader.transferLeadership());
  await scribbleOnReports();

  expect(formed).toEqual([{ members: ['a', 'b', 'c'] }]);
  for (const node of nodes) {
    expect(node.configuration().configuration).toMatchObject({ voters: ['a', 'b', 'c'], learners: ['d'] });
    expect(node.clusterInfo().nodes.at(-1)?.metadata).toEqual({ zone: 'east' });
    expect(JSON.stringify([node.health(), await reportsOf(node)])).not.toContain('scribbled');
  }
  await cluster.node('d').stop();
  await cluster.start('d', { peers: [] });
  await until(() => [...cluster.machines.values()].every(({ total }) => total === 3));
  await Promise.all([...nodes.map((node) => node.stop()), ...streams]);
});

it('a copy keeps instances, a key named __proto__, and ends at a cycle', () => {
  const original = Object.assign(JSON.parse('{"__proto__":{"a":1}}'), { error: new Error('kept') });
  original.self = original;
  const copy = plainCopy(original);
  expect(Object.keys(copy)).toEqual(['__proto__', 'error', 'self']);
  expect(copy.error).toBe(original.error);
  expect(copy.a).toBeUndefined();
});

it('objects that refer to each other are copied once each', () => {
  const peers = Array.from({ length: 30 }, () => ({ others: [] }));
  for (const peer of peers) peer.others.push(...peers);
  const copies = plainCopy(peers);
  // A matcher would compare the objects deeply, along every path.
  expect([copies[0].others[1] === copies[1], copies[1] === peers[1]]).toEqual([true, false]);
});
