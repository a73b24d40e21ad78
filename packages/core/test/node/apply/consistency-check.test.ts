import { describe, expect, it } from 'vitest';
import type { Replica } from '../../../src/consensus/replica.js';
import type { AppliedEntry, Clock, Logger, RaftNode } from '../../../src/index.js';
import { silentLogger } from '../../../src/index.js';
import { votersOnly } from '../../../src/log/configuration.js';
import { Divergence } from '../../../src/node/apply/consistency-check.js';
import type { StateHash, StateHashes } from '../../../src/node/apply/state-hashes.js';
import type { PeerRpc } from '../../../src/node/loop/peer-rpc.js';
import { after } from '../support/clock.js';
import { addressOf, TestCluster, until } from '../support/cluster.js';
import { type Add, Counter } from '../support/counter.js';

const three = ['a', 'b', 'c'];

/** A counter that sums its state up. */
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

/** Has what the others have, and says something else. */
class Boastful extends Counter {
  override apply(entry: AppliedEntry<Add>): number {
    return super.apply(entry) + 1_000;
  }
}

/** Says something else from the beginning, and has something else later. */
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

/** Enough for a few comparisons. */
async function work(cluster: TestCluster): Promise<void> {
  for (let round = 0; round < 4; round++) {
    const leader = await cluster.leader();
    await Promise.allSettled(Array.from({ length: 130 }, () => leader.apply({ add: 1 })));
    await after(400);
  }
}

/**
 * Who stops when these members compare one checkpoint, the first of them as the leader. A state is null when the member
 * does not know what it had there, because it has started since.
 */
function stoppedAmong(states: Readonly<Record<string, string | null>>): readonly string[] {
  const ids = Object.keys(states);
  const leader = ids[0]!;
  const answers = new Map<string, (from: { readonly id: string }, args: unknown) => unknown>();
  const timers: (() => void)[] = [];
  const stopped: string[] = [];
  const members = ids.map((id) => {
    const state = states[id] ?? null;
    const checkpoint = state === null ? undefined : { index: 128, log: '1/1', state, result: 0 };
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
    const divergence = new Divergence({
      replica: replica as unknown as Replica,
      peerRpc: peerRpc as unknown as PeerRpc,
      clock: { now: () => 0, setTimer: (callback: () => void) => timers.push(callback) } as unknown as Clock,
      options: { logger: silentLogger, electionTimeoutMinMs: 1 },
      stateHashes: { at: () => checkpoint } as unknown as StateHashes,
      onFailure: () => void stopped.push(id),
    });
    return { divergence, checkpoint: checkpoint as StateHash | undefined };
  });
  for (const { divergence, checkpoint } of members) if (checkpoint !== undefined) divergence.reached(checkpoint);
  for (const end of timers) end();
  return stopped;
}

const statesOf = (cluster: TestCluster): Record<string, string> =>
  Object.fromEntries([...cluster.nodes].map(([id, node]: [string, RaftNode<never>]) => [id, node.state]));

describe('members that have applied the same entries', () => {
  it('and have the same state go on', async () => {
    await using cluster = await clusterOf(() => new Summed());
    await work(cluster);
    expect(statesOf(cluster)).toEqual({ a: 'running', b: 'running', c: 'running' });
  });

  it.each(three)('and of which %s has another state go on without it', async (id) => {
    await using cluster = await clusterOf((other) => (other === id ? new Twice() : new Summed()));
    const node = cluster.node(id);
    const working = work(cluster);
    await until(() => node.state === 'failed');
    expect(node.failure).toMatchObject({ code: 'RAFT_STATE_MACHINE_FAILED', details: { index: expect.any(Number) } });
    await working;
    expect(Object.values(statesOf(cluster)).sort()).toEqual(['failed', 'running', 'running']);
  });

  it('and only answer differently are reported, and go on', async () => {
    const reports: unknown[] = [];
    const error = (fields: unknown): void => void reports.push(fields);
    const logger: Logger = { ...silentLogger, error, child: () => logger };
    await using cluster = await clusterOf((id) => (id === 'b' ? new Boastful() : new Counter()), logger);
    await work(cluster);
    expect(reports).toContainEqual({ index: expect.any(Number), part: 'result', right: ['a', 'c'] });
    expect(statesOf(cluster)).toEqual({ a: 'running', b: 'running', c: 'running' });
  });
});

it('a member that has answered differently before is still found out when its state differs', async () => {
  await using cluster = await clusterOf((id) => (id === 'b' ? new Worsening() : new Summed()));
  await work(cluster);
  expect(statesOf(cluster)).toEqual({ a: 'running', b: 'failed', c: 'running' });
});

describe('a comparison', () => {
  it('ends the member that differs, and not one that could not answer', () => {
    expect(stoppedAmong({ a: 'x', b: 'x', c: 'x', d: 'y', e: null })).toEqual(['d']);
  });

  it('ends the leader when it is the one that differs', () => {
    expect(stoppedAmong({ a: 'y', b: 'x', c: 'x' })).toEqual(['a']);
  });

  it('ends nobody while a new version of the application gets a digest, or loses it', () => {
    expect(stoppedAmong({ a: '', b: '', c: 'x' })).toEqual([]);
    expect(stoppedAmong({ a: 'x', b: 'x', c: '' })).toEqual([]);
  });
});
