import { crc32 } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import {
  formationKey,
  hardStateKey,
  identityKey,
  logEnd,
  logKey,
  logStart,
  logTailKey,
} from '../../../src/disk/keys.js';
import { decodeRecord, encodeRecord, frame } from '../../../src/disk/record.js';
import { memoryStorage, RaftError, RaftNode } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';

const everything = (storage) => storage.getRange(Buffer.alloc(0), Buffer.alloc(1025, 0xff));

async function edit(storage, change) {
  await storage.open();
  try {
    return await change(storage);
  } finally {
    await storage.close();
  }
}

async function storageOf(records) {
  const storage = memoryStorage();
  await edit(storage, () => storage.batch(records.map((record) => ({ type: 'set', ...record }))));
  return storage;
}

async function lastBlockWith(storage, offset, byte) {
  const [{ key, value }] = await storage.getRange(logStart, logEnd, { reverse: true, limit: 1 });
  const block = Buffer.from(value).fill(byte, offset, offset + 1);
  block.writeUInt32LE(crc32(block.subarray(4)));
  await storage.set(key, block);
}

async function offlineLog(storage) {
  const indexes = [];
  for await (const { index } of RaftNode.readStoredLog(storage)) indexes.push(index);
  return indexes;
}

describe('data that a node cannot read are rejected before anything is written', () => {
  const newer = ['RAFT_UNSUPPORTED_VERSION', /upgrade/];
  it.each([
    ['a newer log block', ...newer, (storage) => lastBlockWith(storage, 4, 2)],
    ['a newer entry type', ...newer, (storage) => lastBlockWith(storage, 44, 6)],
    ['a newer session entry', ...newer, (storage) => lastBlockWith(storage, 50, 9)],
    [
      'newer records',
      ...newer,
      async (storage) =>
        storage.set(identityKey, encodeRecord({ ...decodeRecord(await storage.get(identityKey)), format: 2 })),
    ],
    [
      'a newer snapshot',
      ...newer,
      async (storage) => {
        const [{ key, value }] = await storage.getRange(Buffer.from('d'), Buffer.from('e'));
        await storage.set(key, frame(Buffer.from(value.subarray(4)).fill(9, 0, 1)));
      },
    ],
    [
      'the key list of encryption',
      'RAFT_INVALID_CONFIG',
      /encrypted.*key/,
      (storage) => storage.set(Buffer.alloc(1024, 0xff), Buffer.from('RNTE and a list')),
    ],
    [
      "records of somebody's own wrapper",
      'RAFT_INVALID_CONFIG',
      /wrapper/,
      async (storage) => {
        for (const { key, value } of await everything(storage)) {
          await storage.set(
            key,
            value.map((byte) => byte ^ 0x55),
          );
        }
      },
    ],
  ])('%s', async (_, code, message, change) => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const node = cluster.node('a');
    await node.apply({ add: 1 });
    await node.snapshot();
    await node.apply({ add: 1 }, { session: { id: 'one', sequence: 1 } });
    await node.stop({ graceful: false });
    const storage = cluster.storages.get('a');
    await edit(storage, change);
    const before = await edit(storage, everything);
    const expected = { code, message: expect.stringMatching(message) };
    await expect(cluster.start('a')).rejects.toMatchObject(expected);
    await expect(RaftNode.inspect(storage)).rejects.toMatchObject(expected);
    await expect(RaftNode.recoverCluster({ storage, nodeId: 'a' })).rejects.toMatchObject(expected);
    expect(await edit(storage, everything)).toEqual(before);
  });
});

it('a node whose identity, vote and other metadata records are all corrupt still starts and recovers its state', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  await cluster.node('a').apply({ add: 1 });
  await cluster.node('a').snapshot();
  await cluster.node('a').stop();
  const keys = [identityKey, hardStateKey, logTailKey, formationKey];
  await edit(cluster.storages.get('a'), (storage) =>
    storage.batch(keys.map((key) => ({ type: 'set', key, value: Buffer.from('corrupt') }))),
  );
  await cluster.start('a');
  await until(() => cluster.machine('a').total === 1);
  expect(cluster.node('a').state).toBe('running');
});

describe('a log record that goes missing', () => {
  it.each([2, 6, 10])('while its entry waits to be applied is repaired (command %i of 10)', async (lost) => {
    await using cluster = new TestCluster(['a', 'b', 'c']);
    await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', { logCacheBytes: 0 })]);
    const [a, , c] = cluster.nodes.values();
    await a.transferLeadership('a');
    const machine = cluster.machine('c');
    const { apply } = machine;
    let release;
    const gate = new Promise((resolve) => (release = resolve));
    machine.apply = (entry) => gate.then(() => apply.call(machine, entry));
    const indexes = [];
    for (let n = 1; n <= 10; n++) {
      indexes.push((await a.apply({ add: 1 })).index);
      await after(20);
    }
    await cluster.storages.get('c').delete(logKey(indexes[lost - 1]));
    release();
    expect((await c.read('total')).value).toBe(10);
    expect(machine.seen).toEqual(indexes);
  });

  it('is repaired when a follower needs it', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { logCacheBytes: 0 });
    const a = cluster.node('a');
    await a.transferLeadership('a');
    await cluster.node('c').stop();
    const indexes = [];
    for (let n = 1; n <= 5; n++) indexes.push((await a.apply({ add: 1 })).index);
    await after(50);
    await cluster.storages.get('a').delete(logKey(indexes[2]));
    expect((await (await cluster.start('c')).read('total')).value).toBe(5);
    expect(cluster.machine('c').seen).toEqual(indexes);
  });

  it.each([1, 4, 7])('makes listing the log fail (entry %i of 7)', async (lost) => {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    while ((await node.apply({ add: 1 })).index < 7);
    const storage = cluster.storages.get('a');
    await storage.delete(logKey(lost));
    const expected = { code: 'RAFT_STORAGE_CORRUPT', details: { record: `log entry ${lost}` } };
    await expect(node.readLog()).rejects.toMatchObject(expected);
    await node.stop();
    await expect(offlineLog(storage)).rejects.toMatchObject(expected);
  });
});

describe('a store that reports lost writes', () => {
  async function rolledBackTo(records) {
    const storage = await storageOf(records);
    const open = storage.open.bind(storage);
    let hasLost = true;
    const lost = new RaftError('RAFT_STORAGE_CORRUPT', 'synced writes are missing', { details: { lostWrites: true } });
    return Object.assign(storage, {
      open: () => (hasLost ? Promise.reject(lost) : open()),
      openDamaged: open,
      acceptLoss: async () => {
        hasLost = false;
      },
    });
  }

  it('does not help to elect a leader that lacks the writes, and is repaired by the member that has the writes', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { stabilizationTimeMs: 0 });
    const [a, b, c] = cluster.nodes.values();
    await a.transferLeadership('a');
    await after(100);
    const early = await everything(cluster.storages.get('b'));
    cluster.network.isolate('c');
    for (let n = 0; n < 10; n++) await a.apply({ add: 1 });
    await Promise.all([a, b].map((node) => node.stop({ graceful: false })));
    cluster.storages.set('b', await rolledBackTo(early));
    cluster.network.heal();
    const back = await cluster.start('b');
    await after(2_000);
    expect([back.leader, c.leader]).toEqual([null, null]);
    await cluster.start('a');
    for (const node of cluster.nodes.values()) expect((await node.read('total')).value).toBe(10);
    await until(() => back.configuration().configuration.voters.length === 3);
    await back.stop();
    expect((await RaftNode.inspect(cluster.storages.get('b'))).damaged).toEqual([]);
  });

  it('does not start as the only member until the loss is accepted by a recovery', async () => {
    await using cluster = await TestCluster.start(['a']);
    await cluster.node('a').apply({ add: 1 });
    const storage = await rolledBackTo(await everything(cluster.storages.get('a')));
    await cluster.node('a').stop();
    cluster.storages.set('a', storage);
    await expect(cluster.start('a')).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
    expect((await RaftNode.inspect(storage)).damaged).toEqual(['latest synced writes']);
    await expect(offlineLog(storage)).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
    await RaftNode.recoverCluster({ storage, nodeId: 'a' });
    expect((await (await cluster.start('a')).read('total')).value).toBe(1);
  });
});

describe('a power cut with syncWrites off', () => {
  it('that undoes the truncation of an uncommitted entry does not make the restarted node apply that entry', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { syncWrites: false });
    const old = await cluster.leader();
    await old.apply({ add: 1 });
    await after(100);
    cluster.network.isolate(old.nodeId);
    old.apply({ add: 100 }).catch(() => {});
    await after(20);
    const image = await everything(cluster.storages.get(old.nodeId));
    await until(() => !old.isLeader);
    const { index } = await (await cluster.leader()).apply({ add: 2 });
    cluster.network.heal();
    await old.waitFor(index);
    await after(50);
    await old.stop({ graceful: false });
    cluster.storages.set(old.nodeId, await storageOf(image));
    expect((await (await cluster.start(old.nodeId)).read('total')).value).toBe(3);
  });

  it('that loses a committed entry stops the member that has applied it, until it forgets that', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { syncWrites: false });
    const [a, b, c] = cluster.nodes.values();
    await a.transferLeadership('a');
    await after(100);
    const image = await everything(cluster.storages.get('b'));
    cluster.network.isolate('c');
    await a.apply({ add: 100 });
    await b.stop({ graceful: false });
    cluster.network.heal();
    cluster.network.isolate('a');
    cluster.storages.set('b', await storageOf(image));
    await cluster.start('b');
    await until(() => c.leader !== null && c.leader !== 'a');
    await c.apply({ add: 2 });
    cluster.network.heal();
    await until(() => a.state === 'failed');
    expect(a.failure.code).toBe('RAFT_LOG_INCONSISTENT');
    await a.stop();
    await expect((await cluster.start('a')).closed).rejects.toMatchObject({ code: 'RAFT_LOG_INCONSISTENT' });
    expect((await (await cluster.start('a', { checkReplay: false })).read('total')).value).toBe(2);
  });

  it('does not lose a vote', async () => {
    await using cluster = new TestCluster(['a'], { syncWrites: false });
    const storage = memoryStorage();
    const { batch } = storage;
    const votes = [];
    storage.batch = (ops, how) => {
      if (ops.some(({ value }) => value !== undefined && Buffer.from(value).includes('"vote":"a"'))) {
        votes.push(how.sync);
      }
      return batch.call(storage, ops, how);
    };
    await cluster.start('a', { storage });
    await cluster.leader();
    expect(votes).toEqual([true]);
  });
});
