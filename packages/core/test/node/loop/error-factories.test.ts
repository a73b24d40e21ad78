import type { CallResponse } from '@raft/base';
import { describe, expect, it } from 'vitest';
import { standIn } from '../../../../../tooling/vitest/stand-in.ts';
import {
  isNoLeaderError,
  isStaleTermError,
  type Logger,
  memoryStorage,
  NoLeaderError,
  StaleTermError,
  silentLogger,
  TimeoutError,
} from '../../../src/index.js';
import { LeaderRpc } from '../../../src/node/leadership/leader-rpc.js';
import { capabilities } from '../support/capabilities.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';
import { contextWith } from '../support/context.js';
import { Counter } from '../support/counter.js';

describe('without a leader', () => {
  it('a leader-only operation is rejected at once if it may not be forwarded', async () => {
    await using cluster = new TestCluster(['a', 'b', 'c'], { enableLeasedReads: true });
    const node = await cluster.start('a');
    const rejections = [node.apply({ add: 1 }, { forward: false }), node.read('total', { consistency: 'lease' })];
    for (const outcome of await Promise.allSettled(rejections)) {
      expect(outcome).toMatchObject({ status: 'rejected', reason: { code: 'RAFT_NO_LEADER', retryable: true } });
      const { reason } = outcome as PromiseRejectedResult;
      expect(reason).toBeInstanceOf(NoLeaderError);
      expect(isNoLeaderError(reason)).toBe(true);
    }
  });

  it.each([
    ['belongs to no cluster', { peers: [] }],
    ['waits for the others', {}],
  ])('a node that %s rejects a snapshot request, without reporting a failed snapshot', async (_, overrides) => {
    await using cluster = new TestCluster(['a', 'b', 'c'], overrides);
    const node = await cluster.start('a');
    const failures: string[] = [];
    node.on('snapshot.failed', ({ data }) => failures.push(data.error));
    const rejection = { code: 'RAFT_NO_LEADER', retryable: true, httpStatus: 503 };
    await expect(node.snapshot()).rejects.toMatchObject(rejection);
    await expect(node.backup({ consistency: 'local' }).next()).rejects.toMatchObject(rejection);
    expect(failures).toEqual([]);
  });
});

it('a snapshot that is abandoned because the node stops is not reported as failed', async () => {
  const errors: string[] = [];
  const logger: Logger = { ...silentLogger, error: (_, message) => void errors.push(message), child: () => logger };
  await using cluster = await TestCluster.start(['a'], { logger, snapshotChunkBytes: 1_024 });
  const node = await cluster.leader();
  await node.apply({ add: 1 });
  const failures: string[] = [];
  node.on('snapshot.failed', ({ data }) => failures.push(data.error));
  let stopped: Promise<void> | undefined;
  cluster.machine('a').snapshot = async function* () {
    while (stopped === undefined || node.state === 'running') {
      yield Buffer.alloc(4_096);
      stopped ??= node.stop({ graceful: false });
    }
    yield Buffer.alloc(4_096);
  };
  await expect(node.snapshot()).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  await stopped;
  expect([failures, errors]).toEqual([[], []]);
});

describe('a request to the leader of a term that is over', () => {
  it('is rejected, because it was not meant for the current leader', () => {
    const sent: CallResponse[] = [];
    const calls = new LeaderRpc(
      contextWith({
        capabilities,
        replica: { term: 5, leadership: {}, wasRemoved: () => false },
        transport: { send: (_: string, message: CallResponse) => sent.push(message) },
        methods: { transferLeadership: () => Promise.reject(new Error('was done')) },
      }),
    );
    const body = JSON.stringify({ args: {}, timeoutMs: 1_000, term: 3 });
    calls.serve({ id: 'b', incarnation: '' }, { type: 'callRequest', id: 1, method: 'transferLeadership', body });
    const error = StaleTermError.fromJSON(JSON.parse(sent[0]!.error));
    expect(error).toBeInstanceOf(StaleTermError);
    expect(isStaleTermError(error)).toBe(true);
    expect(error).toMatchObject({ code: 'RAFT_STALE_TERM', currentTerm: 5, receivedTerm: 3, retryable: false });
  });
});

describe('a transfer of leadership', () => {
  it('needs another reachable voter', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { checkQuorum: false });
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    cluster.network.isolate(leader.nodeId);
    await until(() => leader.clusterInfo().activeNodes === 1);
    await expect(leader.transferLeadership()).rejects.toMatchObject({ code: 'RAFT_NO_AVAILABLE_PEERS' });
  });

  it('blocks other transfers and membership changes until it has ended', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    const [first, second] = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId);
    cluster.network.isolate(first!);
    const transfer = leader.transferLeadership(first).catch((error: unknown) => error);
    await until(() => leader.why().includes('transferring leadership'));
    const busy = { code: 'RAFT_TRANSFER_IN_PROGRESS', retryable: true };
    await expect(leader.transferLeadership(second)).rejects.toMatchObject(busy);
    await expect(leader.demoteNode(second!)).rejects.toMatchObject(busy);
    expect(await transfer).toMatchObject({ code: 'RAFT_TRANSFER_FAILED' });
    expect(await leader.transferLeadership(second)).toMatchObject({ leader: second });
  });
});

describe('a new member', () => {
  it('that never catches up is not promoted, and the call times out', async () => {
    await using cluster = await TestCluster.start(['a']);
    await using _ = await standIn(cluster.network, addressOf('d'));
    const added = cluster.node('a').addNode(...placeOf('d'), { timeoutMs: 500 });
    await expect(added).rejects.toMatchObject({ code: 'RAFT_CATCH_UP_TIMEOUT', details: { lag: expect.any(Number) } });
  });
});

describe('a node', () => {
  it('does not start with a log that does not belong to its state machine', async () => {
    const machine = Object.assign(new Counter(), { lastApplied: () => 7 });
    await using cluster = new TestCluster(['a'], { stateMachine: machine });
    await expect(cluster.start('a')).rejects.toMatchObject({ code: 'RAFT_LOG_INCONSISTENT', fatal: true });
  });

  it('lists its log entries, and reports compacted ones', async () => {
    await using cluster = await TestCluster.start(['a'], { trailingLogs: 0, trailingBytes: 0 });
    const node = cluster.node('a');
    for (let i = 0; i < 5; i++) await node.apply({ add: 1 });
    expect((await node.readLog({ from: 2, limit: 3 })).map(({ index }) => index)).toEqual([2, 3, 4]);
    await expect(node.readLog({ limit: 0 })).rejects.toMatchObject({ code: 'RAFT_VALIDATION' });
    await node.snapshot();
    await until(() => node.stats().firstLogIndex > 2);
    const { firstLogIndex: firstIndex } = node.stats();
    await expect(node.readLog({ from: 2 })).rejects.toMatchObject({ code: 'RAFT_COMPACTED', details: { firstIndex } });
  });

  it('compacts its storage, and reports a failure', async () => {
    const storage = memoryStorage();
    await using cluster = await TestCluster.start(['a'], { storage });
    const node = cluster.node('a');
    await node.compact();
    let compacted = 0;
    storage.compact = async () => {
      if (compacted++ > 0) throw new Error('no room for the copy');
    };
    await node.compact();
    expect(compacted).toBe(1);
    await expect(node.compact()).rejects.toMatchObject({
      code: 'RAFT_COMPACTION_FAILED',
      message: expect.stringContaining('no room for the copy'),
      retryable: true,
    });
  });

  it('rejects a command that times out with an error that is an instance of TimeoutError, and not of NoLeaderError', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    cluster.network.isolate(leader.nodeId);
    const error = await leader.apply({ add: 1 }, { timeoutMs: 50 }).catch((reason: unknown) => reason);
    expect(error).toBeInstanceOf(TimeoutError);
    expect(error).not.toBeInstanceOf(NoLeaderError);
  });
});
