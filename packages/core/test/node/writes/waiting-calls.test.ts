import { EntryType } from '@raft/base';
import { describe, expect, it } from 'vitest';
import type { Replica } from '../../../src/consensus/replica.js';
import type { RaftError, Transport } from '../../../src/index.js';
import { AppliedIndex } from '../../../src/node/loop/applied-index.js';
import { Calls } from '../../../src/node/loop/pending-calls.js';
import { RequestIds } from '../../../src/node/loop/request-ids.js';
import { ReadIndexes } from '../../../src/node/reads/read-index.js';
import type { ProposalMetrics } from '../../../src/node/telemetry/proposal-metrics.js';
import { AppendedProposals } from '../../../src/node/writes/appended-proposals.js';
import { ApplyCall } from '../../../src/node/writes/apply-call.js';
import { Proposals } from '../../../src/node/writes/proposals.js';
import { capabilities, disk } from '../support/capabilities.js';
import { after, clock } from '../support/clock.js';
import { contextWith } from '../support/context.js';
import { CountingClock } from '../support/counting-clock.js';

const times = { heartbeatIntervalMs: 10, electionTimeoutMaxMs: 100 };

function applyCall(settle: (error: unknown) => void = () => {}): ApplyCall<number> {
  return new ApplyCall<number>(
    Buffer.from('1'),
    '',
    undefined,
    true,
    () => true,
    () => {},
    settle,
  );
}

/** Makes waiters whose deadlines have passed, and counts how often they are still examined. */
function lateWaiters(count: number) {
  const seen = { looks: 0 };
  const waiter = {
    get settled(): boolean {
      seen.looks++;
      return true;
    },
    reached: () => {},
  };
  return { seen, waiters: Array<typeof waiter>(count).fill(waiter) };
}

describe('reads that have timed out', () => {
  it('are dropped while there is no leader', async () => {
    const reads = new ReadIndexes(contextWith({ options: times }), () => {}, new RequestIds(() => 0));
    const { seen, waiters } = lateWaiters(100);
    for (const waiter of waiters) reads.add(waiter);
    reads.feed({ leader: null } as Replica, { now: clock.now(), wall: 0 });
    await after(50);
    reads.feed({ leader: null } as Replica, { now: clock.now(), wall: 0 });
    const { looks } = seen;
    await after(500);
    expect(looks).toBe(100);
    expect(seen.looks).toBe(looks);
  });

  it('are dropped while nothing is applied', () => {
    const applied = new AppliedIndex();
    const { seen, waiters } = lateWaiters(10_000);
    for (const waiter of waiters) applied.add(5, waiter);
    seen.looks = 0;
    applied.advance(5);
    expect(seen.looks).toBeLessThan(1_000);
  });
});

describe('a read that the leader could not answer', () => {
  it('is retried', async () => {
    const reads = new ReadIndexes(contextWith({ options: times }), () => {}, new RequestIds(() => 0));
    const asked: number[] = [];
    const replica = { leader: 'l', readIndex: (id: number) => asked.push(id) } as unknown as Replica;
    const reached: number[] = [];
    reads.add({ settled: false, reached: (index) => reached.push(index) });
    for (const answer of [null, 7]) {
      reads.feed(replica, { now: clock.now(), wall: 0 });
      reads.answered(asked.at(-1)!, answer);
    }
    expect([asked.length, reached]).toEqual([2, [7]]);
    await after(100);
  });
});

it('calls with distinct fractional timeouts leave no timer when they settle', () => {
  const counting = new CountingClock();
  const calls = new Calls(counting);
  for (let i = 0; i < 100; i++) {
    const call = applyCall();
    calls.open(call, 29_993.4 - i, undefined);
    calls.resolve(call, { value: 1, index: 1, term: 1 });
  }
  expect(counting.armed).toBe(0);
});

it('calls give back their memory when they settle', () => {
  const calls = new Calls(clock);
  const open = [applyCall(), applyCall()];
  for (const call of open) calls.open(call, 1_000, undefined);
  expect(calls.heldBytes).toBe(2);
  calls.resolve(open[0]!, { value: 1, index: 1, term: 1 });
  calls.reject(open[1]!, new Error('over'));
  expect(calls.heldBytes).toBe(0);
});

describe('commands that are in a log', () => {
  /** Three commands of term 1, from index 5 on, and which of them were lost. */
  function three() {
    const lost: [number, boolean][] = [];
    const calls = [1, 2, 3].map(() => applyCall());
    const lose = (call: ApplyCall<number>, { indeterminate }: RaftError): void =>
      void lost.push([5 + calls.indexOf(call), indeterminate]);
    const logged = new AppendedProposals<number>(new Calls(clock), {} as ProposalMetrics, lose);
    logged.add(5, 1, calls);
    return { logged, lost };
  }

  it.each([2, 5])('are reported as not applied once an entry of a later term is applied at index %i', (index) => {
    const { logged, lost } = three();
    expect(logged.concerns(index, index, 1)).toBe(index === 5);
    expect(logged.concerns(index, index, 2)).toBe(true);
    logged.applied(index, 2, [0]);
    expect(lost).toEqual([5, 6, 7].map((at) => [at, false]));
  });

  it("hold up a later term's commands until they are committed, even if their leader responds late", () => {
    let commit = 5;
    const logged = new AppendedProposals(
      new Calls(clock),
      {},
      () => {},
      () => 0,
      (index) => index <= commit,
    );
    const inSession = () => Object.assign(applyCall(), { type: EntryType.session });
    expect(logged.mayRepeatIn(2)).toBe(false);
    logged.add(5, 1, [inSession(), inSession()]);
    expect(logged.mayRepeatIn(2)).toBe(true);
    commit = 6;
    expect(logged.mayRepeatIn(2)).toBe(false);
    logged.add(8, 2, [inSession()]);
    expect(logged.mayRepeatIn(3)).toBe(true);
  });

  it('are not all scanned for each applied entry, however many are pending', () => {
    let looks = 0;
    const settled: number[] = [];
    const logged = new AppendedProposals<number>(
      { resolve: (_: unknown, { index }: { index: number }) => settled.push(index) } as unknown as Calls,
      { finished: () => {} } as unknown as ProposalMetrics,
      () => {},
    );
    const one = [applyCall()];
    const calls = new Proxy(one, {
      get: (target, key) => {
        looks++;
        return Reflect.get(target, key);
      },
    });
    const indexes = Array.from({ length: 1_000 }, (_, i) => i + 1);
    for (const index of indexes) logged.add(index, 1, calls);
    // Their leader had answered the last two in the other order.
    logged.add(1_002, 1, calls);
    logged.add(1_001, 1, calls);
    for (const index of [...indexes, 1_001, 1_002]) if (logged.concerns(index, index, 1)) logged.applied(index, 1, [0]);
    expect(settled).toEqual([...indexes, 1_001, 1_002]);
    expect(looks).toBeLessThan(20_000);
  });

  it('hold no bytes once their callers have given up', async () => {
    const call = applyCall();
    const calls = new Calls(clock);
    calls.open(call, 100, undefined);
    expect(call.data).toHaveLength(1);
    await after(101);
    expect(call.data).toHaveLength(0);
  });

  it('stay pending when older-term entries are applied at their indexes, and are reported as lost when a later-term entry is applied', () => {
    const { logged, lost } = three();
    logged.add(5, 2, []);
    logged.applied(5, 0, [0, 0, 0, 0]);
    expect(lost).toEqual([]);
    logged.applied(9, 3, [0]);
    expect(lost).toEqual([5, 6, 7].map((at) => [at, false]));
  });

  it('fail once each: as indeterminate if a snapshot covers their index, and as not applied if a later term has overwritten them', () => {
    const { logged, lost } = three();
    logged.skipped(5);
    logged.applied(6, 2, [0]);
    expect(lost).toEqual([
      [5, true],
      [6, false],
      [7, false],
    ]);
  });

  it('have an unknown outcome if a snapshot replaces their entries', () => {
    const { logged, lost } = three();
    logged.skipped(6);
    expect(lost).toEqual([5, 6].map((at) => [at, true]));
  });

  it('are counted as finished in the metrics when their batch is applied, without counting the batches that are still pending', () => {
    const counts: number[] = [];
    const proposalMetrics = { finished: (count: number) => counts.push(count) } as unknown as ProposalMetrics;
    const calls = new Calls(clock);
    const logged = new AppendedProposals<number>(calls, proposalMetrics, () => {});
    const open = [1, 2, 3, 4, 5].map(() => applyCall());
    for (const call of open) calls.open(call, 1_000, undefined);
    logged.add(1, 1, open.slice(0, 2));
    logged.add(3, 1, open.slice(2, 3));
    logged.add(4, 1, open.slice(3));
    logged.applied(1, 1, [1, 2]);
    expect(counts).toEqual([2]);
    calls.rejectAll(new Error('over') as never);
  });

  it('fail soon if the leader that accepted them had been replaced already', async () => {
    const proposalMetrics = { accepted: () => {}, forwarded: () => {} } as unknown as ProposalMetrics;
    const calls = new Calls(clock);
    const sent: number[] = [];
    const transport = { send: (_: string, { id }: { id: number }) => sent.push(id) } as unknown as Transport;
    const limits = {
      ...times,
      replicationBatchSize: 10,
      maxBatchDelayMs: 0,
      maxUncommittedBytes: 1_000,
      maxPendingProposals: 10,
      maxAppendBytes: 1_000,
    };
    const ids = new RequestIds(() => 0);
    const replica = {
      id: 'f',
      leader: 'l',
      leadership: null,
      term: 4,
      log: { lastIndex: 0 },
      configuration: { members: [] },
    };
    const parts = {
      replica,
      calls,
      transport,
      ids,
      proposalMetrics,
      capabilities,
      disk,
      expectedCommitMs: () => 0,
      hasUnboundedWriter: () => false,
    };
    const options = { ...limits, maxInflightBytes: 4_000 };
    const proposals = new Proposals<number>(
      contextWith({ ...parts, options, driver: { wake() {} }, memory: { admits: () => true } }),
    );
    const startedAt = clock.now();
    const lost = new Promise((resolve) => proposals.add(applyCall(resolve), undefined, 30_000));
    proposals.feed({ now: startedAt, wall: 0 });
    replica.term = 5;
    proposals.answered('l', { type: 'proposeResponse', id: sent[0]!, term: 4, firstIndex: 102, error: '' }, 101);
    expect(await lost).toMatchObject({ code: 'RAFT_LEADERSHIP_LOST', indeterminate: true });
    expect(clock.now() - startedAt).toBeLessThan(1_000);
  });
});
