import { type QueueEvent, queue, UnrecoverableError } from '@raft/coordination';
import { expect, it, onTestFinished } from 'vitest';
import { range } from '../../../../tooling/vitest/lists.ts';
import { drawBelow, seededRandom } from '../../../../tooling/vitest/random.ts';
import { rounds } from '../../../../tooling/vitest/rounds.ts';
import { createTestCluster } from '../../src/testing/index.ts';

const seeds = range(Number(process.env.RAFT_QUEUE_SEEDS ?? rounds(12)), Number(process.env.RAFT_QUEUE_SEEDS_FROM ?? 1));
const quotaBytes = 150_000;
const retentionMs = 3_600_000;

it.each(seeds)('seed %i: no repeated push runs a job again, and no completed job is half done', async (seed) => {
  const random = seededRandom(seed);
  const below = (limit) => drawBelow(random, limit);
  const cluster = await createTestCluster({ handlerWaitMs: 0 });
  onTestFinished(() => cluster.stop());
  const { kv, advance } = cluster;
  await kv.setLimits({ quotaBytes });
  const mails = queue(kv, 'mails', { attempts: 100 });
  if (below(2) === 0) await mails.setRetention({ completed: { maxAgeMs: retentionMs } });

  const accepted = new Set<string>();
  const done = new Set<string>();
  const completions: string[] = [];
  void (async () => {
    for await (const { type, id } of mails.events()) if (type === 'completed') completions.push(id);
  })().catch(() => {});

  function work({ kv }) {
    const step = () => new Promise((resolve) => kv.clock.setTimer(resolve, 400));
    const handler = async ({ id, value: steps, signal }) => {
      for (let left = steps; left > 0; left--) {
        await step();
        if (signal.aborted) return;
      }
      done.add(id);
      return 'x'.repeat(below(600));
    };
    queue(kv, 'mails').work(handler, { concurrency: 30, onError() {} });
  }
  const workers = [cluster.addProcess(), cluster.addProcess()];
  workers.forEach(work);

  let [nextId, refusals, isFilled] = [0, 0, false];
  async function push(id) {
    const error = await mails.push(below(20) === 0 ? 12 : below(3), { id, maxStalls: 100 }).then(
      () => {},
      (one) => one,
    );
    if (error === undefined) return void accepted.add(id);
    expect(error.code).toBe('RAFT_QUOTA_EXCEEDED');
    if (!error.message.includes('custom id') || isFilled) return;
    refusals++;
    await kv.set('other', 'x'.repeat(100));
    await kv.delete('other');
  }
  const replace = (end) => async () => {
    const worker = workers[below(2)];
    await worker[end]();
    worker.restart();
    work(worker);
  };
  const pushNew = async () => {
    for (const _ of range(5 + below(20))) await push(`mail-${nextId++}`);
  };
  const repeat = async () => {
    for (const _ of range(10)) await push(`mail-${below(nextId + 1)}`);
  };
  const fillOrFree = async () => {
    isFilled = !isFilled;
    if (!isFilled) return kv.deleteAll({ prefix: 'cache/' });
    for (let i = 0; await kv.set(`cache/${i}`, 'x'.repeat(5_000)).then(Boolean, () => false); i++);
  };
  const events = [pushNew, pushNew, pushNew, repeat, replace('stop'), replace('crash'), fillOrFree];
  for (const _ of range(60)) {
    await events[below(events.length)]();
    await advance(below(3_000));
  }
  if (isFilled) await fillOrFree();
  await advance(600_000);
  // The ids fill the map in every life, at the latest now.
  for (let i = 0; refusals === 0 && i < 100; i++) await pushNew().then(() => advance(5_000));
  for (const id of [...accepted]) await push(id);
  await advance(600_000);

  expect(refusals).toBeGreaterThan(0);
  expect(completions.toSorted()).toEqual([...accepted].toSorted());
  expect(completions.filter((id) => !done.has(id))).toEqual([]);
});

it.each(seeds)('seed %i: dead letters and retentions let no job overtake its group, and free no id', async (seed) => {
  const random = seededRandom(seed);
  const below = (limit) => drawBelow(random, limit);
  const pick = (...list) => list[below(list.length)];
  const cluster = await createTestCluster({ handlerWaitMs: 0 });
  onTestFinished(() => cluster.stop());
  const { kv, advance } = cluster;
  await kv.setLimits({ quotaBytes: 4 * quotaBytes });
  const orders = queue(kv, 'orders');

  const pushed = new Map<string, string | undefined>();
  const seen: QueueEvent[] = [];
  void (async () => {
    for await (const event of orders.events()) seen.push(event);
  })().catch(() => {});

  let isHealthy = false;
  function work({ kv }) {
    const wait = (ms) => new Promise((resolve) => kv.clock.setTimer(resolve, ms));
    const handler = async (job) => {
      const fate = isHealthy ? 'return' : pick('return', 'return', 'return', 'throw', 'give up', 'hang', 'snooze');
      await wait(fate === 'hang' ? 5_000 : below(800));
      if (fate === 'throw') throw new Error('503');
      if (fate === 'give up') throw new UnrecoverableError('400');
      return fate === 'snooze' ? job.snooze(500) : 'x'.repeat(below(600));
    };
    queue(kv, 'orders', { ackWithinMs: 3_000 }).work(handler, { concurrency: 5, onError() {} });
  }
  const workers = [cluster.addProcess(), cluster.addProcess()];
  workers.forEach(work);

  const unlessFull = (error) => void expect(error.code).toBe('RAFT_QUOTA_EXCEEDED');
  const push = async (id, options) => (await kv.txn({ then: [orders.pushStep(1, { id, ...options })] })).results[0];
  const removed = new Set<string>();
  let [nextId, isFilled, mostHeld] = [0, false, 0];
  async function pushNew() {
    for (const _ of range(2 + below(8))) {
      const [id, group] = [`order-${nextId++}`, pick(undefined, 'a', 'b', 'c', 'd')];
      const limits = { attempts: pick(1, 2), maxStalls: pick(0, 1), runTimeoutMs: 2_000 };
      const options = { group, priority: pick(0, 1), delayMs: pick(0, 0, 700), ...limits };
      await push(id, options).then(() => pushed.set(id, group), unlessFull);
    }
  }
  async function repeat(ids = range(10).map(() => `order-${below(nextId + 1)}`)) {
    for (const id of ids.filter((one) => pushed.has(one) && !removed.has(one))) {
      expect(await push(id)).toEqual({ id, duplicate: true });
    }
  }
  async function operate() {
    const [call, state] = pick(['retry', 'dead'], ['retry', 'delayed'], ['remove', 'dead'], ['cancel', 'active']);
    const id = pick(undefined, ...(await orders.list(state)).jobs)?.id;
    if (id !== undefined && (await orders[call](id)) && call !== 'retry') removed.add(id);
  }
  const rule = () => pick(null, { maxCount: below(4) }, { maxCount: below(4), maxAgeMs: retentionMs });
  const retain = () => orders.setRetention({ completed: rule(), dead: rule() }).catch(unlessFull);
  const replace = async () => {
    const worker = pick(...workers);
    await worker[pick('stop', 'crash')]();
    worker.restart();
    work(worker);
  };
  const fillOrFree = async () => {
    isFilled = !isFilled;
    if (!isFilled) return kv.deleteAll({ prefix: 'cache/' });
    for (let i = 0; await kv.set(`cache/${i}`, 'x'.repeat(10_000)).then(Boolean, () => false); i++);
  };
  const events = [pushNew, pushNew, pushNew, repeat, operate, operate, () => orders.retryAll(), retain, replace];
  for (const _ of range(10)) await pushNew();
  for (const _ of range(60)) {
    await pick(...events, fillOrFree)();
    await advance(below(3_000));
    mostHeld = Math.max(mostHeld, (await orders.status()).heldJobs ?? 0);
  }
  isHealthy = true;
  for (const _ of range(3)) await advance(100_000).then(() => orders.retryAll());
  await repeat([...pushed.keys()]);
  await advance(100_000);

  const ended = new Set<string>();
  for (const { type, id } of seen) {
    if (type === 'completed' || type === 'removed' || type === 'cancelled') ended.add(id);
    if (type !== 'active' || pushed.get(id) === undefined) continue;
    const [first] = [...pushed].find(([other, group]) => group === pushed.get(id) && !ended.has(other))!;
    expect(id).toBe(first);
  }
  expect([...pushed].filter(([id, group]) => group !== undefined && !ended.has(id))).toEqual([]);
  expect(mostHeld).toBeGreaterThan(0);
});
