import { RaftError } from '@raft/core';
import { describe, expect, it, vi } from 'vitest';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../src/index.ts';
import { alone, never, outcomeOf, quiet, reasonOf } from '../support/queues.ts';

/** The queue `q` of a client whose commands with this action first wait for `disturb`, which may throw. */
function disturbed({ cluster }, action, disturb, options = {}) {
  const kv = cluster.kv();
  const send = kv.commands.queueTxn.bind(kv.commands);
  kv.commands.queueTxn = async (txn, call) => {
    const step = txn.then.find((one) => one.action === action);
    if (step !== undefined) await disturb(step);
    return send(txn, call);
  };
  return queue(kv, 'q', options);
}

const noLeader = new RaftError('RAFT_NO_LEADER', 'no leader');
const rejected = new RaftError('RAFT_COMMAND_REJECTED', 'rejected');
const failingOnce = (error) => vi.fn().mockRejectedValueOnce(error);

describe('a worker', () => {
  it.each(['claim', 'ack'])('repeats its %s after a transient error, without a report', async (action) => {
    await using one = await alone();
    const id = await one.jobs.push(1);
    const onError = vi.fn();
    await using _ = disturbed(one, action, failingOnce(noLeader)).work(({ attempt }) => attempt, { onError });
    expect(await one.jobs.finished(id, { timeoutMs: 400 })).toBe(1);
    expect(onError).not.toHaveBeenCalled();
  });

  it('reports a lasting error, and continues after a pause', async () => {
    await using one = await alone();
    const id = await one.jobs.push(1);
    const onError = vi.fn();
    await using _ = disturbed(one, 'claim', failingOnce(rejected)).work(() => 'done', { onError });
    await after(400);
    expect(onError.mock.calls).toEqual([[rejected, undefined]]);
    expect(await one.jobs.size()).toBe(1);
    expect(await one.jobs.finished(id)).toBe('done');
  });

  it('ends when its connection is closed, and reports that once', async () => {
    await using one = await alone();
    const closed = new RaftError('RAFT_STOPPED', 'closed');
    const onError = vi.fn();
    disturbed(one, 'claim', () => Promise.reject(closed)).work(never, { onError });
    await after(5_000);
    expect(onError.mock.calls).toEqual([[closed, undefined]]);
    expect(await one.jobs.workers()).toEqual([]);
  });

  it('repeats an acknowledgement during its stop, but not beyond the timeout', async () => {
    await using one = await alone();
    await one.jobs.push(1);
    const ack = vi.fn().mockRejectedValue(noLeader);
    const worker = disturbed(one, 'ack', ack).work(() => after(200));
    await after(100);
    await worker.stop({ timeoutMs: 1_000 });
    await after(100);
    expect(ack.mock.calls.length).toBeGreaterThan(2);
    ack.mockClear();
    await after(5_000);
    expect(ack).not.toHaveBeenCalled();
  });

  it("completes a job without its result if the cluster rejects that result, and still stores a concurrent job's result", async () => {
    await using one = await alone();
    const [bad, good] = await one.jobs.pushMany(['bad', 'good']);
    const jobs = disturbed(one, 'ack', ({ value }) => value === 'bad' && Promise.reject(rejected));
    await using _ = jobs.work(({ value }) => value, { concurrency: 2, ...quiet });
    expect(await reasonOf(one.jobs.finished(bad))).toBe('dropped');
    expect(await one.jobs.finished(good)).toBe('good');
  });

  it('whose acknowledgement is rejected reports the error to onError, and lets its claim on the job expire', async () => {
    await using one = await alone({ attempts: 1 });
    const id = await one.jobs.push(1);
    const onError = vi.fn();
    await using _ = disturbed(one, 'ack', () => Promise.reject(rejected)).work(() => {}, { onError });
    expect(await reasonOf(one.jobs.finished(id))).toBe('dead');
    expect(onError.mock.calls).toMatchObject([[rejected, { id }]]);
  });

  it('keeps a claim that took longer than ackWithinMs to be applied', async () => {
    await using one = await alone();
    const id = await one.jobs.push(1);
    const jobs = disturbed(one, 'claim', () => after(1_500), { ackWithinMs: 1_000 });
    await using _ = jobs.work(({ signal }) => after(3_000).then(() => signal.aborted));
    expect(await one.jobs.finished(id)).toBe(false);
  });

  it('reruns a job after the grace period if its own handler for the previous attempt still hangs', async () => {
    await using one = await alone({ ackWithinMs: 1_000, attempts: 2 });
    let first;
    const handler = (job) => {
      first ??= job;
      return job === first ? job.nack().then(never) : [job.attempt, first.signal.aborted];
    };
    await using _ = one.jobs.work(handler, { concurrency: 2, ...quiet });
    expect(await one.jobs.finished(await one.jobs.push(1), { timeoutMs: 1_100 })).toEqual([2, true]);
  });

  it('warns once of an error that repeats', async () => {
    await using one = await alone({ attempts: 1 });
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    await one.jobs.pushMany(['throw', 'throw', 'return', 'return'], { each: (_, id) => ({ id }) });
    const jobs = disturbed(one, 'claim', failingOnce(rejected));
    await using _ = jobs.work(({ value }) => (value === 'throw' ? Promise.reject('broken') : new Date()));
    await after(2_000);
    expect(warn.mock.calls.map(([text]) => text)).toEqual([
      "the worker of the queue 'q' failed: rejected",
      "job 0 of the queue 'q' failed: broken",
      expect.stringMatching(/^job 2 of the queue 'q' has succeeded/),
    ]);
  });
});

describe('a job whose claim is applied late is released', () => {
  it.each([
    ['take has timed out', (jobs) => outcomeOf(jobs.take({ timeoutMs: 100 }))],
    ['the worker has stopped', (jobs) => after(100).then(jobs.work(never).stop)],
  ])('if %s', async (_, giveUp) => {
    await using one = await alone({ attempts: 1 });
    const id = await one.jobs.push(1);
    await giveUp(disturbed(one, 'claim', () => after(3_000)));
    await after(3_000);
    expect(await one.jobs.get(id)).toMatchObject({ state: 'waiting', attempt: 1, failures: 0 });
  });
});

it("a job that is interrupted by a node's stop returns to waiting and counts no stall, even with a stop timeout of 1 ms", async () => {
  await using one = await alone({ attempts: 1 });
  const id = await one.jobs.push(1);
  disturbed(one, 'excuse', () => after(100), { ackWithinMs: 1_000 }).work(never);
  await after(100);
  await one.cluster.nodes.get('a').stop({ timeoutMs: 1 });
  await one.cluster.start('a');
  await after(5_000);
  expect(await queue(one.cluster.kv(), 'q').get(id)).toMatchObject({ state: 'waiting', stalls: 0 });
});

it('progress that cannot be written is reported, and does not fail the job', async () => {
  await using one = await alone();
  const id = await one.jobs.push(1);
  const onError = vi.fn();
  await using _ = disturbed(one, 'progress', failingOnce(rejected)).work((job) => job.progress(1), { onError });
  expect(await one.jobs.finished(id)).toBe(false);
  expect(onError.mock.calls).toMatchObject([[rejected, { id }]]);
});
