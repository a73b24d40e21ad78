import { queue } from '@raft/coordination';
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
