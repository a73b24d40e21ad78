import { describe, expect, it, vi } from 'vitest';
import { after } from '../support/clock.js';
import { placeOf } from '../support/cluster.js';
import { CheckpointedDatabase, Database, DatabaseCluster } from '../support/database.js';
import { MiB, withSpace } from '../support/disk-space.js';

const wholeLog = { trailingLogs: 10_000, trailingBytes: 64 * MiB };

/** The members that start from now on add 100 more for each command. */
function changeCode(cluster: DatabaseCluster): void {
  cluster.kind = class extends cluster.kind {
    override apply(entry) {
      return super.apply({ ...entry, command: { add: entry.command.add + 100 } });
    }
  };
}

async function addMember(cluster: DatabaseCluster, options = {}): Promise<number> {
  await cluster.start('b', { peers: [], ...options });
  await cluster.node('a').addNode(...placeOf('b'));
  return cluster.total('b');
}

describe('with a state machine on disk, while the leader has the whole log,', () => {
  it.each([
    ['a checkpoint', CheckpointedDatabase],
    ['a snapshot', Database],
  ])(
    'an empty member gets the state if there is %s, and does not apply old commands with new code',
    async (_, kind) => {
      await using cluster = await DatabaseCluster.of('a', kind, wholeLog);
      changeCode(cluster);
      expect(await addMember(cluster)).toBe(7);
    },
  );

  it.each([
    ['a checkpoint', CheckpointedDatabase],
    ['a snapshot', Database],
  ])('an empty member gets the log if compaction is turned off, although there is %s', async (_, kind) => {
    await using cluster = await DatabaseCluster.of('a', kind, { ...wholeLog, compactionIntervalMs: 0 });
    expect([await addMember(cluster), cluster.database('b').restores]).toEqual([7, 0]);
  });

  it('an initial member that is added again with empty storage gets a copy too', async () => {
    await using cluster = new DatabaseCluster([...'abc'], wholeLog);
    await Promise.all(cluster.ids.map((id) => cluster.start(id)));
    await cluster.addAndSnapshot(7);
    await cluster.node('c').stop({ graceful: false });
    const leader = await cluster.leader();
    await leader.removeNode('c');
    cluster.storages.delete('c');
    cluster.databases.delete('c');
    changeCode(cluster);
    await cluster.start('c');
    await leader.addNode(...placeOf('c'));
    expect(await cluster.total('c')).toBe(7);
  });

  it('an initial member that has only the first configuration gets a copy too', async () => {
    await using cluster = new DatabaseCluster([...'abc'], wholeLog);
    const deliver = cluster.network.deliver.bind(cluster.network);
    const losingAppends = vi
      .spyOn(cluster.network, 'deliver')
      .mockImplementation((from, to, message) =>
        to.id === 'c' && message.type === 'appendRequest' ? null : deliver(from, to, message),
      );
    await Promise.all(cluster.ids.map((id) => cluster.start(id)));
    await cluster.leader();
    expect(cluster.node('c').stats().lastLogIndex).toBe(1);
    await cluster.node('c').stop({ graceful: false });
    losingAppends.mockRestore();
    await cluster.addAndSnapshot(7);
    changeCode(cluster);
    await cluster.start('c');
    expect(await cluster.total('c')).toBe(7);
  });

  it('a member that is only behind gets the log, also from a new leader', async () => {
    await using cluster = await DatabaseCluster.of('abc', CheckpointedDatabase, wholeLog);
    await cluster.node('c').stop();
    await cluster.addAndSnapshot(1);
    await (await cluster.leader()).transferLeadership();
    await cluster.start('c');
    expect([await cluster.total('c'), cluster.database('c').restores]).toEqual([8, 0]);
  });

  it.each([
    ['no room for a copy', (database) => Object.assign(database, { bytes: 500 * MiB })],
    [
      'a snapshot() that throws',
      (database) => Object.assign(database, { snapshot: () => Promise.reject(new Error('no')) }),
    ],
  ])('a leader with %s sends an empty member the log at once, and warns', async (_, spoil) => {
    const logger = { debug() {}, info() {}, warn: vi.fn(), error() {} };
    const storage = Object.assign(withSpace({ freeBytes: 600 * MiB }), { allocatedBytes: async () => 0 });
    await using cluster = await DatabaseCluster.of('a', CheckpointedDatabase, { ...wholeLog, storage, logger });
    spoil(cluster.database('a'));
    await cluster.addAndSnapshot(1);
    const total = addMember(cluster, { storage: withSpace({ freeBytes: 600 * MiB }) });
    expect(await Promise.race([total, after(2_000)])).toBe(8);
    expect(logger.warn).toHaveBeenCalledWith(expect.anything(), expect.stringContaining('applies the whole log'));
  });

  it('a leader whose snapshot is corrupt sends an empty member the log', async () => {
    await using cluster = await DatabaseCluster.of('a', Database, wholeLog);
    const storage = cluster.storages.get('a');
    const [chunk] = await storage.getRange(Buffer.of(0x64), Buffer.of(0x65));
    await storage.set(chunk.key, Buffer.from('rotten'));
    expect([await addMember(cluster), cluster.database('b').restores]).toEqual([7, 0]);
  });
});
