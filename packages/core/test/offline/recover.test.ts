import { describe, expect, it } from 'vitest';
import { isSameEpoch, nextEpochTerm } from '../../src/consensus/rules/cluster-epoch.js';
import { hardStateKey, indexIn } from '../../src/disk/keys.js';
import { setRecord } from '../../src/disk/record.js';
import { RaftNode } from '../../src/index.js';
import { lastBeforeRecovery } from '../../src/node/apply/last-applied.js';
import { keysOf, opened, survivor } from './support.js';

describe('recoverCluster', () => {
  it('makes the survivor the only voter, with a new incarnation, and marks the others as removed', async () => {
    const storage = await survivor();
    const before = await RaftNode.inspect(storage);
    await RaftNode.recoverCluster({ storage, nodeId: 'a', address: 'elsewhere', port: 9 });
    const { configuration, configurationIndex, votedFor } = await RaftNode.inspect(storage);
    expect(configuration).toMatchObject({ voters: ['a'], removed: ['b', 'c'] });
    expect(configuration.members).toMatchObject([{ id: 'a', address: 'elsewhere', port: 9 }]);
    expect(configuration.members[0]?.incarnation).not.toBe(before.configuration.members[0]?.incarnation);
    expect([configurationIndex, votedFor]).toEqual([before.lastIndex + 1, null]);
    expect(await keysOf(storage, 'p')).toEqual([]);
  });

  it.each([{ nodeId: 'b' }, { nodeId: 'a', clusterId: 'another' }])(
    'rejects the storage of another node or cluster: %o',
    async (who) => {
      const storage = await survivor();
      const before = await RaftNode.inspect(storage);
      await expect(RaftNode.recoverCluster({ storage, ...who })).rejects.toMatchObject({
        code: expect.stringMatching(/^RAFT_/),
      });
      expect(await RaftNode.inspect(storage)).toEqual(before);
    },
  );

  it('starts a cluster epoch after that of the stored term, even if the log is of an earlier epoch', async () => {
    const storage = await survivor();
    const term = nextEpochTerm(1, Date.UTC(2100, 0));
    await opened(storage, () => storage.batch([setRecord(hardStateKey, { term, vote: null })]));
    expect((await RaftNode.inspect(storage)).term).toBe(term);
    await RaftNode.recoverCluster({ storage, nodeId: 'a', random: () => 0 });
    const next = (await RaftNode.inspect(storage)).term;
    expect([next > term, isSameEpoch(next, term)]).toEqual([true, false]);
  });

  it('remembers where the log ended before the first of two recoveries', async () => {
    const storage = await survivor();
    const { lastIndex } = await RaftNode.recoverCluster({ storage, nodeId: 'a' });
    await RaftNode.recoverCluster({ storage, nodeId: 'a' });
    expect(await opened(storage, () => lastBeforeRecovery(storage))).toBe(lastIndex);
  });

  it('ends a log at its first corrupt record, and reports which entries are lost and which may appear', async () => {
    const storage = await survivor();
    const { lastIndex } = await RaftNode.inspect(storage);
    const key = (await keysOf(storage, 'l')).at(-4)!;
    const lost = indexIn(key);
    await opened(storage, () => storage.set(key, Buffer.from('corrupt')));
    const report = await RaftNode.recoverCluster({ storage, nodeId: 'a' });
    expect(report.lastIndex).toBe(lost - 1);
    expect(report.mayBeLost).toContainEqual(expect.stringContaining(`entries ${lost} to ${lastIndex}:`));
    expect(report.mayAppear).toEqual([expect.stringContaining(`entries 1 to ${lost - 1}:`)]);
    expect((await keysOf(storage, 'l')).map(indexIn).at(-1)).toBe(lost);
    expect(await RaftNode.inspect(storage)).toMatchObject({ lastIndex: lost, lostUpTo: null, damaged: [] });
  });

  it('reports a log without a readable entry as corrupt, not as empty', async () => {
    const storage = await survivor();
    const [first] = await keysOf(storage, 'l');
    await opened(storage, () => storage.set(first!, Buffer.from('corrupt')));
    await expect(RaftNode.recoverCluster({ storage, nodeId: 'a' })).rejects.toMatchObject({
      code: 'RAFT_STORAGE_CORRUPT',
    });
  });
});
