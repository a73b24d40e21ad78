import { expect, it } from 'vitest';
import { DurableLog } from '../../../src/disk/durable-log.js';
import { formationKey, logKey } from '../../../src/disk/keys.js';
import { SnapshotStore } from '../../../src/disk/snapshot-store.js';
import { memoryStorage, silentLogger } from '../../../src/index.js';
import { openData } from '../../../src/node/runtime/open-storage.js';
import { commandsAt, seededRandom } from '../../consensus/harness/index.js';
import { addressOf } from '../support/cluster.js';

async function append(durable: DurableLog, index: number, term = 1): Promise<void> {
  const nothing = { id: 1, hardState: null, install: null, truncateFrom: null, compactTo: null };
  await durable.write({ ...nothing, blocks: [commandsAt(index, term)], end: { index, term } }, null);
}

/** A node whose data are opened again and again. */
async function bench() {
  const storage = memoryStorage();
  await storage.open();
  const rest = { clusterId: 'c', nodeId: 'a', peers: ['a', 'b', 'c'].map(addressOf) };
  const options = { ...rest, storage, random: seededRandom(1), logger: silentLogger };
  const restart = async () => {
    const durable = new DurableLog(storage, true);
    const parts = { durable, snapshots: new SnapshotStore(storage), logCacheBytes: 1e6, machineApplied: 0 };
    const { identity, state } = await openData(options, parts);
    return { durable, identity, log: state.log, isCorrupt: state.isCorrupt };
  };
  return { storage, restart };
}

it('a log that has lost a record stays marked as incomplete across restarts until all lost entries are appended again', async () => {
  const { storage, restart } = await bench();
  const { durable } = await restart();
  for (const index of [1, 2, 3, 4]) await append(durable, index);
  await storage.delete(logKey(2));
  for (const index of [2, 3, 4]) {
    const { durable: damaged, log } = await restart();
    expect(log).toMatchObject({ lastIndex: index - 1, isWhole: false });
    await append(damaged, index);
  }
  expect((await restart()).log).toMatchObject({ lastIndex: 4, isWhole: true });
});

it('a node that has lost its bootstrap record continues with a new incarnation', async () => {
  const { storage, restart } = await bench();
  const { identity: before } = await restart();
  expect((await restart()).identity.incarnation).toBe(before.incarnation);
  await storage.set(formationKey, Buffer.from('damaged'));
  const { identity } = await restart();
  expect(identity.incarnation).not.toBe(before.incarnation);
  expect(identity.formerly).toEqual([before.incarnation]);
});

it('a persistent state machine may be ahead of a corrupt log, until the log has regained its length', async () => {
  const { storage, restart } = await bench();
  const { durable } = await restart();
  for (const index of [1, 2, 3, 4]) await append(durable, index);
  expect((await restart()).isCorrupt).toBe(false);
  await storage.delete(logKey(2));
  // A new leader, which never had the lost entries, writes its own entry 2.
  await append((await restart()).durable, 2, 2);
  const { durable: replaced, log, isCorrupt } = await restart();
  expect({ isWhole: log.isWhole, isCorrupt }).toEqual({ isWhole: true, isCorrupt: true });
  for (const index of [3, 4]) await append(replaced, index, 2);
  expect((await restart()).isCorrupt).toBe(false);
});
