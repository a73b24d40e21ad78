import { expect, it } from 'vitest';
import { EntryType, memoryStorage, RaftNode, type Storage, type StoredEntry } from '../../src/index.js';
import { TestCluster } from '../node/support/cluster.js';
import { copyOf } from '../node/support/copy.js';

const compacting = { snapshotThreshold: 20, snapshotMinBytes: 0, trailingLogs: 5, trailingBytes: 1 };

async function whileOpen<T>(storage: Storage, use: () => Promise<T>): Promise<T> {
  await storage.open();
  try {
    return await use();
  } finally {
    await storage.close();
  }
}

function everything(storage: Storage): Promise<unknown> {
  return whileOpen(storage, () => storage.getRange(new Uint8Array(0), Buffer.from([0xff])));
}

/** The storage of a stopped member: 30 commands, the last of them in a session. */
async function leftBehind(tuning = {}): Promise<Storage> {
  await using cluster = await TestCluster.start(['a'], tuning);
  const node = cluster.node('a');
  for (let i = 0; i < 29; i++) await node.apply({ add: 1 });
  await node.apply({ add: 1 }, { session: { id: 'client', sequence: 1 } });
  await node.stop({ graceful: false });
  return cluster.storages.get('a')!;
}

async function entriesOf(storage: Storage, options = {}): Promise<StoredEntry[]> {
  const entries: StoredEntry[] = [];
  for await (const entry of RaftNode.readStoredLog(storage, options)) entries.push(entry);
  return entries;
}

it('a storage reports its identity, the bounds of its log and the members; nothing is changed', async () => {
  const storage = await leftBehind();
  const before = await everything(storage);
  const found = await RaftNode.inspect(storage);
  expect(found).toMatchObject({ nodeId: 'a', clusterId: 'default', votedFor: 'a', firstIndex: 1, damaged: [] });
  expect(found).toMatchObject({ lostUpTo: null, snapshot: null, configuration: { voters: ['a'] } });
  const entries = await entriesOf(storage);
  expect(entries.map(({ index }) => index)).toEqual(Array.from({ length: found.lastIndex }, (_, i) => i + 1));
  expect(await everything(storage)).toEqual(before);
});

it('the entries are decoded', async () => {
  const storage = await leftBehind();
  const entries = await entriesOf(storage);
  const commands = entries.flatMap(({ command }) =>
    command === null ? [] : JSON.parse(Buffer.from(command).toString()),
  );
  expect(commands).toEqual(Array.from({ length: 30 }, () => ({ add: 1 })));
  expect(entries.at(-1)).toMatchObject({ type: EntryType.session, session: { id: 'client', sequence: 1 } });
  expect(entries.find(({ type }) => type === EntryType.config)?.configuration?.voters).toEqual(['a']);
  expect((await entriesOf(storage, { from: 5, limit: 3 })).map(({ index }) => index)).toEqual([5, 6, 7]);
});

it('entries that a snapshot has replaced are not listed', async () => {
  const storage = await leftBehind(compacting);
  const { firstIndex, snapshot } = await RaftNode.inspect(storage);
  expect(firstIndex).toBeGreaterThan(1);
  expect(snapshot!.index).toBeGreaterThanOrEqual(firstIndex - 1);
  expect((await entriesOf(storage))[0]!.index).toBe(firstIndex);
});

it.each(['changed', 'missing'])('a record that is %s is reported', async (how) => {
  const source = await leftBehind();
  const storage = await whileOpen(source, () => copyOf(source));
  const lastIndex = (await entriesOf(storage)).at(-1)!.index;
  await whileOpen(storage, async () => {
    const [last] = await storage.getRange(Buffer.from('l'), Buffer.from('m'), { limit: 1, reverse: true });
    if (how === 'missing') return storage.delete(last!.key);
    const value = Buffer.from(last!.value);
    value[value.length - 1]! ^= 1;
    await storage.set(last!.key, value);
  });
  const found = await RaftNode.inspect(storage);
  expect(found.lostUpTo).toBe(lastIndex);
  expect(found.damaged).toHaveLength(how === 'missing' ? 0 : 1);
  if (how === 'changed') await expect(entriesOf(storage)).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
});

it('an empty storage has no identity', async () => {
  const found = await RaftNode.inspect(memoryStorage());
  expect(found).toMatchObject({ nodeId: null, lastIndex: 0, lostUpTo: null, damaged: [] });
});
