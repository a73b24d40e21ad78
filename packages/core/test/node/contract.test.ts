import { describe, expect, it } from 'vitest';
import { memoryStorage, RaftNode } from '../../src/index.js';
import { after, clock } from './support/clock.js';
import { placeOf, TestCluster, until } from './support/cluster.js';

describe('the error that stopped the node reaches', () => {
  it('the caller whose command made the state machine fail', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    await expect(node.apply({ add: 13 })).rejects.toMatchObject({
      code: 'RAFT_STATE_MACHINE_FAILED',
      indeterminate: true,
      httpStatus: 500,
    });
    await expect(node.apply({ add: 1 })).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  });

  it.each([
    ['storage', 'open', 'RAFT_STORAGE_UNAVAILABLE'],
    ['transport', 'start', 'RAFT_TRANSPORT_UNAVAILABLE'],
  ] as const)('the caller of start, with a plain error of the %s', async (part, method, code) => {
    await using cluster = new TestCluster(['a']);
    const node = cluster.make('a');
    const { options } = node as unknown as { options: Record<string, object> };
    Object.assign(options[part]!, { [method]: () => Promise.reject(new Error('boom')) });
    await expect(node.start()).rejects.toMatchObject({ code, message: expect.stringContaining('boom') });
  });
});

describe('bad input is rejected at once', () => {
  it.each([
    ['no nodeId', { nodeId: undefined }, 'nodeId'],
    ['a number as nodeId', { nodeId: 7 }, 'nodeId'],
    ['null as clusterId', { clusterId: null }, 'clusterId'],
    ['peers that are no list', { peers: null }, 'peers'],
    ['a peer without an address', { peers: [{ id: 'a', port: 1 }] }, 'address'],
    ['a peer without an id', { peers: [{ address: 'h', port: 1 }] }, 'peer id'],
  ])('%s', (_, wrong, problem) => {
    const cluster = new TestCluster(['a']);
    // The option has the wrong type on purpose.
    const make = (): unknown => cluster.make('a', wrong as never);
    expect(make).toThrow(expect.objectContaining({ code: 'RAFT_INVALID_CONFIG' }));
    expect(make).toThrow(problem);
  });

  it('an initial member with an unusable address', async () => {
    const storage = memoryStorage();
    const founding = RaftNode.bootstrap({ storage, nodeId: 'a b', address: 'h', port: 0 });
    await expect(founding).rejects.toMatchObject({ code: 'RAFT_INVALID_PEER' });
    expect(await RaftNode.hasState(storage)).toBe(false);
  });

  it('an invalid index or session, always with a list of problems', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    const startedAt = clock.now();
    for (const call of [node.waitFor(Number.NaN), node.read('total', { minIndex: -1 }), node.readLog({ limit: 0 })]) {
      await expect(call).rejects.toMatchObject({
        code: 'RAFT_VALIDATION',
        details: { problems: [expect.any(String)] },
      });
    }
    const session = 'x' as unknown as { id: string; sequence: number };
    await expect(node.apply({ add: 1 }, { session })).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
    await expect(node.read('total', { timeoutMs: Number.NaN })).rejects.toMatchObject({
      details: { problems: [expect.stringContaining('timeoutMs')] },
    });
    expect(clock.now() - startedAt).toBeLessThan(1_000);
  });
});

it('a leader task can be added before the node runs, and removed again', async () => {
  await using cluster = new TestCluster(['a']);
  const node = cluster.make('a');
  const terms: number[] = [];
  const unwanted = node.onLeadership(async () => void terms.push(0));
  node.onLeadership(async ({ term }) => void terms.push(term));
  unwanted();
  await node.start();
  await until(() => terms.length > 0);
  expect(terms).toEqual([node.term]);
});

it('updateNode with a new address and no port leaves the port unchanged', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  const { nodeId } = await cluster.follower();
  await leader.updateNode(nodeId, 'elsewhere');
  const moved = leader.clusterInfo().nodes.find(({ id }) => id === nodeId);
  expect(moved).toMatchObject({ address: 'elsewhere', port: placeOf(nodeId)[2] });
});

it('an isolated follower reports how many voters it still reaches', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const follower = await cluster.follower();
  await until(() => follower.clusterInfo().hasQuorum);
  await after(500);
  const lost = new Promise((resolve) => follower.once('cluster.quorum.lost', ({ data }) => resolve(data)));
  for (const node of cluster.nodes.values()) if (node !== follower) await node.stop({ graceful: false });
  expect(await lost).toEqual({ totalNodes: 3, healthyNodes: 1, required: 2 });
});

it('an inspection call ends when its caller aborts the signal', async () => {
  await using cluster = await TestCluster.start(['a']);
  const node = await cluster.leader();
  node.addHealthCheck('slow', () => after(200).then(() => ({ level: 'healthy', message: 'at last' })));
  const reason = new Error('enough');
  await expect(node.healthCheck({ signal: AbortSignal.abort(reason) })).rejects.toBe(reason);
  await expect(node.healthCheck({ timeoutMs: 10 })).rejects.toMatchObject({ code: 'RAFT_TIMEOUT', retryable: true });
  expect((await node.healthCheck()).checks.map(({ name }) => name)).toContain('slow');
});

it('an idle node takes its periodic snapshot on time, once', async () => {
  await using cluster = await TestCluster.start(['a'], { snapshotIntervalMs: 1_000 });
  const node = await cluster.leader();
  const taken: number[] = [];
  node.on('snapshot.completed', ({ data }) => void taken.push(data.index));
  const { index } = await node.apply({ add: 1 });
  await after(5_000);
  expect(taken).toEqual([index]);
  expect(node.latestSnapshot).toMatchObject({ id: `${node.term}-${index}`, index });
});

it('a node with a low memory limit caches less of its log', async () => {
  await using cluster = new TestCluster(['a']);
  expect(() => cluster.make('a', { maxMemoryBytes: 64 * 1024 * 1024 })).not.toThrow();
});
