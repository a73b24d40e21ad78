import type { ProposeRequest } from '@raft/base';
import { EntryType } from '@raft/base';
import { describe, expect, it } from 'vitest';
import type { Replica } from '../../../src/consensus/replica.js';
import { NotLeaderError, type RaftError, type Transport } from '../../../src/index.js';
import { fenced, overloaded, tooLarge } from '../../../src/node/loop/error-factories.js';
import { Calls } from '../../../src/node/loop/pending-calls.js';
import { RequestIds } from '../../../src/node/loop/request-ids.js';
import type { ProposalMetrics } from '../../../src/node/telemetry/proposal-metrics.js';
import { ApplyCall } from '../../../src/node/writes/apply-call.js';
import { Proposals } from '../../../src/node/writes/proposals.js';
import { capabilities, disk } from '../support/capabilities.js';
import { after, clock } from '../support/clock.js';
import { contextWith } from '../support/context.js';

const limits = {
  heartbeatIntervalMs: 10,
  electionTimeoutMaxMs: 100,
  replicationBatchSize: 10,
  maxBatchDelayMs: 0,
  maxUncommittedBytes: 1_000,
  maxLargeCommandBytes: 1024,
  maxPendingProposals: 100,
  maxAppendBytes: 1_000,
  maxInflightBytes: 4_000,
};

const notLeader = new NotLeaderError({ nodeId: 'l', leaderId: null, leaderAddress: null });

/** The proposal handling of a follower. The test supplies the responses of its leader `l`. */
class Follower {
  readonly sent: ProposeRequest[] = [];
  /** Whether another flush was requested. */
  private woken = false;
  private readonly proposals: Proposals<number>;

  constructor() {
    const proposalMetrics = { accepted: () => {}, forwarded: () => {} } as unknown as ProposalMetrics;
    const transport = { send: (_: string, request: ProposeRequest) => this.sent.push(request) } as unknown as Transport;
    const ids = new RequestIds(() => 0);
    const memory = { admits: () => true };
    const wake = (): void => {
      this.woken = true;
    };
    const replica = {
      id: 'f',
      leader: 'l',
      leadership: null,
      term: 4,
      log: { lastIndex: 0 },
      configuration: { members: [] },
    } as unknown as Replica;
    const parts = {
      replica,
      transport,
      ids,
      proposalMetrics,
      memory,
      capabilities,
      disk,
      expectedCommitMs: () => 0,
      hasUnboundedWriter: () => false,
    };
    this.proposals = new Proposals(
      contextWith({ ...parts, calls: new Calls(clock), options: limits, driver: { wake } }),
    );
  }

  /** Resolves with the command's result or error. */
  apply(text: string, { type = EntryType.normal, fence }: { type?: EntryType; fence?: number } = {}): Promise<unknown> {
    return new Promise((resolve) => {
      const call = new ApplyCall<number>(Buffer.from(text), '', fence, true, () => true, resolve, resolve);
      call.type = type;
      this.proposals.add(call, undefined, 2_000);
    });
  }

  forward(): void {
    this.proposals.feed({ now: clock.now(), wall: 0 });
  }

  /** Flushes for as long as the commands request it. */
  settle(): void {
    while (this.woken) {
      this.woken = false;
      this.forward();
    }
  }

  /** Accepts batches until no more are sent. */
  acceptAll(): void {
    for (let accepted = 0; ; accepted++) {
      this.settle();
      if (this.sent.length === accepted) return;
      expect(this.sent).toHaveLength(accepted + 1);
      this.answered({ term: 4, firstIndex: 100 * (accepted + 1), error: '' });
    }
  }

  refused(error: RaftError): void {
    this.answered({ term: 0, firstIndex: 0, error: JSON.stringify(error) });
  }

  answered(answer: { term: number; firstIndex: number; error: string }, appliedIndex = 0, from = 'l'): void {
    const { id } = this.sent.at(-1)!;
    this.proposals.answered(from, { type: 'proposeResponse', id, ...answer }, appliedIndex);
  }

  /** A command of a session that was forwarded, found lost by a probe, and forwarded again. */
  async repeated(): Promise<{ readonly ended: Promise<unknown> }> {
    const ended = this.apply('x', { type: EntryType.session });
    this.forward();
    await after(3 * limits.heartbeatIntervalMs);
    this.refused(notLeader);
    this.forward();
    expect(this.sent.map(({ commands }) => commands.length)).toEqual([1, 0, 1]);
    return { ended };
  }
}

describe('commands that are forwarded', () => {
  it('are sent in separate requests if they require different terms', () => {
    const follower = new Follower();
    for (const fence of [undefined, 4, 4, 5]) void follower.apply('x', fence === undefined ? {} : { fence });
    follower.acceptAll();
    expect(follower.sent.map(({ term, commands }) => [term, commands.length])).toEqual([
      [4, 3],
      [5, 1],
    ]);
  });

  it("are sent again if their batch was rejected because of another command's term", async () => {
    const follower = new Follower();
    void follower.apply('free');
    const refused = follower.apply('fenced', { fence: 4 });
    follower.forward();
    follower.refused(fenced(4, 5));
    expect(await refused).toMatchObject({ code: 'RAFT_TERM_MISMATCH', indeterminate: false });
    follower.forward();
    expect(follower.sent.at(-1)).toMatchObject({ term: 0, commands: [{ data: Buffer.from('free') }] });
  });

  it('are not sent again because the leader is slow', async () => {
    const follower = new Follower();
    void follower.apply('x', { type: EntryType.session });
    for (let i = 0; i < 10; i++, await after(limits.electionTimeoutMaxMs)) follower.settle();
    expect(follower.sent.flatMap(({ commands }) => commands)).toHaveLength(1);
  });

  it('wait while unapplied commands take a quarter of maxInflightBytes', () => {
    const follower = new Follower();
    for (let i = 0; i < 10; i++) void follower.apply('x'.repeat(400));
    follower.acceptAll();
    expect(follower.sent.flatMap(({ commands }) => commands)).toHaveLength(3);
  });

  it('fail with RAFT_TERM_MISMATCH without being sent if they require a past term, including term 0', async () => {
    const follower = new Follower();
    const refused = [0, 3].map((fence) => follower.apply('x', { fence }));
    follower.forward();
    for (const error of await Promise.all(refused)) expect(error).toMatchObject({ code: 'RAFT_TERM_MISMATCH' });
    expect(follower.sent).toEqual([]);
  });

  it('are all sent, however many batches they need', () => {
    const follower = new Follower();
    for (let i = 0; i < 25; i++) void follower.apply('x');
    follower.acceptAll();
    expect(follower.sent.map(({ commands }) => commands.length)).toEqual([10, 10, 5]);
  });

  it('do not wait behind those whose callers have given up', async () => {
    const follower = new Follower();
    const late = Array.from({ length: 25 }, () => follower.apply('x'));
    await Promise.all(late);
    void follower.apply('y');
    follower.settle();
    expect(follower.sent.map(({ commands }) => Buffer.from(commands[0]!.data).toString())).toEqual(['y']);
  });

  it('keep their order when the receiver is not the leader', async () => {
    const follower = new Follower();
    void follower.apply('1');
    follower.forward();
    void follower.apply('2');
    follower.refused(notLeader);
    await after(limits.heartbeatIntervalMs);
    follower.forward();
    expect(follower.sent.at(-1)!.commands.map(({ data }) => Buffer.from(data).toString())).toEqual(['1', '2']);
  });

  it("fail at once with an indeterminate error if the leader's response names a log index that the follower has already applied", async () => {
    const follower = new Follower();
    const startedAt = clock.now();
    const ended = follower.apply('x');
    follower.forward();
    follower.answered({ term: 4, firstIndex: 7, error: '' }, 7);
    expect(await ended).toMatchObject({ code: 'RAFT_LEADERSHIP_LOST', indeterminate: true });
    expect(clock.now()).toBe(startedAt);
  });
});

it('only the node that a command was forwarded to can respond to it', async () => {
  const follower = new Follower();
  const ended = follower.apply('x');
  follower.forward();
  follower.answered({ term: 0, firstIndex: 0, error: JSON.stringify(overloaded('it is busy', 10)) }, 0, 'other');
  expect(await ended).toMatchObject({ code: 'RAFT_TIMEOUT', indeterminate: true });
});

describe('a command that may be in a log already', () => {
  it('is not reported as rejected when only its retry is rejected', async () => {
    const follower = new Follower();
    const { ended } = await follower.repeated();
    follower.refused(overloaded('it is busy', 10));
    expect(await ended).toMatchObject({ code: 'RAFT_TIMEOUT', indeterminate: true });
  });

  it('may still commit when its retry is too large for the next leader', async () => {
    const follower = new Follower();
    const { ended } = await follower.repeated();
    follower.refused(tooLarge(1, -100));
    expect(await ended).toMatchObject({ code: 'RAFT_LEADERSHIP_LOST', indeterminate: true });
  });
});
