import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { RaftNode } from '../../../src/index.js';
import { replaceAdvice } from '../../../src/util/advice.js';
import { after } from '../support/clock.js';
import { addressOf, TestCluster } from '../support/cluster.js';
import { Fleet, ofGuide } from '../support/fleet.js';

/** The advice names a backup that needs no quorum, and no step before it can cost a disk. */
function expectBackupFirst(advice: string): void {
  const [before, ...rest] = advice.split("backup({ consistency: 'local' }) and copy the backup to another machine");
  expect(rest, advice).not.toEqual([]);
  expect(before).not.toMatch(/\b(stop|move|restart|recoverCluster)\b/);
}

async function expectBackupWorks(node: RaftNode): Promise<void> {
  const { index } = await RaftNode.verifyBackup(Readable.from(node.backup({ consistency: 'local' })));
  expect(index).toBeGreaterThan(1);
}

it.each([
  ['before the lost instances are replaced', [], 'recoverCluster()'],
  ['beside their empty successors', ['i4', 'i5'], 'replaced-instances.md#a-lost-quorum'],
])('the last survivor of a fleet advises a backup first, %s', async (_, successors, laterStep) => {
  await using fleet = await Fleet.of(3, ofGuide);
  await fleet.crash('i2', 'i3');
  await after(3_000);
  for (const id of successors) await fleet.launch(id);
  await after(2_000);
  expectBackupFirst(fleet.node('i1').why());
  expect(fleet.node('i1').why()).toContain(laterStep);
  await expectBackupWorks(fleet.node('i1'));
});

it('a peer with the data of another cluster is to be backed up before they are given up', async () => {
  await using cluster = new TestCluster(['a', 'b']);
  for (const id of cluster.ids) await (await cluster.start(id, { peers: [addressOf(id)] })).apply({ add: 1 });
  await cluster.node('a').stop();
  const node = await cluster.start('a');
  await after(500);
  expectBackupFirst(node.why());
  await expectBackupWorks(cluster.node('b'));
});

it('the only voter is not to be stopped for a reset', async () => {
  await using cluster = await TestCluster.start(['a']);
  const leader = await cluster.leader();
  await expect(leader.replaceNode('a')).rejects.toThrow('run transferLeadership() before');
  await expect(leader.transferLeadership()).rejects.toThrow();
});

it('a reset begins with a check of the quorum, and the recovery in its place with a backup', () => {
  const [reset, recovery] = replaceAdvice('b').split('keep its data');
  expect(reset).toMatch(/have a quorum without it, move/);
  expectBackupFirst(recovery);
});
