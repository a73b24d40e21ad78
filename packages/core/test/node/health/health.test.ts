import { describe, expect, it } from 'vitest';
import { memoryStorage } from '../../../src/index.js';
import { TestCluster, until } from '../support/cluster.js';

const names = ['raft-node', 'quorum', 'storage', 'transport', 'replication-lag', 'event-loop', 'clock', 'memory'];

describe('the health of a node', () => {
  it('consists of the results of its checks, each with a message', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    await until(() => leader.stats().healthyNodes === 3 && leader.clusterInfo().nodes.every(({ version }) => version));
    const health = await leader.healthCheck();
    expect(health).toMatchObject({ healthy: true, leader: leader.nodeId, hasQuorum: true, totalNodes: 3 });
    expect(health.checks.map(({ name }) => name).sort()).toEqual([...names].sort());
    for (const check of health.checks) {
      expect(check.message.length).toBeGreaterThan(10);
      expect(check.healthy).toBe(check.level !== 'unhealthy');
      expect(check.durationMs).toBeGreaterThanOrEqual(0);
    }
    expect(leader.health()).toEqual(health);
    expect(health.lastCheck).toBeGreaterThanOrEqual(leader.stats().startedAt);
  });

  it('is checked periodically, and follows changes', async () => {
    await using cluster = new TestCluster(['a', 'b', 'c'], { healthCheckIntervalMs: 10 });
    const node = await cluster.start('a');
    await until(() => node.health().status === 'unhealthy');
    expect(node.health()).toMatchObject({ healthy: false, hasQuorum: false });
    await Promise.all([cluster.start('b'), cluster.start('c')]);
    await until(() => node.health().healthy);
    expect(node.health().hasQuorum).toBe(true);
  });

  it('a node that is not running is unhealthy, and gives the reason', async () => {
    await using cluster = new TestCluster(['a']);
    const node = cluster.make('a');
    expect(node.health()).toMatchObject({ healthy: false, checks: [{ message: expect.stringContaining('start()') }] });
    await node.start();
    await until(() => node.isLeader);
    expect((await node.healthCheck()).healthy).toBe(true);
    await node.stop();
    expect(await node.healthCheck()).toMatchObject({ healthy: false, status: 'unhealthy' });
  });

  it('includes custom checks, which cannot block or break it', async () => {
    await using cluster = new TestCluster(['a'], { healthCheckTimeoutMs: 20, healthCheckIntervalMs: 0 });
    const node = await cluster.start('a');
    await until(() => node.isLeader);
    let aborted = false;
    const remove = [
      node.addHealthCheck('hangs', ({ signal }) => {
        signal.addEventListener('abort', () => (aborted = true));
        return new Promise(() => {});
      }),
      node.addHealthCheck('throws', () => {
        throw new Error('no printer');
      }),
      node.addHealthCheck('says nothing', () => null),
      node.addHealthCheck('says not even that', (() => {}) as unknown as () => null),
    ];
    const { checks, status } = await node.healthCheck();
    expect(status).toBe('degraded');
    expect(aborted).toBe(true);
    const find = (name: string) => checks.find((check) => check.name === name);
    expect(find('hangs')).toMatchObject({ healthy: false, message: expect.stringContaining('20 ms') });
    expect(find('throws')).toMatchObject({ level: 'unhealthy', message: 'no printer' });
    expect([find('says nothing'), find('says not even that')]).toEqual([undefined, undefined]);
    for (const one of remove) one();
    expect((await node.healthCheck()).checks.map(({ name }) => name)).not.toContain('throws');
  });
});

describe('the storage check', () => {
  it('writes, reads and removes a record, and is unhealthy if it reads different data', async () => {
    const storage = memoryStorage();
    await using cluster = new TestCluster(['a'], { storage, healthCheckIntervalMs: 0 });
    const node = await cluster.start('a');
    await until(() => node.isLeader);
    const storageCheck = async () => (await node.healthCheck()).checks.find(({ name }) => name === 'storage')!;
    expect(await storageCheck()).toMatchObject({ level: 'healthy' });
    expect(await storage.get(Buffer.from('c'))).toBeUndefined();
    const { get } = storage;
    storage.get = async () => Buffer.from('something else');
    expect(await storageCheck()).toMatchObject({
      level: 'unhealthy',
      message: expect.stringContaining('different data'),
    });
    storage.get = get;
    expect(await storageCheck()).toMatchObject({ level: 'healthy' });
  });

  it('stops the node when a write fails, instead of retrying the write', async () => {
    const storage = memoryStorage();
    await using cluster = new TestCluster(['a'], { storage, healthCheckIntervalMs: 0 });
    const node = await cluster.start('a');
    await until(() => node.isLeader);
    storage.set = () => Promise.reject(new Error('EIO'));
    await node.healthCheck();
    await until(() => node.state === 'failed');
    expect(node.failure).toMatchObject({ code: 'RAFT_STORAGE_FAILED' });
  });

  it('says that writes are not synced', async () => {
    await using cluster = await TestCluster.start(['a'], { syncWrites: false });
    const { checks } = await cluster.node('a').healthCheck();
    expect(checks.find(({ name }) => name === 'storage')).toMatchObject({ level: 'degraded' });
  });
});
