import { describe, expect, it } from 'vitest';
import { block } from '../../../../../tooling/vitest/virtual-clock.ts';
import type { AppliedEntry, Logger, RaftNode } from '../../../src/index.js';
import { silentLogger } from '../../../src/index.js';
import { votersOnly } from '../../../src/log/configuration.js';
import { ConsistencyCheck } from '../../../src/node/divergence/consistency-check.js';
import type { StateHashes } from '../../../src/node/divergence/state-hashes.js';
import type { StateHash } from '../../../src/node/loop/peer-payloads.js';
import type { PeerRpc } from '../../../src/node/loop/peer-rpc.js';
import { after, clock } from '../support/clock.js';
import { addressOf, TestCluster, until } from '../support/cluster.js';
import { contextWith } from '../support/context.js';
import { type Add, Counter } from '../support/counter.js';

const three = ['a', 'b', 'c'];

/** A counter with a digest. */
class Summed extends Counter {
  digest(): number {
    return this.total;
  }
}

/** Applies one entry twice: from then on it has more than the others. */
class Twice extends Summed {
  override apply(entry: AppliedEntry<Add>): number {
    if (entry.index === 10) this.total += 1;
    return super.apply(entry);
  }
}

/** Has the same state as the others, but returns different results. */
class Boastful extends Counter {
  override apply(entry: AppliedEntry<Add>): number {
    return super.apply(entry) + 1_000;
  }
}

/** Returns different results from the start, and later has a different state. */
class Worsening extends Summed {
  override apply(entry: AppliedEntry<Add>): number {
    if (entry.index === 300) this.total += 1;
    return super.apply(entry) + 1_000;
  }
}

async function clusterOf(machineOf: (id: string) => Counter, logger = silentLogger): Promise<TestCluster> {
  const cluster = new TestCluster(three);
  await Promise.all(three.map((id) => cluster.start(id, { stateMachine: machineOf(id), logger })));
  return cluster;
}

/** Applies enough commands for a few comparisons of state hashes. */
async function work(cluster: TestCluster): Promise<void> {
  for (let round = 0; round < 4; round++) {
    const leader = await cluster.leader();
    await Promise.allSettled(Array.from({ length: 130 }, () => leader.apply({ add: 1 })));
    await after(400);
  }
}

/**
 * The members that stop when these compare one state hash, with the first as the leader. A null state means that the
 * member has restarted since and has no hash.
 */
function stoppedAmong(states: Readonly<Record<string, string | null>>): readonly string[] {
  const ids = Object.keys(states);
  const leader = ids[0]!;
  const answers = new Map<string, (from: { readonly id: string }, args: unknown) => unknown>();
  const timers: (() => void)[] = [];
  const stopped: string[] = [];
  const members = ids.map((id) => {
    const state = states[id] ?? null;
    const stateHash = state === null ? undefined : { index: 128, log: '1/1', state, result: 0 };
    const replica = {
      id,
      leader,
      leadership: id === leader ? {} : null,
      configuration: votersOnly(ids.map((member) => ({ ...addressOf(member), incarnation: '' }))),
      others: () => ids.filter((other) => other !== id),
      isVoter: () => true,
    };
    const peerRpc = {
      on: (method: string, answer: () => unknown) => answers.set(`${id} ${method}`, answer),
      ask: (peer: string, method: string, args: unknown, answered: (answer: unknown) => void) =>
        answered(answers.get(`${peer} ${method}`)?.({ id }, args) ?? null),
    };
    const consistencyCheck = new ConsistencyCheck(
      contextWith({
        replica,
        peerRpc: peerRpc as unknown as PeerRpc,
        clock: { now: () => 0, setTimer: (callback: () => void) => timers.push(callback) },
        options: { electionTimeoutMinMs: 1, code: { isApplications: false }, hooks: {} },
        stateHashes: { at: () => stateHash, inPlaceOf: () => undefined } as unknown as StateHashes,
        applied: { current: 0 },
        differingMembers: { compared: () => {}, members: [] },
        idleAt: () => null,
        onFailure: () => void stopped.push(id),
      }),
    );
    return { consistencyCheck, stateHash: stateHash as StateHash | undefined };
  });
  for (const { consistencyCheck, stateHash } of members) {
    if (stateHash !== undefined) consistencyCheck.reached(stateHash);
  }
  for (const end of timers) end();
  return stopped;
}

const statesOf = (cluster: TestCluster): Record<string, string> =>
  Object.fromEntries([...cluster.nodes].map(([id, node]: [string, RaftNode<never>]) => [id, node.state]));

describe('members that have applied the same entries', () => {
  it('keep running if they have the same state', async () => {
    await using cluster = await clusterOf(() => new Summed());
    await work(cluster);
    expect(statesOf(cluster)).toEqual({ a: 'running', b: 'running', c: 'running' });
  });

  it.each(three)('keep running, except %s, which stops because its state differs', async (id) => {
    await using cluster = await clusterOf((other) => (other === id ? new Twice() : new Summed()));
    const node = cluster.node(id);
    const working = work(cluster);
    await until(() => node.state === 'failed');
    expect(node.failure).toMatchObject({ code: 'RAFT_STATE_MACHINE_FAILED', details: { index: expect.any(Number) } });
    await working;
    expect(Object.values(statesOf(cluster)).sort()).toEqual(['failed', 'running', 'running']);
  });

  it('keep running, and log the difference, if only their results differ', async () => {
    const reports: unknown[] = [];
    const error = (fields: unknown): void => void reports.push(fields);
    const logger: Logger = { ...silentLogger, error, child: () => logger };
    await using cluster = await clusterOf((id) => (id === 'b' ? new Boastful() : new Counter()), logger);
    await work(cluster);
    expect(reports).toContainEqual(expect.objectContaining({ from: expect.any(Number), to: expect.any(Number) }));
    expect(statesOf(cluster)).toEqual({ a: 'running', b: 'running', c: 'running' });
  });
});

it('a member whose command results already differ from those of the others stops once its state differs too', async () => {
  await using cluster = await clusterOf((id) => (id === 'b' ? new Worsening() : new Summed()));
  await work(cluster);
  expect(statesOf(cluster)).toEqual({ a: 'running', b: 'failed', c: 'running' });
});

it.each(three)(
  '%s stops if its state differs, although the members take a snapshot as they become idle',
  async (id) => {
    const timing = { heartbeatIntervalMs: 150, electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000 };
    await using cluster = new TestCluster(three, timing);
    const machineOf = (member: string): Counter => {
      const machine = member === id ? new Twice() : new Summed();
      const capture = machine.snapshot.bind(machine);
      async function* snapshot(): AsyncGenerator<Uint8Array> {
        await after(cluster.node(member).isLeader ? 1_500 : 0);
        yield* await capture();
      }
      return Object.assign(machine, { snapshot, concurrentSnapshot: false });
    };
    await Promise.all(three.map((member) => cluster.start(member, { stateMachine: machineOf(member) })));
    const leader = await cluster.leader();
    for (let i = 0; i < 20; i++) await leader.apply({ add: 1 });
    await after(10_000);
    expect(statesOf(cluster)).toEqual({ a: 'running', b: 'running', c: 'running', [id]: 'failed' });
  },
);

describe('members whose digest takes 150 ms', () => {
  /** All members share the clock, so each waits for the digests of the others too. */
  const patient = { heartbeatIntervalMs: 100, electionTimeoutMinMs: 2_000, electionTimeoutMaxMs: 4_000 };

  class Slow extends Summed {
    digests = 0;

    override digest(): number {
      this.digests++;
      block(150);
      return this.total;
    }
  }

  async function loaded() {
    const machines = Object.fromEntries(three.map((id) => [id, new Slow()]));
    const cluster = new TestCluster(three, patient);
    await Promise.all(three.map((id) => cluster.start(id, { stateMachine: machines[id] })));
    const load = async (ms: number): Promise<void> => {
      for (const end = clock.now() + ms; clock.now() < end; await after(200)) {
        const leader = await cluster.leader();
        await Promise.allSettled(Array.from({ length: 130 }, () => leader.apply({ add: 1 })));
      }
    };
    await load(5_000);
    return { cluster, load, machines };
  }

  it.each(
    ['leader', 'follower'].flatMap((role) => [
      [role, 'under load'],
      [role, 'when idle'],
    ]),
  )('stop a %s whose state differs, %s', async (role, when) => {
    const { cluster, load, machines } = await loaded();
    await using _ = cluster;
    const node = await cluster[role]();
    machines[node.nodeId].total++;
    await node.apply({ add: 1 });
    await (when === 'when idle' ? after(8_000) : load(8_000));
    expect(statesOf(cluster)).toEqual({ a: 'running', b: 'running', c: 'running', [node.nodeId]: 'failed' });
  });

  it('take one digest in 3 s for comparisons, and one for the replay records', async () => {
    const { cluster, load, machines } = await loaded();
    await using _ = cluster;
    await load(15_000);
    const before = machines.a.digests;
    await load(30_000);
    expect(machines.a.digests - before).toBeLessThanOrEqual(20);
    expect(statesOf(cluster)).toEqual({ a: 'running', b: 'running', c: 'running' });
  });
});

describe('a comparison of state hashes', () => {
  it('stops the member that differs, and not one that could not respond', () => {
    expect(stoppedAmong({ a: 'x', b: 'x', c: 'x', d: 'y', e: null })).toEqual(['d']);
  });

  it('stops the leader if it differs', () => {
    expect(stoppedAmong({ a: 'y', b: 'x', c: 'x' })).toEqual(['a']);
  });

  it('stops no member if some members report a state digest and others report none', () => {
    expect(stoppedAmong({ a: '', b: '', c: 'x' })).toEqual([]);
    expect(stoppedAmong({ a: 'x', b: 'x', c: '' })).toEqual([]);
  });
});
