import { describe, expect, it } from 'vitest';
import { MemoryNetwork, memoryTransport, type RaftEvent, type RaftNodeOptions } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { placeOf, TestCluster, until } from '../support/cluster.js';
import type { Add } from '../support/counter.js';

type Options = Partial<RaftNodeOptions<Add, number, 'total', number>>;

describe('enableReadIndex: false', () => {
  it('makes a linearizable read append an entry, and see all earlier writes', async () => {
    for (const enableReadIndex of [true, false]) {
      await using cluster = await TestCluster.start(['a', 'b', 'c'], { enableReadIndex });
      const leader = await cluster.leader();
      const follower = await cluster.follower();
      await leader.apply({ add: 5 });
      const before = leader.stats().lastLogIndex;
      expect((await follower.read('total')).value).toBe(5);
      expect(leader.stats().lastLogIndex - before).toBe(enableReadIndex ? 0 : 1);
    }
  });
});

describe('silentEvents', () => {
  it('are hidden from listeners, unlike other events', async () => {
    await using cluster = new TestCluster(['a'], { silentEvents: ['role.changed', 'leader.elected'] });
    const node = cluster.make('a');
    const seen: RaftEvent['type'][] = [];
    for (const type of ['role.changed', 'leader.elected', 'node.started', 'log.committed'] as const) {
      node.on(type, () => seen.push(type));
    }
    await node.start();
    await node.apply({ add: 1 });
    expect(new Set(seen)).toEqual(new Set(['node.started', 'log.committed']));
  });

  it('still reach observers, so metrics do not depend on listeners', async () => {
    const seen = new Set<RaftEvent['type']>();
    await using cluster = new TestCluster(['a'], { silentEvents: ['leader.elected'] });
    const node = cluster.make('a', { observer: { happened: ({ type }) => seen.add(type) } });
    await node.start();
    await node.apply({ add: 1 });
    expect([...seen]).toEqual(expect.arrayContaining(['leader.elected', 'log.committed']));
  });
});

describe('a transport with a low message size limit', () => {
  it('is rejected if a command, a batch or a snapshot chunk would not fit', () => {
    const transport = { ...memoryTransport({ network: new MemoryNetwork(), port: 1 }), maxMessageBytes: 300_000 };
    const fitting = { maxCommandBytes: 200_000, maxAppendBytes: 200_000, snapshotChunkBytes: 200_000 };
    expect(new TestCluster(['a']).make('a', { transport, ...fitting }).state).toBe('created');
    for (const name of Object.keys(fitting)) {
      const make = (): unknown => new TestCluster(['a']).make('a', { transport, ...fitting, [name]: 250_000 });
      expect(make).toThrow(`${name} 250000 needs a transport with maxMessageBytes of at least 315536, not 300000`);
    }
  });
});

describe('stepDownOnRemove', () => {
  /** How long the others are without a leader after theirs was removed. */
  async function vacancy(stepDownOnRemove: boolean): Promise<number> {
    const timing = { electionTimeoutMinMs: 5_000, electionTimeoutMaxMs: 6_000 };
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { stepDownOnRemove, ...timing });
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    await leader.removeNode(leader.nodeId);
    const removedAt = clock.now();
    const others = [...cluster.nodes.values()].filter((node) => node !== leader);
    await until(() => others.some((node) => node.isLeader));
    return clock.now() - removedAt;
  }

  it('lets the others elect a leader without waiting for their election timeout', async () => {
    expect(await vacancy(true)).toBeLessThan(1_000);
    expect(await vacancy(false)).toBeGreaterThan(4_000);
  });
});

describe('maxBatchDelayMs', () => {
  it('batches the commands that arrive during the delay into one write', async () => {
    for (const [maxBatchDelayMs, entries] of [
      [0, 1],
      [20, 3],
    ] as const) {
      await using cluster = await TestCluster.start(['a'], { maxBatchDelayMs });
      const leader = await cluster.leader();
      await leader.apply({ add: 1 });
      const writes: number[] = [];
      leader.on('log.appended', ({ data }) => writes.push(data.to - data.from + 1));
      const calls = [1, 2, 3].map(async (add) => {
        await after(add);
        return leader.apply({ add });
      });
      await Promise.all(calls);
      expect(Math.max(...writes)).toBe(entries);
    }
  });
});

describe('snapshotTimeoutMs', () => {
  it("ends the caller's wait, while the snapshot continues", async () => {
    await using cluster = await TestCluster.start(['a'], { snapshotTimeoutMs: 50 });
    const node = await cluster.leader();
    await node.apply({ add: 1 });
    let finish = (): void => {};
    cluster.machine('a').snapshot = async function* () {
      await new Promise<void>((resolve) => {
        finish = resolve;
      });
      yield Buffer.from('1');
    };
    const startedAt = clock.now();
    await expect(node.snapshot()).rejects.toMatchObject({ code: 'RAFT_TIMEOUT', retryable: true });
    expect(clock.now() - startedAt).toBe(50);
    finish();
    expect((await node.snapshot({ timeoutMs: 1_000 })).index).toBeGreaterThan(0);
  });
});

describe('a node that needs a snapshot', () => {
  /** How long it takes to send a snapshot in ten chunks of 64 bytes to a new member. */
  async function transfer(options: Options): Promise<number> {
    const settings = { snapshotChunkBytes: 64, trailingLogs: 0, stabilizationTimeMs: 0, ...options };
    await using cluster = await TestCluster.start(['a'], settings);
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    cluster.machine('a').snapshot = async function* () {
      yield Buffer.from('1'.padStart(640, ' '));
    };
    await leader.snapshot();
    await cluster.start('b', { peers: [] });
    const startedAt = clock.now();
    await leader.addNode(...placeOf('b'));
    return clock.now() - startedAt;
  }

  it('is sent no more bytes per second than snapshotBytesPerSecond, however long that takes', async () => {
    expect(await transfer({})).toBeLessThan(1_000);
    const slow = await transfer({ snapshotBytesPerSecond: 32 });
    expect(slow).toBeGreaterThan(17_000);
    expect(slow).toBeLessThan(25_000);
  });
});

describe('compactionIntervalMs', () => {
  /** Entries left some time after a snapshot that was taken while a follower was a moment behind. */
  async function entriesLeft(compactionIntervalMs: number): Promise<number> {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { compactionIntervalMs, trailingLogs: 0 });
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await leader.apply({ add: 1 });
    cluster.network.isolate(follower.nodeId);
    for (let i = 0; i < 10; i++) await leader.apply({ add: 1 });
    await leader.snapshot();
    cluster.network.heal();
    await after(5_000);
    return leader.stats().logEntries;
  }

  it('compacts the entries that were kept for a lagging follower, and 0 turns compaction off', async () => {
    expect(await entriesLeft(1_000)).toBe(0);
    expect(await entriesLeft(3_600_000)).toBeGreaterThan(5);
    expect(await entriesLeft(0)).toBeGreaterThan(10);
  });
});
