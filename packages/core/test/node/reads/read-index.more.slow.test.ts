import { describe, expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { placeOf, TestCluster, until } from '../support/cluster.js';
import { Stepwise } from './read-index-setup.js';

describe('a linearizable read', () => {
  it('is not served by a leader that was replaced and does not know it', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { checkQuorum: false });
    const old = await cluster.leader();
    await old.apply({ add: 1 });
    cluster.network.isolate(old.nodeId);
    await until(() => [...cluster.nodes.values()].some((node) => node !== old && node.isLeader));
    const leader = [...cluster.nodes.values()].find((node) => node !== old && node.isLeader)!;
    expect((await leader.apply({ add: 1 })).value).toBe(2);
    expect(old.isLeader).toBe(true);
    await expect(old.read('total', { timeoutMs: 500 })).rejects.toMatchObject({
      code: 'RAFT_TIMEOUT',
      retryable: true,
    });
    cluster.network.heal();
    expect((await old.read('total')).value).toBe(2);
  });
});

describe('a state machine that applies asynchronously', () => {
  const local = { consistency: 'local' } as const;

  it('is not queried while it restores a snapshot', async () => {
    await using cluster = await TestCluster.start(['a'], { trailingLogs: 0, trailingBytes: 0 });
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    await leader.snapshot();
    const stateMachine = new Stepwise();
    const joining = await cluster.start('b', { peers: [], stateMachine });
    const added = leader.addNode(...placeOf('b'));
    await until(() => stateMachine.changes === 1);
    expect((await joining.read('total', local)).value).toBe(1);
    await added;
  });
});

describe('a leadership task', () => {
  it('that fails everywhere does not make leadership rotate endlessly', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    let runs = 0;
    const fail = (): Promise<void> => {
      runs++;
      return Promise.reject(new Error('the database is down'));
    };
    for (const node of cluster.nodes.values()) node.onLeadership(fail);
    const { term } = await cluster.leader();
    await after(10_000);
    expect(runs).toBeGreaterThanOrEqual(3);
    expect((await cluster.leader()).term - term).toBeLessThan(20);
  });

  it('is not restarted before it has finished', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    let [atOnce, most, runs] = [0, 0, 0];
    leader.onLeadership(async () => {
      most = Math.max(most, ++atOnce);
      runs++;
      await after(300);
      atOnce--;
    });
    for (let i = 0; i < 5; i++) {
      await after(20);
      cluster.network.isolate(leader.nodeId);
      await after(95);
      cluster.network.heal();
    }
    await after(2_000);
    expect(runs).toBeGreaterThan(0);
    expect(most).toBe(1);
  });
});
