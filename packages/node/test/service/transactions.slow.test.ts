import { queue } from '@raft/coordination';
import { createTestCluster } from '@raft/node/testing';
import { describe, expect, it } from 'vitest';
import { times } from '../../../../tooling/vitest/lists.ts';
import { seededRandom } from '../../../../tooling/vitest/random.ts';

const wait = (kv, ms) => new Promise((resolve) => kv.clock.setTimer(resolve, ms));
const add = (kv, key) => kv.update(key, (value = 0) => value + 1);

describe('a slow report on busy accounts', () => {
  const report = (kv, key) =>
    kv
      .transact(async (tx) => {
        const { entries } = await tx.range({ prefix: 'accounts/' });
        await wait(kv, 50);
        tx.set(key, entries.length);
      })
      .catch(() => {});

  it.each([
    [1, 'sum'],
    [8, 'sum'],
    [1, 'accounts/sum'],
  ])('blocks other transactions of its process only briefly if it keeps conflicting (%i of %s)', async (count, key) => {
    await using cluster = await createTestCluster();
    const { kv } = cluster;
    const other = cluster.addProcess().kv;
    await add(kv, 'accounts/ann');
    times(count, () => report(kv, key));
    const waits = [];
    for (let i = 0; i < 100; i++) {
      const since = kv.clock.now();
      waits.push(add(kv, 'accounts/ann').then(() => kv.clock.now() - since));
      await add(other, 'accounts/bob');
      await cluster.advance(40);
    }
    await cluster.advance(1_000);
    expect(Math.max(...(await Promise.all(waits)))).toBeLessThan(2_000);
  });

  it.each(['sum', 'accounts/sum'])(
    'still commits its result to the key %s while the same process keeps updating an account',
    async (key) => {
      await using cluster = await createTestCluster();
      await add(cluster.kv, 'accounts/ann');
      void report(cluster.kv, key);
      for (let i = 0; i < 10; i++) {
        void add(cluster.kv, 'accounts/ann');
        await cluster.advance(40);
      }
      expect(await cluster.kv.get(key)).not.toBeNull();
    },
  );
});

it('transactions that keep conflicting with another process do not all retry at once', async () => {
  await using cluster = await createTestCluster();
  const { kv } = cluster;
  const other = cluster.addProcess().kv;
  let runs = 0;
  const outrun = async () => {
    runs++;
    await add(other, 'a');
    await wait(kv, 250);
    return 0;
  };
  times(20, () => kv.update('a', outrun).catch(() => {}));
  await cluster.advance(15_000);
  runs = 0;
  await cluster.advance(5_000);
  // One contender runs 20 times in that time.
  expect(runs).toBeGreaterThanOrEqual(20);
  expect(runs).toBeLessThan(60);
});

it.each([0, 80])(
  'updates of one key keep committing under fourfold overload, if their durations vary by %i ms',
  async (spreadMs) => {
    await using cluster = await createTestCluster();
    const { kv } = cluster;
    const random = seededRandom(1);
    const change = (sold = 0) => wait(kv, 50 + Math.round((random() - 0.5) * spreadMs)).then(() => sold + 1);
    const order = () => kv.update('sold', change, { timeoutMs: 1_000 }).catch(() => {});
    times(640, () => kv.clock.setTimer(order, Math.round(random() * 8_000)));
    await cluster.advance(3_000);
    const before = (await kv.get('sold')).value;
    await cluster.advance(5_000);
    expect((await kv.get('sold')).value - before).toBeGreaterThan(50);
  },
);

it.each([
  (tx) => tx.count('seats/'),
  async (tx) => (await tx.range({ prefix: 'seats/' })).entries.length,
  async (tx) => (await tx.range({ start: 'seats/1', end: 'seats/2' })).entries.length,
])('transactions that conflict on a range commit one after another, with one log entry each (%#)', async (count) => {
  await using cluster = await createTestCluster();
  const kv = cluster.kv.namespace('hall/');
  const before = await kv.revision();
  await Promise.all(times(40, (i) => kv.transact(async (tx) => tx.set(`seats/${100 + i}`, await count(tx)))));
  expect((await kv.revision()) - before).toBeLessThan(44);
  expect((await kv.range()).entries.map(({ value }) => value)).toEqual(times(40, (i) => i));
});

it.each([
  (i) => ({ start: `nights/${100 + 2 * i}`, end: `nights/${102 + 2 * i}` }),
  (i) => ({ prefix: 'nights/', after: `nights/${100 + 2 * i}`, end: `nights/${102 + 2 * i}` }),
  () => ({ prefix: 'nights/', limit: 1 }),
])('transactions that write outside the ranges that the others read need no retry (%#)', async (rangeOf) => {
  await using cluster = await createTestCluster();
  await cluster.kv.setMany(times(2, (i) => ({ key: `nights/0${i}`, value: i })));
  let runs = 0;
  const book = (i) => async (tx) => {
    runs++;
    await tx.range(rangeOf(i));
    tx.set(`nights/${101 + 2 * i}`, i);
  };
  await Promise.all(times(20, (i) => cluster.kv.transact(book(i))));
  expect(runs).toBe(20);
});

it('transactions on overlapping ranges commit one after another after one conflict', async () => {
  await using cluster = await createTestCluster();
  const { kv } = cluster;
  const before = await kv.revision();
  const book = (i) => async (tx) => tx.set(`seats/5${i}`, await tx.count({ start: `seats/1${i}`, end: 'seats/9' }));
  await Promise.all(times(40, (i) => kv.transact(book(i))));
  expect((await kv.revision()) - before).toBeLessThan(84);
});

describe('a transaction completes without advancing virtual time', () => {
  it('when it is one of many consecutive updates of a key whose first update took 500 ms', async () => {
    await using cluster = await createTestCluster();
    const { kv } = cluster;
    await Promise.all([kv.update('a', () => wait(kv, 500).then(() => 0)), cluster.advance(500)]);
    for (let i = 1; i < 40; i++) expect(await add(kv, 'a')).toBe(i);
  });

  it('when it is queued behind another transaction that awaits it', async () => {
    await using cluster = await createTestCluster();
    const disturbed = async (value = 0) => {
      if (value < 2) await add(cluster.kv, 'a');
      return value + 10;
    };
    expect(await cluster.kv.update('a', disturbed)).toBe(12);
  });
});

describe("a job's transaction", () => {
  /** Runs a job with two attempts for two minutes. */
  async function outcomeOf(handler, options = {}) {
    await using cluster = await createTestCluster({ handlerWaitMs: 0 });
    const worker = cluster.addProcess();
    const jobs = queue(cluster.kv, 'jobs');
    let runs = 0;
    queue(worker.kv, 'jobs').work((job) => handler(job, worker, ++runs), { onError() {} });
    const id = await jobs.push(1, { attempts: 2, ...options });
    await cluster.advance(120_000);
    return { runs, isDead: (await jobs.get(id))?.state === 'dead', isWritten: (await cluster.kv.get('out')) !== null };
  }
  const writeAfter = (work) => async (tx) => {
    await work(tx);
    tx.set('out', 1);
  };
  const failed = { runs: 2, isDead: true, isWritten: false };

  it.each([(kv) => () => wait(kv, 31_000), (kv) => (tx) => tx.get('a').then(() => wait(kv, 31_000))])(
    'that times out counts as a failed attempt of the job (%#)',
    async (slow) => {
      expect(await outcomeOf((job, { kv }) => job.transact(writeAfter(slow(kv))))).toEqual(failed);
    },
  );

  it('uses no attempt if the cluster leaves a read unanswered', async () => {
    const handler = (job, worker, run) => {
      const read = async (tx) => {
        await tx.get('a');
        if (run < 4) worker.partition();
        await tx.get('b');
      };
      return job.transact(writeAfter(read), { timeoutMs: 500 }).finally(() => void worker.heal());
    };
    expect(await outcomeOf(handler)).toEqual({ runs: 4, isDead: false, isWritten: true });
  });

  it.each([
    (job, { kv }) => job.transact(writeAfter(() => wait(kv, 1_500))),
    (job, { kv }) => void job.transact(writeAfter(() => wait(kv, 1_500))),
    (job, { kv }) => wait(kv, 1_500).then(() => job.transact((tx) => tx.set('out', 1))),
  ])('starts no commit after runTimeoutMs (%#)', async (handler) => {
    expect(await outcomeOf(handler, { runTimeoutMs: 1_000 })).toEqual(failed);
  });
});

it('jobs with attempts: 1 all complete exactly once, although a partition outlasts the timeout of their queued transactions', async () => {
  await using cluster = await createTestCluster({ handlerWaitMs: 0 });
  const service = cluster.addProcess();
  const payments = queue(cluster.kv, 'payments', { attempts: 1 });
  const book = async (tx) => {
    const balance = (await tx.get('balance'))?.value ?? 0;
    await wait(service.kv, 5);
    tx.set('balance', balance + 1);
  };
  await payments.pushMany(times(20, (i) => i));
  const settings = { concurrency: 20, onError() {} };
  queue(service.kv, 'payments').work((job) => job.transact(book, { timeoutMs: 5_000 }), settings);
  await cluster.advance(12);
  service.partition();
  await cluster.advance(8_000);
  await service.heal();
  await cluster.advance(120_000);
  expect(await payments.counts()).toMatchObject({ dead: 0, completed: 20 });
  expect((await cluster.kv.get('balance')).value).toBe(20);
});
