import { describe, expect, it } from 'vitest';
import type { KeyValue, Storage } from '../../../src/index.js';
import { addressOf, TestCluster, until } from '../support/cluster.js';
import { at, grown, untilMembers } from '../support/growing.js';

const three = ['a', 'b', 'c'];
/** A member that has lost its hard state returns as a learner, and votes again after this time. */
const promoting = { stabilizationTimeMs: 200 };
const compacting = {
  ...promoting,
  snapshotThreshold: 20,
  snapshotMinBytes: 0,
  trailingLogs: 10,
  trailingBytes: 1_000,
  snapshotChunkBytes: 4,
};

type Harm = (storage: Storage, records: KeyValue[]) => Promise<void>;

/** Flips one bit of the record that `pick` gives, among those under `prefix`. */
function flipped(prefix: string, pick: (records: KeyValue[]) => KeyValue | undefined): Harm {
  return async (storage, records) => {
    const { key, value } = pick(records.filter((record) => record.key[0] === prefix.charCodeAt(0)))!;
    const damaged = Buffer.from(value);
    damaged[damaged.length - 1]! ^= 4;
    await storage.set(key, damaged);
  };
}

function removed(prefix: string, pick: (records: KeyValue[]) => KeyValue | undefined): Harm {
  return async (storage, records) => {
    await storage.delete(pick(records.filter((record) => record.key[0] === prefix.charCodeAt(0)))!.key);
  };
}

const first = (records: KeyValue[]): KeyValue | undefined => records[0];
const middle = (records: KeyValue[]): KeyValue | undefined => records[records.length >> 1];
const last = (records: KeyValue[]): KeyValue | undefined => records.at(-1);

const harms: Readonly<Record<string, Harm>> = {
  'the first log record flipped': flipped('l', first),
  'a log record in the middle flipped': flipped('l', middle),
  'the last log record flipped': flipped('l', last),
  'the last log record missing': removed('l', last),
  'a log record in the middle missing': removed('l', middle),
  'the end of the log flipped': flipped('m', first),
  'the end of the log missing': removed('m', first),
  'term and vote flipped': flipped('h', first),
  'term and vote missing': removed('h', first),
  'the identity flipped': flipped('i', first),
  'the identity missing': removed('i', first),
  'what is known of the others flipped': flipped('p', first),
  'the accepted formation missing': removed('f', first),
};

const harmsOfSnapshots: Readonly<Record<string, Harm>> = {
  'the snapshot flipped': flipped('s', first),
  'the snapshot missing': removed('s', first),
  'the start of the log flipped': flipped('b', first),
  'the start of the log missing': removed('b', first),
  'bytes of the snapshot flipped': flipped('d', middle),
  'bytes of the snapshot missing': removed('d', last),
};

async function harmed(cluster: TestCluster, harm: Harm, member?: string): Promise<string> {
  const id = member ?? (await cluster.follower()).nodeId;
  await cluster.node(id).stop({ graceful: false });
  const storage = cluster.storages.get(id)!;
  await storage.open();
  await harm(storage, await storage.getRange(new Uint8Array(0), Buffer.from([0xff])));
  await storage.close();
  return id;
}

async function isWell(cluster: TestCluster, id: string, total: number): Promise<void> {
  const leader = await cluster.leader();
  await leader.apply({ add: 1 });
  const node = await cluster.start(id);
  await until(() => leader.clusterInfo().nodes.every(({ lag, suffrage }) => lag === 0 && suffrage === 'voter'));
  expect((await node.read('total')).value).toBe(total + 1);
  expect(node.state).toBe('running');
  // Fully repaired: the next start finds everything too, and the node can become leader.
  await node.stop();
  const again = await cluster.start(id);
  await again.barrier();
  await (await cluster.leader()).transferLeadership(id);
  expect((await again.apply({ add: 1 })).value).toBe(total + 2);
}

describe('a corrupt follower is repaired by the others', () => {
  it.each(Object.entries(harms))('%s', async (_, harm) => {
    await using cluster = await TestCluster.start(three, promoting);
    for (let i = 0; i < 9; i++) await (await cluster.leader()).apply({ add: 1 });
    await isWell(cluster, await harmed(cluster, harm), 9);
  });

  it.each(Object.entries({ ...harms, ...harmsOfSnapshots }))('%s, with snapshots', async (_, harm) => {
    await using cluster = await TestCluster.start(three, compacting);
    for (let i = 0; i < 50; i++) await (await cluster.leader()).apply({ add: 1 });
    await until(() => [...cluster.nodes.values()].every((node) => node.stats().firstLogIndex > 1));
    await isWell(cluster, await harmed(cluster, harm), 50);
  });
});

describe('the first member of a cluster that has grown', () => {
  const second = (records: KeyValue[]): KeyValue | undefined => records[1];
  const alone = { peers: [addressOf('a')] };

  it.each([
    ['flipped', flipped('l', second)],
    ['missing', removed('l', second)],
  ])('is repaired by the others if a log record from before the growth is %s', async (_, harm) => {
    await using cluster = await grown('bc', promoting);
    await harmed(cluster, harm, 'a');
    await until(() => ['b', 'c'].some((id) => cluster.node(id).isLeader));
    await cluster.node('b').apply({ add: 1 });
    const node = await cluster.start('a', alone);
    await untilMembers(cluster, 'a', 'a,b,c');
    expect((await node.read('total')).value).toBe(101);
  });

  it('does not lead the cluster of its intact entries while the others are away', async () => {
    await using cluster = await grown('bc', promoting);
    for (const id of 'bc') await cluster.node(id).stop({ graceful: false });
    await harmed(cluster, flipped('l', second), 'a');
    const node = await cluster.start('a', alone);
    await expect(node.apply({ add: 1 }, { timeoutMs: 1_500 })).rejects.toThrow();
    await expect(node.read('total', { timeoutMs: 100 })).rejects.toThrow();
    expect(node.isLeader).toBe(false);
    for (const id of 'bc') await cluster.start(id, { join: at('a') });
    await untilMembers(cluster, 'a', 'a,b,c');
    expect((await node.read('total')).value).toBe(100);
  });

  it.each([
    ['the only other voter', 'b', ''],
    ['the one of two others that runs', 'bc', 'c'],
  ])('fetches its lost entries from %s, which cannot be elected without it', async (_, joiners, away) => {
    await using cluster = await grown(joiners, promoting);
    await cluster.node('a').apply({ add: 1 });
    const { lastLogIndex } = cluster.node('a').stats();
    await until(() => cluster.node('b').stats().lastLogIndex >= lastLogIndex);
    for (const id of away) await cluster.node(id).stop({ graceful: false });
    await harmed(cluster, flipped('l', second), 'a');
    const node = await cluster.start('a', alone);
    expect((await node.read('total')).value).toBe(101);
  });

  it('says that it has lost data if not even its first entry is intact', async () => {
    await using cluster = await grown('b', promoting);
    await cluster.node('b').stop({ graceful: false });
    await harmed(
      cluster,
      flipped('l', (records) => records[0]),
      'a',
    );
    expect((await cluster.start('a', alone)).why()).toContain('has lost data');
  });

  it('goes on with a repair that has dropped the entries of the growth', async () => {
    await using cluster = await grown('bc', promoting);
    for (const id of 'bc') await cluster.node(id).stop({ graceful: false });
    await harmed(cluster, flipped('l', second), 'a');
    await cluster.start('a', alone);
    const truncated: Harm = async (storage, records) => {
      for (const { key } of records.filter(({ key }) => key[0] === 'l'.charCodeAt(0)).slice(1))
        await storage.delete(key);
    };
    await harmed(cluster, truncated, 'a');
    const node = await cluster.start('a', alone);
    for (const id of 'bc') await cluster.start(id, { join: at('a') });
    await untilMembers(cluster, 'a', 'a,b,c');
    expect((await node.read('total')).value).toBe(100);
  });

  it('refuses to start if it is alone again', async () => {
    await using cluster = await grown('b', promoting);
    await cluster.node('a').removeNode('b');
    await harmed(cluster, flipped('l', second), 'a');
    await expect(cluster.start('a', alone)).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
  });
});

/** Two of three members: neither of them can be elected without the other's vote. */
describe('a corrupt node whose vote is needed', () => {
  it('fetches its lost entries from the only other running node, so that the two can elect a leader', async () => {
    await using cluster = await TestCluster.start(three, promoting);
    for (let i = 0; i < 9; i++) await (await cluster.leader()).apply({ add: 1 });
    const leader = await cluster.leader();
    const id = await harmed(cluster, harms['a log record in the middle flipped']!);
    await leader.stop({ graceful: false });
    const node = await cluster.start(id);
    expect((await node.apply({ add: 1 })).value).toBe(10);
  });

  it('prevents an election while the only other running node has compacted the lost entries, until the third node returns', async () => {
    await using cluster = await TestCluster.start(three, compacting);
    for (let i = 0; i < 50; i++) await (await cluster.leader()).apply({ add: 1 });
    const leader = await cluster.leader();
    await until(() => [...cluster.nodes.values()].every((node) => node.stats().firstLogIndex > 1));
    const id = await harmed(cluster, harmsOfSnapshots['bytes of the snapshot flipped']!);
    await leader.stop({ graceful: false });
    const node = await cluster.start(id);
    await expect(node.apply({ add: 1 }, { timeoutMs: 5_000 })).rejects.toMatchObject({ code: 'RAFT_ELECTION_TIMEOUT' });
    await cluster.start(leader.nodeId);
    expect((await node.apply({ add: 1 })).value).toBe(51);
  });
});
