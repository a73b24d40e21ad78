import { expect, it } from 'vitest';
import { defaultTuning } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';

/** Applies `batches` of 500 small commands, and returns the number of snapshots so far. */
async function snapshotsAfter(cluster: TestCluster, batches: number): Promise<number> {
  const node = cluster.node('a');
  for (let batch = 0; batch < batches; batch++) {
    await node.applyMany(Array(500).fill({ add: 1 }));
    await after(20);
  }
  return node.stats().snapshotsTotal;
}

it.each([
  [{ snapshotThreshold: 1_000 }, 3],
  [{ snapshotThreshold: 1_000, snapshotMinBytes: undefined }, 3],
  [{ snapshotThreshold: 1_000, snapshotMinBytes: defaultTuning.snapshotMinBytes }, 0],
])('with %o, 3,000 small commands cause %i snapshots', async (options, snapshots) => {
  await using cluster = await TestCluster.start(['a'], options);
  expect(await snapshotsAfter(cluster, 6)).toBe(snapshots);
});

it('a threshold counts by itself while updateConfig has it below its default', async () => {
  await using cluster = await TestCluster.start(['a']);
  const node = cluster.node('a');
  expect(await snapshotsAfter(cluster, 22)).toBe(0);
  await node.updateConfig({ snapshotThreshold: 1_000 });
  expect(await snapshotsAfter(cluster, 1)).toBe(1);
  await node.updateConfig({ snapshotThreshold: 10_000 });
  expect(await snapshotsAfter(cluster, 22)).toBe(1);
});

it('a lowered threshold writes a large state only as often as the log outgrows it', async () => {
  const state = new Uint8Array(200_000);
  await using cluster = new TestCluster(['a'], { snapshotThreshold: 1_000, trailingLogs: 100_000 });
  const node = cluster.make('a');
  cluster.machine('a').snapshot = async function* () {
    yield state;
  };
  await node.start();
  const snapshots = await snapshotsAfter(cluster, 60);
  expect(snapshots).toBeGreaterThan(1);
  expect((snapshots - 1) * state.length).toBeLessThanOrEqual(node.stats().logSize);
});
