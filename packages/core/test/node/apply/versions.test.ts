import { json } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { CommandRejected, EntryType, memoryStorage, RaftNode } from '../../../src/index.js';
import { after, until } from '../support/clock.js';
import { placeOf, TestCluster } from '../support/cluster.js';

/** Version 1 has `add`. Version 2 adds `bonus`, and counts in tenths. */
function machine(version, disk) {
  const state = disk ?? { total: 0, calls: [] };
  const record = (index) => Object.assign(state, { index });
  return {
    state,
    ...(disk && { lastApplied: () => state.index ?? 0 }),
    ...(version > 1 && {
      version,
      versionOf: (command) => (command === 'bonus' ? 2 : 1),
      onVersionChange(entry) {
        state.calls.push(`${entry.previousVersion} to ${entry.version}`);
        if (entry.previousVersion < 2) state.total *= 10;
        record(entry.index);
      },
    }),
    apply(entry) {
      if (entry.command === 'bonus' && version < 2) throw new CommandRejected('unknown command');
      state.total += entry.command === 'bonus' ? 1_000 : entry.version > 1 ? 10 : 1;
      record(entry.index);
      return state.total;
    },
    query: () => state.total,
    digest: () => state.total,
    async *snapshot(context) {
      yield Buffer.from(JSON.stringify([state.total, context.version]));
    },
    async restore(stream, context) {
      const [total, written] = await json(stream);
      state.total = total;
      state.calls.push(`restored ${written} as ${context.version}`);
    },
  };
}

async function clusterOf(versions, options = {}) {
  const cluster = new TestCluster(Object.keys(versions), options);
  await Promise.all(cluster.ids.map((id) => cluster.start(id, { stateMachine: machine(versions[id]) })));
  return cluster;
}

async function deploy(cluster, id, stateMachine) {
  await cluster.nodes.get(id)?.stop();
  await cluster.start(id, { stateMachine });
  return stateMachine;
}

const totals = (cluster) => Promise.all([...cluster.nodes.values()].map(async (node) => (await node.read()).value));
const versions = (cluster) => [...cluster.nodes.values()].map((node) => node.clusterInfo().applicationVersion);

describe('a rolling deploy', () => {
  it('keeps new commands out of the log until the last member has the version, and can be rolled back until then', async () => {
    await using cluster = await clusterOf({ a: 1, b: 1, c: 1 });
    await cluster.node('a').apply('add');
    await deploy(cluster, 'a', machine(2));
    await deploy(cluster, 'b', machine(2));
    await after(1_000);
    const { index } = await cluster.node('a').apply('add');
    for (const options of [{}, { session: { id: 's', sequence: 1 } }]) {
      await expect(cluster.node('a').apply('bonus', options)).rejects.toMatchObject({
        code: 'RAFT_UNSUPPORTED_VERSION',
        indeterminate: false,
        message: expect.stringContaining('c (1)'),
        details: { version: 2, clusterVersion: 1, members: ['c'] },
      });
    }
    expect(cluster.node('a').stats().commitIndex).toBe(index);
    expect(
      cluster
        .node('c')
        .clusterInfo()
        .nodes.map((one) => one.applicationVersion),
    ).toEqual([2, 2, 1]);
    await cluster.node('b').snapshot();
    expect((await deploy(cluster, 'b', machine(1))).state.calls).toEqual(['restored 1 as 1']);
    expect(await totals(cluster)).toEqual([2, 2, 2]);

    await deploy(cluster, 'b', machine(2));
    const last = await deploy(cluster, 'c', machine(2));
    expect((await cluster.node('c').apply('bonus')).value).toBe(1_020);
    expect([await totals(cluster), versions(cluster), last.state.calls]).toEqual([
      [1_020, 1_020, 1_020],
      [2, 2, 2],
      ['restored 1 as 1', '1 to 2'],
    ]);
  });

  it("rejects a command of the new version, and changes no member's state, if a member with the old code proposes it", async () => {
    await using cluster = await clusterOf({ a: 1, b: 2, c: 2 });
    await expect(cluster.node('a').apply('bonus')).rejects.toThrow('unknown command');
    expect(await totals(cluster)).toEqual([0, 0, 0]);
  });

  it('does not raise the version while a member is down, and names that member', async () => {
    await using cluster = await clusterOf({ a: 1, b: 2, c: 2 });
    await cluster.node('a').apply('add');
    await cluster.node('c').stop();
    await deploy(cluster, 'a', machine(2));
    const [bonus, add] = await cluster.node('a').applyMany(['bonus', 'add']);
    expect([bonus.reason.message, add.value.value]).toEqual([expect.stringContaining('c (not reached)'), 2]);
    await cluster.node('a').removeNode('c');
    expect((await cluster.node('a').apply('bonus')).value).toBe(1_020);
  });

  it("raises the cluster's version to the lowest version of all members, including learners", async () => {
    await using cluster = await clusterOf({ a: 4, b: 3 });
    await until(() => versions(cluster).join() === '3,3');
    await cluster.start('c', { peers: [], stateMachine: machine(3) });
    await cluster.node('a').addNode(...placeOf('c'), { learner: true });
    await deploy(cluster, 'b', machine(4));
    await after(3_000);
    expect(versions(cluster)).toEqual([3, 3, 3]);
  });
});

it('a new cluster accepts commands of the newest version at once, in the order of the calls', async () => {
  await using cluster = await clusterOf({ a: 2, b: 2, c: 2 });
  const results = await cluster.node('b').applyMany(['bonus', 'add', 'bonus']);
  expect(results.map(({ value }) => value.value)).toEqual([1_000, 1_010, 2_010]);
});

it('commands that wait for the version count towards maxPendingProposals', async () => {
  await using cluster = await clusterOf({ a: 2, b: 2 }, { maxPendingProposals: 2 });
  const results = await cluster.node('a').applyMany(['bonus', 'add', 'add']);
  expect(results.map(({ reason }) => reason?.code)).toEqual([undefined, undefined, 'RAFT_OVERLOADED']);
});

it('a state machine without a version causes no entry or snapshot that the first release cannot read', async () => {
  await using cluster = await clusterOf({ a: 1, b: 1, c: 2 });
  await cluster.node('a').apply('add');
  await after(3_000);
  expect((await cluster.node('a').readLog()).filter(({ type }) => type === EntryType.control)).toEqual([]);
});

describe('after the version has risen', () => {
  it.each(['log', 'snapshot'])(
    'a node with old code stops when it reads the %s and says what to deploy, and new code starts again',
    async (source) => {
      await using cluster = await clusterOf({ a: 2, b: 2, c: 2 });
      await cluster.node('c').apply('bonus');
      if (source === 'snapshot') await cluster.node('c').snapshot();
      const old = machine(1);
      await deploy(cluster, 'c', old).catch(() => {});
      await until(() => cluster.node('c').state === 'failed');
      expect(cluster.node('c').failure).toMatchObject({
        code: 'RAFT_UNSUPPORTED_VERSION',
        message: expect.stringContaining('deploy version 2'),
      });
      expect(old.state).toEqual({ total: 0, calls: [] });
      await deploy(cluster, 'c', machine(2));
      expect(await totals(cluster)).toEqual([1_000, 1_000, 1_000]);
    },
  );

  it('a member that gets a snapshot has the version, and does not migrate again', async () => {
    await using cluster = await clusterOf({ a: 2 }, { trailingLogs: 0 });
    await cluster.node('a').apply('bonus');
    await cluster.node('a').snapshot();
    const joining = machine(2);
    await cluster.start('b', { peers: [], stateMachine: joining });
    await cluster.node('a').addNode(...placeOf('b'));
    expect([(await cluster.node('b').apply('add')).value, joining.state.calls]).toEqual([1_010, ['restored 2 as 2']]);
  });

  it.each([false, true])(
    'a persistent state machine keeps the version across a restart (snapshot: %s)',
    async (hasSnapshot) => {
      await using cluster = new TestCluster(['a']);
      const disk = { total: 0, calls: [] };
      await deploy(cluster, 'a', machine(2, disk));
      await cluster.node('a').apply('bonus');
      if (hasSnapshot) await cluster.node('a').snapshot();
      await cluster.node('a').apply('add');
      await deploy(cluster, 'a', machine(2, disk));
      expect([(await cluster.node('a').apply('add')).value, disk.calls]).toEqual([1_020, ['1 to 2']]);
    },
  );

  it('a backup contains the version', async () => {
    await using cluster = await clusterOf({ a: 2 });
    await cluster.node('a').apply('bonus');
    await using restored = new TestCluster(['a']);
    restored.storages.set('a', memoryStorage());
    await RaftNode.restore(cluster.node('a').backup(), restored.storages.get('a'));
    const { state } = await deploy(restored, 'a', machine(2));
    expect((await restored.node('a').apply('add')).value).toBe(1_010);
    expect(new Set(state.calls)).toEqual(new Set(['restored 2 as 2']));
  });
});
