import { RaftNode } from '@raft/core';
import { expect, it } from 'vitest';
import { createTestCluster } from '../../src/testing/index.ts';

/** The members of `RaftNode` that the result of `joinCluster` lacks, by reason. */
const leftOut = {
  'joinCluster starts the member': 'start',
  'the map or state machine has them': 'apply applyMany read watch codec',
  'a test cluster cannot fail, and the other shapes have it': 'closed',
  'every command is applied exactly once without it': 'session',
  'a pushed status is too late for exclusion; campaign replaces it': 'onLeadership',
  "a function cannot be sent to the member's thread": 'addHealthCheck addReportSection observe',
  'the log holds the internal commands of the map; watch follows changes': 'changes readLog',
  'stats() has its index and term': 'latestSnapshot',
  'the raft command does this for operators': 'compact memberReport',
  'the version of a state machine guards its commands': 'requireFeatureLevel',
  'only servers and libraries call it': `holdings applyFrame jobFigures access watchCertificate countFailedCalls
    maxCommandBytes defaultTimeoutsMs isEncrypted`,
  'not public': `constructor failStart interceptsApply readFrom compactStorage deadlineOf change callLeader
    indexCall machineCode machineInsight confirmState hurry checkHealthSoon changeOptions tellOfConfig
    listen listenerCount stayMember history`,
};

function membersOf(prototype: object): string[] {
  if (prototype === Object.prototype) return [];
  return [...Object.getOwnPropertyNames(prototype), ...membersOf(Object.getPrototypeOf(prototype))];
}

it('has every member of RaftNode, or lists it as left out', async () => {
  await using cluster = await createTestCluster();
  const missing = membersOf(RaftNode.prototype).filter((name) => !Object.hasOwn(cluster, name));
  expect(new Set(missing)).toEqual(new Set(Object.values(leftOut).flatMap((names) => names.split(/\s+/))));
});

it('rejects an unknown option and a listener that is no function', async () => {
  await using cluster = await createTestCluster();
  await expect(cluster.removeNode('b', { dryrun: true })).rejects.toThrow('dryRun');
  expect(() => cluster.on('leader.elected')).toThrow('a function');
});

it('addNode on a test cluster times out instead of waiting forever', async () => {
  await using cluster = await createTestCluster();
  await expect(cluster.addNode('b', 'memory', 2)).rejects.toMatchObject({ code: 'RAFT_INVALID_PEER' });
});

it('gives the metrics of a test cluster', async () => {
  await using cluster = await createTestCluster();
  expect(await cluster.metrics()).toContain('# TYPE');
});
