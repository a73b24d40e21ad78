import { describe, expect, it } from 'vitest';
import { memoryTransport, type StateMachine, type Transport } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';
import type { Add } from '../support/counter.js';

/** A slow state machine, whose query shows whether a change is in progress. */
class Stepwise implements StateMachine<Add, number, 'total', number> {
  changes = 0;
  private isWhole = true;

  apply(): Promise<number> {
    return this.change();
  }

  query(): number {
    return Number(this.isWhole);
  }

  async *snapshot(): AsyncGenerator<Uint8Array> {
    yield Buffer.from('x');
  }

  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    for await (const _ of snapshot);
    await this.change();
  }

  private async change(): Promise<number> {
    this.isWhole = false;
    this.changes++;
    await after(50);
    this.isWhole = true;
    return 0;
  }
}

const leased = { enableLeasedReads: true };

describe('a leased read', () => {
  it('is served by the leader alone, without any message', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], leased);
    const leader = await cluster.leader();
    await leader.apply({ add: 7 });
    expect((await leader.read('total', { consistency: 'lease' })).value).toBe(7);
    const follower = await cluster.follower();
    await expect(follower.read('total', { consistency: 'lease' })).rejects.toMatchObject({ code: 'RAFT_NOT_LEADER' });
  });

  it('of a leader that is cut off is not served past its lease', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], leased);
    const old = await cluster.leader();
    await old.apply({ add: 1 });
    cluster.network.isolate(old.nodeId);
    await until(() => [...cluster.nodes.values()].some((node) => node !== old && node.isLeader));
    const answer = old.read('total', { consistency: 'lease', timeoutMs: 50 });
    await expect(answer).rejects.toMatchObject({ retryable: true });
  });

  it('returns no result if the lease ends while the query runs', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], leased);
    const old = await cluster.leader();
    await old.apply({ add: 1 });
    let answer = (_: number): void => {};
    cluster.machine(old.nodeId).query = () => new Promise<number>((resolve) => (answer = resolve)) as never;
    const read = old.read('total', { consistency: 'lease', timeoutMs: 2_000 });
    cluster.network.isolate(old.nodeId);
    await until(() => [...cluster.nodes.values()].some((node) => node !== old && node.isLeader));
    answer(1);
    await expect(read).rejects.toMatchObject({ retryable: true });
  });

  it("must be enabled in the node's options", async () => {
    await using cluster = await TestCluster.start(['a']);
    const leader = await cluster.leader();
    await expect(leader.read('total', { consistency: 'lease' })).rejects.toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
  });

  it('cannot be configured with a leaderStickinessMs that is shorter than leaderLeaseTimeoutMs', () => {
    const cluster = new TestCluster(['a'], leased);
    expect(() => cluster.make('a', { leaderStickinessMs: 50, leaderLeaseTimeoutMs: 90 })).toThrow(/leaderStickinessMs/);
  });
});

/** Every message takes this long. */
function slow(transport: Transport, delayMs: number): Transport {
  return { ...transport, send: (to, message) => void clock.setTimer(() => transport.send(to, message), delayMs) };
}

describe('a linearizable read', () => {
  it('is answered on every node even if responses take longer than a few heartbeats', async () => {
    const ids = ['a', 'b', 'c'];
    await using cluster = new TestCluster(ids);
    const transportOf = (id: string): Transport =>
      slow(memoryTransport({ network: cluster.network, port: addressOf(id).port }), 40);
    await Promise.all(ids.map((id) => cluster.start(id, { transport: transportOf(id) })));
    await (await cluster.leader()).apply({ add: 3 });
    const answers = await Promise.all(ids.map((id) => cluster.node(id).read('total', { timeoutMs: 2_000 })));
    expect(answers.map(({ value }) => value)).toEqual([3, 3, 3]);
  });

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

describe('a bounded read', () => {
  it("is answered by a follower, even a partitioned one, while the follower's state is within maxStalenessMs", async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    const follower = await cluster.follower();
    const bounded = { consistency: 'bounded', maxStalenessMs: 5_000 } as const;
    expect((await follower.read('total', bounded)).value).toBe(1);
    cluster.network.isolate(follower.nodeId);
    await leader.apply({ add: 1 });
    expect((await follower.read('total', bounded)).value).toBe(1);
  });

  it('is rejected when the last contact with the leader is too old', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const follower = await cluster.follower();
    await follower.read('total');
    cluster.network.isolate(follower.nodeId);
    await after(1_001);
    const bounded = { consistency: 'bounded', maxStalenessMs: 1_000, timeoutMs: 80 } as const;
    await expect(follower.read('total', bounded)).rejects.toMatchObject({ code: 'RAFT_STALE_READ' });
  });

  it('is rejected if the node cannot determine how stale its state is', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const follower = await cluster.follower();
    cluster.network.isolate(follower.nodeId);
    const bounded = { consistency: 'bounded', maxStalenessMs: 10, timeoutMs: 80 } as const;
    await expect(follower.read('total', bounded)).rejects.toMatchObject({ code: 'RAFT_STALE_READ', retryable: true });
  });
});

describe('on a node that applies slowly', () => {
  type Node = Awaited<ReturnType<TestCluster['leader']>>;

  const reads: readonly [what: string, onLeader: boolean, read: (node: Node) => Promise<{ value: number }>][] = [
    ['a leased read', true, (node) => node.read('total', { consistency: 'lease' })],
    ['a read with an index of one’s own', false, (node) => node.read('total', { minIndex: 1 })],
    [
      'a bounded read after another one',
      false,
      async (node) => {
        void node.read('total');
        await after(20);
        return node.read('total', { consistency: 'bounded' });
      },
    ],
  ];

  it.each(reads)('%s sees the writes that another node has acknowledged', async (_, onLeader, read) => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], leased);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await follower.apply({ add: 1 });
    const [slow, quick] = onLeader ? [leader, follower] : [follower, leader];
    const machine = cluster.machine(slow.nodeId);
    const apply = machine.apply.bind(machine);
    machine.apply = ((entry: never) => after(50).then(() => apply(entry))) as never;
    await quick.applyMany([{ add: 1 }, { add: 1 }, { add: 1 }]);
    expect((await read(slow)).value).toBe(4);
  });
});

describe('a local read', () => {
  it('needs no other node, and can wait for a given index', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    const { index } = await leader.apply({ add: 3 });
    expect((await follower.read('total', { consistency: 'local', minIndex: index })).value).toBe(3);
    cluster.network.isolate(follower.nodeId);
    expect((await follower.read('total', { consistency: 'local' })).value).toBe(3);
    const late = follower.read('total', { consistency: 'local', minIndex: index + 100, timeoutMs: 30 });
    await expect(late).rejects.toMatchObject({ code: 'RAFT_TIMEOUT', retryable: true });
  });
});

describe('a state machine that applies asynchronously', () => {
  const local = { consistency: 'local' } as const;

  it('is not queried in the middle of a command', async () => {
    await using cluster = new TestCluster(['a']);
    const stateMachine = new Stepwise();
    const node = await cluster.start('a', { stateMachine });
    const applying = Promise.all([node.apply({ add: 1 }), node.apply({ add: 1 })]);
    await until(() => stateMachine.changes === 1);
    expect((await node.read('total', local)).value).toBe(1);
    expect((await node.read('total')).value).toBe(1);
    await applying;
  });

  it('is not queried while it restores a snapshot', { tags: ['variant'] }, async () => {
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

it('a response comes with the index of the state that it was read from', async () => {
  await using cluster = await TestCluster.start(['a']);
  const node = await cluster.leader();
  const { index } = await node.apply({ add: 1 });
  let answer = (_: number): void => {};
  Object.assign(cluster.machine('a'), { query: () => new Promise<number>((resolve) => (answer = resolve)) });
  const read = node.read('total', { consistency: 'local' });
  const write = node.apply({ add: 1 });
  await until(() => node.stats().commitIndex > index);
  answer(1);
  expect(await read).toEqual({ value: 1, index });
  expect((await write).value).toBe(2);
});

describe('a state machine that does not answer', () => {
  it('does not keep a read from ending at its deadline, or when the node stops', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = await cluster.leader();
    Object.assign(cluster.machine('a'), { query: () => new Promise<never>(() => {}) });
    await expect(node.read('total', { timeoutMs: 30 })).rejects.toMatchObject({
      code: 'RAFT_TIMEOUT',
      retryable: true,
    });
    const pending = node.read('total', { timeoutMs: 60_000 });
    const settled = expect(pending).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
    await node.stop({ graceful: false });
    await settled;
  });
});

describe('a barrier', () => {
  it('resolves when everything before it is applied here', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await leader.apply({ add: 3 });
    const index = await follower.barrier();
    expect(follower.stats().lastApplied).toBeGreaterThanOrEqual(index);
    expect(cluster.machine(follower.nodeId).total).toBe(3);
  });
});

describe('a leadership task', () => {
  it('runs only on the leader, and its signal aborts when leadership ends', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    await cluster.leader();
    const running = new Map<string, number>();
    const overlaps: string[] = [];
    for (const node of cluster.nodes.values()) {
      node.onLeadership(async ({ signal, fencingToken }) => {
        if (running.size > 0) overlaps.push(node.nodeId);
        running.set(node.nodeId, fencingToken);
        await new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
        running.delete(node.nodeId);
      });
    }
    await until(() => running.size === 1);
    const first = await cluster.leader();
    const token = running.get(first.nodeId)!;
    expect(token).toBe(first.term);
    cluster.network.isolate(first.nodeId);
    await until(() => running.size === 1 && !running.has(first.nodeId));
    expect([...running.values()][0]).toBeGreaterThan(token);
    expect(overlaps).toEqual([]);
  });

  it('that throws transfers leadership', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    leader.onLeadership(() => Promise.reject(new Error('cannot work here')));
    await until(() => [...cluster.nodes.values()].some((node) => node !== leader && node.isLeader));
    expect(leader.isLeader).toBe(false);
  });

  it('that fails everywhere does not make leadership rotate endlessly', { tags: ['variant'] }, async () => {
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
    let atOnce = 0;
    let most = 0;
    let runs = 0;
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

it('a leadership task that throws ends leadership also when nobody can take over in time', async () => {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  const leader = await cluster.leader();
  await leader.apply({ add: 1 });
  for (const [id, storage] of cluster.storages) {
    const batch = storage.batch.bind(storage);
    if (id !== leader.nodeId) storage.batch = (...args) => after(1_000).then(() => batch(...args));
  }
  const applied = leader.apply({ add: 1 });
  await after(20);
  const stepDown = new Promise((resolve) => leader.once('leader.stepdown', ({ data }) => resolve(data)));
  leader.onLeadership(() => Promise.reject(new Error('cannot work here')));
  expect(await stepDown).toEqual({ reason: 'onLeadership failed' });
  await Promise.allSettled([applied]);
});

describe('a priority', () => {
  it('decides which node campaigns first', async () => {
    const ids = ['a', 'b', 'c'];
    for (let round = 0; round < 3; round++) {
      await using cluster = new TestCluster(ids, { priorityElection: true });
      await Promise.all(ids.map((id) => cluster.start(id, { priority: id === 'b' ? 100 : 0 })));
      const first = await cluster.leader();
      await first.apply({ add: 1 });
      if (first.nodeId === 'b') continue;
      await first.stop({ graceful: false });
      cluster.nodes.delete(first.nodeId);
      expect((await cluster.leader()).nodeId).toBe('b');
    }
  });
});
