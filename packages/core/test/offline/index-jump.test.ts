import { describe, expect, it } from 'vitest';
import { epochIndex, nextEpochTerm } from '../../src/consensus/rules/cluster-epoch.js';
import { memoryStorage, RaftNode } from '../../src/index.js';
import { after, clock } from '../node/support/clock.js';
import { TestCluster, until } from '../node/support/cluster.js';
import { Counter } from '../node/support/counter.js';
import { chunksOf, streamOf, survivor } from './support.js';

const abc = ['a', 'b', 'c'];

/** A counter whose watch events are the indexes that it has applied. */
class Watched extends Counter {
  contexts = [];
  #notify = () => {};

  override apply(entry) {
    this.#notify();
    return super.apply(entry);
  }

  override async restore(snapshot, context) {
    this.contexts.push(context);
    await super.restore(snapshot);
    this.#notify();
  }

  openWatch(_, { from: first, notify }) {
    this.#notify = notify;
    let from = first;
    const take = () => {
      const events = this.seen.filter((index) => index >= from);
      from = (events.at(-1) ?? from - 1) + 1;
      return { events };
    };
    return { take, close() {} };
  }
}

/** A backup with the total 1, and the last index of its cluster, which went on. */
async function lostCluster() {
  await using cluster = await TestCluster.start(['a']);
  const node = await cluster.leader();
  await node.apply({ add: 1 });
  const backup = await chunksOf(node.backup());
  for (let i = 0; i < 30; i++) await node.apply({ add: 1 });
  return { backup, lastIndex: node.stats().lastLogIndex };
}

async function restored(backup, ids = ['a']) {
  const cluster = new TestCluster(ids);
  for (const id of ids) {
    cluster.storages.set(id, memoryStorage());
    const place = { nodeId: id, address: 'memory', port: 1 + id.charCodeAt(0) };
    await RaftNode.restore(streamOf(backup), cluster.storages.get(id), { ...place, clock });
  }
  return cluster;
}

async function recovered() {
  const cluster = new TestCluster([]);
  cluster.storages.set('a', await survivor());
  await RaftNode.recoverCluster({ storage: cluster.storages.get('a'), nodeId: 'a', clock });
  return cluster;
}

it('the state machine frees what was held after a restore, and not after a recovery, whose holders may still run', async () => {
  const rewinds = async (cluster: TestCluster): Promise<number> => {
    let count = 0;
    const stateMachine = Object.assign(new Watched(), { raftHooks: { onRewind: () => count++ } });
    await (await cluster.start('a', { stateMachine })).apply({ add: 1 });
    return count;
  };
  await using fromBackup = await restored((await lostCluster()).backup);
  expect(await rewinds(fromBackup)).toBe(1);
  await using fromSurvivor = await recovered();
  expect(await rewinds(fromSurvivor)).toBe(0);
});

describe('the indexes of a restored cluster', () => {
  it('are above those of the lost one, and of an earlier restore of the same backup', async () => {
    const { backup, lastIndex } = await lostCluster();
    let highest = lastIndex;
    for (let round = 0; round < 3; round++) {
      await using cluster = await restored(backup);
      const node = await cluster.start('a');
      const { value, index } = await node.apply({ add: 1 });
      expect(value).toBe(2);
      expect(node.clusterInfo().restoredIndex).toBeGreaterThan(highest);
      expect(index).toBeGreaterThan(node.clusterInfo().restoredIndex);
      highest = (await node.applyMany(Array(1_000).fill({ add: 1 }))).at(-1).value.index;
    }
  });

  it('are the same on three nodes that were restored at different times', async () => {
    await using cluster = await restored((await lostCluster()).backup, abc);
    const machines = abc.map(() => new Watched());
    const nodes = await Promise.all(abc.map((id, i) => cluster.start(id, { stateMachine: machines[i] })));
    await until(() => nodes.every((node) => node.clusterInfo().clusterSize === 3));
    const { restoredIndex } = nodes[0].clusterInfo();
    for (const [i, node] of nodes.entries()) {
      expect((await node.apply({ add: 1 })).value).toBe(2 + i);
      expect(machines[i].contexts.at(-1)).toEqual({ version: 1, index: restoredIndex, restoredIndex });
    }
  });

  it('jump by 2^32 if the wall clock is too far behind to derive an index from it', () => {
    expect(epochIndex(nextEpochTerm(7, 0), 5_000_000)).toBe(5_000_000 + 2 ** 32);
  });

  it('jump ahead without log.committed events reporting the skipped indexes as entries', async () => {
    await using cluster = await restored((await lostCluster()).backup);
    const node = cluster.make('a');
    let committed = 0;
    node.on('log.committed', ({ data: { from, to } }) => (committed += to - from + 1));
    await node.start();
    await node.barrier();
    expect(committed).toBeLessThan(10);
  });

  it('keep out a node whose release does not support the index jump', async () => {
    await using cluster = await restored((await lostCluster()).backup);
    await (await cluster.start('a')).barrier();
    await cluster.node('a').stop();
    const storage = cluster.storages.get('a');
    await storage.open();
    expect(Buffer.from(await storage.get(Buffer.from('v'))).toString()).toContain('"levelInUse":4');
  });
});

describe('a watch in a restored cluster', () => {
  it('fails if it resumes at an index of the lost cluster', async () => {
    const { backup, lastIndex } = await lostCluster();
    await using cluster = await restored(backup);
    const node = await cluster.start('a', { stateMachine: new Watched() });
    const error = { code: 'RAFT_COMPACTED', message: expect.stringContaining('restored') };
    await expect(node.watch('all', { from: lastIndex + 1 }).next()).rejects.toMatchObject(error);
    await expect(node.watch('all', { from: 1 }).next()).rejects.toMatchObject(error);
  });

  it('gets no event of the lost cluster if it resumes before the index jump', async () => {
    await using cluster = await recovered();
    const machine = new Watched();
    const snapshot = machine.snapshot.bind(machine);
    machine.snapshot = () => after(1_000).then(snapshot);
    const node = await cluster.start('a', { stateMachine: machine });
    await expect(node.watch('all', { from: 1 }).next()).rejects.toMatchObject({ code: 'RAFT_COMPACTED' });
  });

  it.each(['a', 'c'])(
    'works on %s if it was opened without a start index before the cluster had formed',
    async (id) => {
      await using cluster = await restored((await lostCluster()).backup, abc);
      const first = (await cluster.start(id, { stateMachine: new Watched() })).watch('all').next();
      for (const other of abc) if (other !== id) await cluster.start(other);
      await until(() => cluster.node(id).clusterInfo().clusterSize === 3);
      const { index } = await cluster.node(id).apply({ add: 1 });
      expect((await first).value.events).toEqual([index]);
    },
  );
});

describe('a recovered node', () => {
  it.each([0, 20, 35, 50, 80])(
    'that is killed %d ms after its first start keeps its state, and does not skip its log index ahead a second time',
    async (ms) => {
      await using cluster = await recovered();
      const first = await cluster.start('a');
      const { restoredIndex } = first.clusterInfo();
      await after(ms);
      await first.stop({ graceful: false });
      const { value, index } = await (await cluster.start('a')).apply({ add: 1 });
      expect(value).toBe(11);
      expect(index - restoredIndex).toBeGreaterThan(0);
      expect(index - restoredIndex).toBeLessThan(5);
    },
  );

  it('stops with the cause if the snapshot fails, and has lost nothing', async () => {
    await using cluster = await recovered();
    const broken = Object.assign(new Counter(), { snapshot: () => Promise.reject(new Error('no room')) });
    const node = await cluster.start('a', { stateMachine: broken });
    await expect(node.closed).rejects.toMatchObject({
      code: 'RAFT_SNAPSHOT_FAILED',
      message: expect.stringMatching(/no room.*start the node again/),
    });
    expect((await (await cluster.start('a')).read('total')).value).toBe(10);
  });
});
