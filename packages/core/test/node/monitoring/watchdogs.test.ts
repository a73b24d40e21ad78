import { describe, expect, it } from 'vitest';
import { memoryStorage, type Storage } from '../../../src/index.js';
import { after, clock as virtualClock } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';

/** Virtual time, in which `block` lets time pass without running a timer. */
function blockable() {
  let blockedMs = 0;
  const clock = {
    now: () => virtualClock.now() + blockedMs,
    wallNow: () => virtualClock.wallNow() + blockedMs,
    setTimer: virtualClock.setTimer.bind(virtualClock),
    defer: virtualClock.defer.bind(virtualClock),
  };
  return { clock, block: (ms) => (blockedMs += ms) };
}

describe('event loop blocked for three election timeouts', () => {
  it('makes the leader step down before it answers a leased read', async () => {
    const { clock, block } = blockable();
    const options = { clock, loopStallTimeoutMs: 300, enableLeasedReads: true };
    await using cluster = await TestCluster.start(['a'], options);
    const node = cluster.node('a');
    await until(() => node.isLeader);
    await node.apply({ add: 1 });
    const { term } = node;
    const stalled = new Promise((resolve) => node.once('loop.stalled', resolve));
    const stepDown = new Promise((resolve) => node.once('leader.stepdown', resolve));
    block(600);
    const read = node.read('total', { consistency: 'lease', timeoutMs: 60_000 });
    expect(node.isLeader).toBe(false);
    expect(await stalled).toMatchObject({ data: { blockedMs: expect.any(Number) } });
    expect(await stepDown).toMatchObject({ data: { reason: 'its event loop was blocked' } });
    expect((await read).value).toBe(1);
    expect(node.term).toBeGreaterThan(term);
  });

  it('is reported by a follower too', async () => {
    const { clock, block } = blockable();
    const node = await new TestCluster(['a', 'b'], { clock, loopStallTimeoutMs: 100 }).start('a');
    const stalled = new Promise((resolve) => node.once('loop.stalled', resolve));
    block(200);
    await stalled;
    await node.stop();
  });
});

describe('a storage that hangs', () => {
  it('is reported by a follower, once for each write', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    let told = 0;
    follower.on('storage.stalled', () => told++);
    const storage = cluster.storages.get(follower.nodeId)!;
    const { batch } = storage;
    let release = (): void => {};
    storage.batch = (...args) =>
      new Promise<void>((resolve) => (release = resolve)).then(() => batch.apply(storage, args));
    await leader.apply({ add: 1 });
    await until(() => told > 0);
    expect(follower.why()).toContain('cannot write: a storage write has been pending');
    await after(2_000);
    expect(told).toBe(1);
    storage.batch = batch;
    release();
    await until(() => cluster.machine(follower.nodeId).total === 1);
  });
});

describe('maxMemoryBytes', () => {
  const limits = { maxMemoryBytes: 200_000, logCacheBytes: 0, maxAppendBytes: 5_000 };
  const padded = { add: 1, pad: 'x'.repeat(1_000) };

  it('rejects proposals before it is reached, and takes them again when there is room', async () => {
    const storage = memoryStorage();
    await using cluster = await TestCluster.start(['a'], { ...limits, storage });
    const node = cluster.node('a');
    await until(() => node.isLeader);
    const release = hold(storage);
    const settled = Promise.allSettled(Array.from({ length: 400 }, () => node.apply(padded)));
    expect(node.stats().memoryBytes).toBeGreaterThan(150_000);
    release();
    const refused = (await settled).filter(({ status }) => status === 'rejected');
    expect(refused.length).toBeGreaterThan(200);
    expect(refused[0]).toMatchObject({ reason: { code: 'RAFT_OVERLOADED', retryable: true } });
    await until(() => node.stats().memoryBytes < 10_000);
    await node.apply({ add: 1 });
  });

  it("makes the node's health degraded when it is exceeded", async () => {
    const storage = memoryStorage();
    await using cluster = await TestCluster.start(['a'], { ...limits, storage, healthCheckIntervalMs: 0 });
    const node = cluster.node('a');
    await until(() => node.isLeader);
    const memory = async () => (await node.healthCheck()).checks.find(({ name }) => name === 'memory');
    expect(await memory()).toMatchObject({ level: 'healthy' });
    const release = hold(storage);
    const settled = Promise.allSettled(Array.from({ length: 50 }, () => node.apply(padded)));
    await node.updateConfig({ maxMemoryBytes: 20_000 });
    expect(await memory()).toMatchObject({ level: 'degraded', message: expect.stringContaining('KiB') });
    release();
    await settled;
  });
});

/** Writes wait until they are released. */
function hold(storage: Storage): () => void {
  const { batch } = storage;
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  storage.batch = (...args) => released.then(() => batch.apply(storage, args));
  return () => {
    storage.batch = batch;
    release();
  };
}
