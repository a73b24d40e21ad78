import type { RaftConfig } from '@raft/config';
import { memoryStorage, type RaftNode } from '@raft/core';
import { expect } from 'vitest';
import { Sum } from '../../../../tooling/vitest/sum.ts';
import { after, Cluster, clock, until } from '../support/cluster.js';
import { outcomeOf } from '../support/outcome.js';
import { WatchedStorage } from '../support/watched-storage.js';
import { handedOn, type Observations } from './observation.js';

/** Nodes that have a leader. */
async function formed(raft: RaftConfig, size = 3, advanced = {}): Promise<Cluster> {
  const cluster = await Cluster.of(size, { raft, advanced });
  await cluster.leader();
  return cluster;
}

/** How long the others wait for a lost leader before one of them asks for votes, when every random draw is `draw`. */
async function patience(raft: RaftConfig, draw: number): Promise<number> {
  const { network, leader } = await Cluster.of(3, { raft }, { random: () => draw }).then(async (cluster) => ({
    network: cluster.network,
    leader: await cluster.leader(),
  }));
  await after(500);
  const start = clock.now();
  network.isolate(leader.nodeId);
  const isFirst = ({ at, message }: { at: number; message: { type: string } }) =>
    at > start && message.type === 'voteRequest';
  await until(() => network.sent.some(isFirst));
  return network.sent.find(isFirst)!.at - start;
}

/** The index of the latest snapshot after ten writes and some time. */
async function snapshotAfter(raft: RaftConfig): Promise<number> {
  const cluster = await formed(raft, 1);
  const node = await cluster.leader();
  for (let i = 0; i < 10; i++) await node.apply(i);
  await after(1_000);
  await node.apply(0);
  await after(10);
  return node.stats().snapshotIndex;
}

/** How many entries are left behind a snapshot of a hundred. */
async function leftAfterSnapshot(raft: RaftConfig): Promise<number> {
  const node = await (await formed(raft, 1)).leader();
  await node.applyMany(Array.from({ length: 100 }, () => 1));
  await node.snapshot();
  await after(10);
  return node.stats().logEntries;
}

/** The entries and bytes of each message that brings a follower up to date after it has missed fifty writes. */
async function catchUp(raft: RaftConfig): Promise<{ entries: number; bytes: number }[]> {
  const cluster = await formed(raft);
  const leader = await cluster.leader();
  const { nodeId } = cluster.nodes.find((node) => node !== leader)!;
  cluster.network.isolate(nodeId);
  await leader.applyMany(Array.from({ length: 50 }, () => 'x'.repeat(100)));
  const appends = await cluster.network.during('appendRequest', async () => {
    cluster.network.heal();
    await after(3_000);
  });
  return appends.map(({ blocks }) => ({
    entries: blocks.reduce((sum, block) => sum + block.count, 0),
    bytes: blocks.reduce((sum, block) => sum + block.byteLength, 0),
  }));
}

/** The most data in flight to an unresponsive follower. */
async function unanswered(raft: RaftConfig): Promise<{ messages: number; bytes: number }> {
  const cluster = await formed(raft, 2);
  const leader = await cluster.leader();
  await leader.apply(1);
  cluster.network.mute('appendResponse');
  const appends = await cluster.network.during('appendRequest', async () => {
    for (let i = 0; i < 100; i++) {
      leader.apply('x'.repeat(100), { timeoutMs: 20 }).catch(() => {});
      await after(0.1);
    }
  });
  const filled = appends.filter(({ blocks }) => blocks.length > 0);
  return {
    messages: filled.length,
    bytes: filled.flatMap(({ blocks }) => blocks).reduce((sum, { byteLength }) => sum + byteLength, 0),
  };
}

/** How long a call of a node without a leader waits. */
async function timeoutOf(
  raft: RaftConfig,
  call: (node: RaftNode<number, number, null, number>) => Promise<unknown>,
): Promise<number> {
  const cluster = await formed(raft);
  const leader = await cluster.leader();
  const follower = cluster.nodes.find((node) => node !== leader)!;
  cluster.network.isolate(follower.nodeId);
  await until(() => follower.leader === null);
  const start = clock.now();
  expect(await outcomeOf(call(follower))).toMatch(/^RAFT_(TIMEOUT|ELECTION_TIMEOUT|NO_LEADER)$/);
  return clock.now() - start;
}

/** Whether a leader that has lost its followers still answers leased reads after some time. */
async function leasedReadAfter(delayMs: number, raft: RaftConfig): Promise<string> {
  const cluster = await formed(raft, 3, { enable_leased_reads: true });
  const leader = await cluster.leader();
  await leader.apply(1);
  await after(300);
  cluster.network.isolate(leader.nodeId);
  await after(delayMs);
  return outcomeOf(leader.read(null, { consistency: 'lease' }));
}

const max = (values: readonly number[]): number => Math.max(...values);

export const raft: Observations<RaftConfig> = {
  heartbeat_interval: [
    'followers hear a leader that often',
    async () => {
      for (const interval of [50, 100]) {
        const { network } = await formed({ heartbeat_interval: interval });
        const beats = await network.during('heartbeatRequest', () => after(1_000));
        expect(Math.round(beats.length / 2 / (1_000 / interval))).toBe(1);
      }
    },
  ],
  election_timeout_min: [
    'nobody stands for election earlier',
    async () => {
      expect(await patience({ election_timeout_min: 400 }, 0)).toBeLessThan(600);
      expect(await patience({ election_timeout_min: 900 }, 0)).toBeGreaterThan(700);
    },
  ],
  election_timeout_max: [
    'somebody stands for election by then',
    async () => {
      expect(await patience({ election_timeout_max: 1_200 }, 0.99)).toBeLessThan(1_300);
      expect(await patience({ election_timeout_max: 5_000 }, 0.99)).toBeGreaterThan(4_000);
    },
  ],
  skip_entries: [
    'the command at that position is rejected',
    async () => {
      const [node] = (await formed({ skip_entries: ['4:2'] }, 1)).nodes;
      const outcomes = await node!.applyMany([1, 1, 1, 1]);
      expect(outcomes.filter(({ status }) => status === 'rejected')).toHaveLength(1);
    },
  ],
  snapshot_interval: [
    'a snapshot is taken after that time',
    async () => {
      expect(await snapshotAfter({ snapshot_interval: 900, snapshot_threshold: 0 })).toBeGreaterThan(0);
      expect(await snapshotAfter({ snapshot_interval: 0, snapshot_threshold: 0 })).toBe(0);
    },
  ],
  snapshot_threshold: [
    'a snapshot is taken after that many entries',
    async () => {
      expect(await snapshotAfter({ snapshot_threshold: 8 })).toBeGreaterThan(0);
      expect(await snapshotAfter({ snapshot_threshold: 100 })).toBe(0);
    },
  ],
  snapshot_min_bytes: [
    'a log of fewer bytes causes no snapshot',
    async () => expect(await snapshotAfter({ snapshot_threshold: 8, snapshot_min_bytes: '1MiB' })).toBe(0),
  ],
  snapshot_chunk_size: [
    'a new member gets a snapshot in chunks of that size',
    async () => {
      const options = { stateMachine: new Sum(10_000) };
      const cluster = await Cluster.of(1, { raft: { snapshot_chunk_size: '2KiB', trailing_logs: 0 } }, options);
      const leader = await cluster.leader();
      await leader.applyMany([1, 2, 3]);
      await leader.snapshot();
      const chunks = await cluster.network.during('snapshotRequest', async () => {
        await cluster.add({ node_id: 'z', bind_port: 9 });
        await leader.addNode('z', 'memory', 9);
      });
      expect(chunks.slice(0, -1).map(({ data }) => data.length)).toEqual([2_048, 2_048, 2_048, 2_048]);
    },
  ],
  snapshot_rate_limit: handedOn(
    { raft: { snapshot_rate_limit: 70 } },
    ['node.snapshotBytesPerSecond', 70],
    ['core/test/node/config/options.test.ts', 'is sent no more bytes per second than snapshotBytesPerSecond'],
  ),
  snapshot_timeout: handedOn(
    { raft: { snapshot_timeout: 70 } },
    ['node.snapshotTimeoutMs', 70],
    ['core/test/node/config/options.test.ts', "ends the caller's wait, while the snapshot continues"],
  ),
  session_ttl: handedOn(
    { raft: { session_ttl: 70 } },
    ['node.sessionTtlMs', 70],
    [
      'core/test/node/writes/sessions.test.ts',
      'is reported as expired on every node, and nothing is applied a second time',
    ],
  ),
  trailing_logs: [
    'a snapshot leaves that many entries',
    async () => {
      expect(await leftAfterSnapshot({ trailing_logs: 0 })).toBe(0);
      expect(await leftAfterSnapshot({ trailing_logs: 40 })).toBe(40);
    },
  ],
  trailing_bytes: [
    'a snapshot leaves no more bytes of entries',
    async () => expect(await leftAfterSnapshot({ trailing_bytes: 500 })).toBeLessThan(50),
  ],
  check_replay: [
    'a start after a crash is refused if the replay gives other results',
    async () => {
      class Checked extends Sum {
        digest = () => this.query();
      }
      class Doubling extends Checked {
        override apply(...args: Parameters<Sum['apply']>) {
          super.apply(...args);
          return super.apply(...args);
        }
      }
      const restart = async (raft: RaftConfig) => {
        const storage = memoryStorage();
        const node = await (await Cluster.of(1, { raft }, { storage, stateMachine: new Checked() })).leader();
        await node.apply(1);
        await after(1_000);
        await node.stop({ graceful: false });
        return (await Cluster.of(1, { raft }, { storage, stateMachine: new Doubling() })).leader();
      };
      await expect(restart({})).rejects.toMatchObject({ code: 'RAFT_STATE_MACHINE_FAILED' });
      expect((await (await restart({ check_replay: false })).read(null)).value).toBe(2);
    },
  ],
  log_cache_size: [
    'a node reads from its storage what does not fit',
    async () => {
      for (const log_cache_size of ['64MiB', 0]) {
        const storage = new WatchedStorage();
        const cluster = await Cluster.of(1, { raft: { log_cache_size }, health: { enabled: false } }, { storage });
        const leader = await cluster.leader();
        await leader.applyMany([1, 2, 3]);
        const before = storage.reads;
        await cluster.add({ node_id: 'z', bind_port: 9 });
        await leader.addNode('z', 'memory', 9);
        expect(storage.reads > before).toBe(log_cache_size === 0);
      }
    },
  ],
  replication_batch_size: [
    'no write has more proposals',
    async () => {
      for (const [replication_batch_size, writes] of [
        [1, 6],
        [3, 2],
      ] as const) {
        const storage = new WatchedStorage();
        // The records of the replay check would count as writes.
        const raft = { replication_batch_size, check_replay: false };
        const leader = await (await Cluster.of(1, { raft }, { storage })).leader();
        await leader.apply(0);
        const before = storage.writes.length;
        await leader.applyMany([1, 2, 3, 4, 5, 6]);
        expect(storage.writes.length - before).toBe(writes);
      }
    },
  ],
  max_append_entries: [
    'no message has more entries',
    async () => {
      expect(max((await catchUp({ max_append_entries: 7 })).map(({ entries }) => entries))).toBe(7);
      expect(max((await catchUp({})).map(({ entries }) => entries))).toBeGreaterThan(7);
    },
  ],
  max_append_bytes: [
    'no message has more bytes of entries',
    async () => {
      expect(max((await catchUp({ max_append_bytes: 1_000 })).map(({ bytes }) => bytes))).toBeLessThanOrEqual(1_000);
      expect(max((await catchUp({})).map(({ bytes }) => bytes))).toBeGreaterThan(1_000);
    },
  ],
  max_inflight_appends: [
    'a follower that does not answer gets no more messages',
    async () => {
      expect((await unanswered({ max_inflight_appends: 5 })).messages).toBe(5);
      expect((await unanswered({})).messages).toBeGreaterThan(5);
    },
  ],
  max_inflight_bytes: [
    'a follower that does not answer gets no more bytes',
    async () => expect((await unanswered({ max_inflight_bytes: 1_000 })).bytes).toBeLessThan(1_200),
  ],
  disable_pipeline: [
    'a follower gets one message at a time',
    async () => expect((await unanswered({ disable_pipeline: true })).messages).toBe(1),
  ],
  max_uncommitted_bytes: [
    'a leader refuses more than that until it is committed',
    async () => {
      const cluster = await formed({ max_uncommitted_bytes: 1_000 }, 2);
      cluster.network.mute('appendResponse');
      const leader = await cluster.leader();
      const outcomes = [1, 2, 3, 4].map(() => outcomeOf(leader.apply('x'.repeat(400), { timeoutMs: 100 })));
      expect(await Promise.all(outcomes)).toContain('RAFT_OVERLOADED');
    },
  ],
  max_command_bytes: [
    'a larger command is refused',
    async () => {
      const leader = await (await formed({ max_command_bytes: 10 }, 1)).leader();
      expect(await outcomeOf(leader.apply('x'.repeat(8)))).toBe('done');
      expect(await outcomeOf(leader.apply('x'.repeat(9)))).toBe('RAFT_COMMAND_TOO_LARGE');
    },
  ],
  limit_apply_backlog: handedOn(
    { raft: { limit_apply_backlog: false } },
    ['node.limitApplyBacklog', false],
    ['../tooling/test/overload/limited-backlog.test.ts', 'a burst into a new process holds up no read'],
  ),
  max_pending_proposals: [
    'more calls at a time are refused',
    async () => {
      const leader = await (await formed({ max_pending_proposals: 2 }, 1)).leader();
      const outcomes = await Promise.all([1, 2, 3].map((addend) => outcomeOf(leader.apply(addend))));
      expect(outcomes).toEqual(['done', 'done', 'RAFT_OVERLOADED']);
    },
  ],
  apply_timeout: [
    'a write gives up after that time',
    async () => expect(await timeoutOf({ apply_timeout: 700 }, (node) => node.apply(1))).toBe(700),
  ],
  read_timeout: [
    'a read gives up after that time',
    async () => expect(await timeoutOf({ read_timeout: 700 }, (node) => node.read(null))).toBe(700),
  ],
  membership_timeout: [
    'a change of members gives up after that time',
    async () => expect(await timeoutOf({ membership_timeout: 700 }, (node) => node.removeNode('x'))).toBe(700),
  ],
  leader_lease_timeout: [
    'a leader that hears nobody answers leased reads for that time',
    async () => {
      expect(await leasedReadAfter(400, {})).toBe('done');
      expect(await leasedReadAfter(400, { leader_lease_timeout: 200 })).not.toBe('done');
    },
  ],
  max_clock_drift: [
    'leases are shorter by it',
    async () =>
      expect(await leasedReadAfter(400, { leader_lease_timeout: 500, max_clock_drift: 0.9 })).not.toBe('done'),
  ],
  pre_vote: [
    'a node that hears nobody does not raise its term',
    async () => {
      for (const pre_vote of [true, false]) {
        const cluster = await formed({ pre_vote });
        const leader = await cluster.leader();
        const { term } = leader;
        const follower = cluster.nodes.find((node) => node !== leader)!;
        cluster.network.isolate(follower.nodeId);
        await after(10_000);
        expect(follower.term > term).toBe(!pre_vote);
      }
    },
  ],
  check_quorum: [
    'a leader that hears nobody steps down',
    async () => {
      for (const check_quorum of [true, false]) {
        const cluster = await formed({ check_quorum });
        const leader = await cluster.leader();
        cluster.network.isolate(leader.nodeId);
        await after(5_000);
        expect(leader.isLeader).toBe(!check_quorum);
      }
    },
  ],
};
