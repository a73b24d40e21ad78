import { expect, it } from 'vitest';
import { times } from '../../../../../tooling/vitest/lists.ts';
import { after } from '../../../../../tooling/vitest/virtual-clock.ts';
import { lock } from '../../../src/index.ts';
import { alone, outcomeOf, quiet } from '../../support/queues.ts';

const add = (amount) => async (tx) => {
  const total = ((await tx.get('total'))?.value ?? 0) + amount;
  tx.set('total', total);
  return total;
};

it("job.transact commits each job's writes and result exactly once, despite conflicts", async () => {
  await using one = await alone({ keepResultsMs: 60_000 });
  const ids = await one.jobs.pushMany(times(20, () => 1));
  let runs = 0;
  const disturbed = async (tx) => {
    const total = await add(1)(tx);
    if (runs++ < 5) await one.kv.txn({ then: [{ type: 'increment', key: 'total', by: 0 }] });
    return total;
  };
  await using _ = one.jobs.work((job) => job.transact(disturbed), { concurrency: 4 });
  const results = await Promise.all(ids.map((id) => one.jobs.finished(id)));
  expect(results.sort((a, b) => a - b)).toEqual(times(20, (i) => i + 1));
  expect(runs).toBeGreaterThan(20);
});

it('writes nothing once another worker has the job, or the job has ended', async () => {
  await using one = await alone({ ackWithinMs: 1_000, backoff: 0 });
  await one.jobs.push(1);
  const late = await one.jobs.take();
  await after(2_000);
  const current = await one.jobs.take();
  for (const work of [add(1), (tx) => tx.increment('total')]) {
    expect(await outcomeOf(late.transact(work))).toMatchObject({ code: 'RAFT_LEASE_EXPIRED' });
  }
  expect(await current.transact(add(10))).toBe(10);
  expect(await outcomeOf(current.transact(add(10)))).toMatchObject({ code: 'RAFT_LEASE_EXPIRED' });
  expect([(await one.kv.get('total')).value, await one.jobs.size()]).toEqual([10, 0]);
});

it('acknowledges a job whose function writes nothing, and not one whose function throws', async () => {
  await using one = await alone({ attempts: 2, backoff: 0 });
  const [plain, failing] = await one.jobs.pushMany(['plain', 'failing']);
  const work =
    ({ value }) =>
    (tx) => {
      if (value === 'plain') return;
      tx.set('total', 1);
      throw new Error('no');
    };
  await using _ = one.jobs.work((job) => job.transact(work(job)).catch(() => {}), quiet);
  await one.jobs.finished(plain);
  expect(await outcomeOf(one.jobs.finished(failing))).toMatchObject({ details: { reason: 'dead' } });
  expect(await one.kv.get('total')).toBeNull();
});

it('tx.require accepts the guard of a lock in another namespace, and fails the transaction if the lock is released before the commit', async () => {
  await using one = await alone();
  const held = await lock(one.kv.namespace('locks/'), 'name');
  const kv = one.kv.namespace('data/');
  const write = (meanwhile) => async (tx) => {
    tx.require(held.guard);
    await add(1)(tx);
    await meanwhile?.();
  };
  await kv.transact(write());
  expect(await outcomeOf(kv.transact(write(() => held.release())))).toMatchObject({ code: 'RAFT_CONDITION_FAILED' });
  expect((await kv.get('total')).value).toBe(1);
});

it("job.transact rejects at the job's runTimeoutMs if its function hangs", async () => {
  await using one = await alone({ runTimeoutMs: 1_000 });
  await one.jobs.push(1);
  let outcome;
  const work = async (job) => {
    outcome = await outcomeOf(job.transact(() => new Promise(() => {})));
  };
  await using _ = one.jobs.work(work, quiet);
  await after(1_500);
  expect(outcome).toMatchObject({ code: 'RAFT_TIMEOUT', message: expect.stringContaining('runTimeoutMs') });
});
