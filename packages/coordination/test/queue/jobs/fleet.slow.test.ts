import { expect, it } from 'vitest';
import { times } from '../../../../../tooling/vitest/lists.ts';
import { after, clock } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../../src/index.ts';
import { alone, mortalKv, never, quiet, reportUncaught, untilAborted } from '../../support/queues.ts';

const names = ['mails', 'images'];
const concurrency = 4;
const jobMs = 2_000;
const restartMs = 1_000;
const loadMs = 80_000;
const options = { ackWithinMs: 4_000, runTimeoutMs: 3_000, backoff: 500 };

/** Each job is an ordinary one, except at these positions in its queue. */
const oddJobs = {
  mails: { 20: 'kills', 60: 'hangs once', 150: 'hangs', 200: 'hangs once' },
  images: { 40: 'hangs once', 90: 'stops', 220: 'kills' },
};

it('worker processes stay busy and every job ends, despite kills, deploys, and jobs that hang or crash their process', async () => {
  await using one = await alone();
  const queues = names.map((name) => queue(one.kv, name, options));
  const fleet = [];

  function start(place) {
    const process = { ...mortalKv(one), since: clock.now(), running: 0, isUp: true };
    process.exit = async (how) => {
      if (!process.isUp) return;
      process.isUp = false;
      await process[how]();
      await after(restartMs);
      start(place);
    };
    const perform = async (job) => {
      if (job.value === 'kills') void after(100).then(() => process.exit('kill'));
      if (job.value === 'stops') {
        void after(100)
          .then(reportUncaught)
          .then(() => process.exit('stop'));
      }
      await Promise.race([after(jobMs), untilAborted(job)]);
      await job.ack({ then: [{ type: 'increment', key: 'done' }] });
    };
    const handler = (job) => {
      process.running++;
      const freed = () => process.running--;
      if (job.value !== 'hangs' && (job.value !== 'hangs once' || job.attempt > 1)) return perform(job).finally(freed);
      // A run that hangs has its slot for its timeout and the grace period.
      return after(2 * options.runTimeoutMs)
        .then(freed)
        .then(never);
    };
    for (const name of names) queue(process.kv, name, options).work(handler, { concurrency, ...quiet });
    fleet[place] = process;
  }

  let pushed = 0;
  async function push(count) {
    const first = pushed;
    pushed += count;
    for (const [i, jobs] of queues.entries()) {
      await jobs.pushMany(times(count, (n) => oddJobs[names[i]][first + n] ?? 'fine'));
    }
  }

  async function disturb() {
    for (const place of [0, 1]) await after(9_000).then(() => fleet[place].exit('kill'));
    for (let deploy = 0; deploy < 2; deploy++) {
      await after(15_000);
      for (const place of fleet.keys()) await fleet[place].exit('stop');
    }
  }

  await push(30);
  times(3, start);
  const disturbed = disturb();
  const idleSlots = [];
  for (let second = 0; second < loadMs / 1_000; second++) {
    await push((3 * concurrency * 1_000) / jobMs);
    await after(1_000 + 7);
    const healthy = fleet.filter(({ isUp, since }) => isUp && clock.now() > since);
    idleSlots.push(...healthy.map(({ running }) => names.length * concurrency - running));
  }
  // Jobs wait all the time, so no healthy process may have a free slot.
  expect(Math.max(...idleSlots)).toBeLessThanOrEqual(0);
  const capacity = (idleSlots.length * names.length * concurrency * 1_000) / jobMs;
  expect((await one.kv.get('done')).value / capacity).toBeGreaterThan(0.75);

  await disturbed;
  for (let i = 0; i < 300 && (await queues[0].size()) + (await queues[1].size()) > 0; i++) await after(5_000);
  const dead = await Promise.all(queues.map(async (jobs) => (await jobs.list('dead')).jobs.map(({ value }) => value)));
  expect(dead).toEqual([
    ['kills', 'hangs'],
    ['stops', 'kills'],
  ]);
  expect(await Promise.all(queues.map((jobs) => jobs.size()))).toEqual([0, 0]);
  expect((await one.kv.get('done')).value).toBe(2 * pushed - 4);
});

/** Starts eight processes, and returns a function that replaces them one by one. */
function deployable(one, handler) {
  const start = () => {
    const process = mortalKv(one);
    queue(process.kv, 'q').work((job) => handler(job, process.kv), { concurrency, ...quiet });
    return process;
  };
  const fleet = times(8, start);
  return async () => {
    for (const _ of fleet.keys()) {
      fleet.push(start());
      await after(50);
      await fleet.shift().stop(500);
      await after(2_000);
    }
  };
}

it('rolling deploys do not penalize a long job in a quiet queue', async () => {
  await using one = await alone({ attempts: 1 });
  const deploy = deployable(one, (job) => Promise.race([after(120_000), untilAborted(job)]));
  const id = await one.jobs.push('export');
  for (let i = 0; i < 4; i++) await after(61_000).then(deploy);
  expect(await one.jobs.get(id)).toMatchObject({ failures: 0, stalls: 0 });
  await one.jobs.finished(id);
});

it('in a map at 95 percent of its quota, every job that writes a key completes once, despite temporary failures and a deploy', async () => {
  await using one = await alone();
  await one.jobs.pushMany(times(400, String));
  await one.kv.setLimits({ quotaBytes: Math.ceil((await one.kv.usage()).bytes / 0.95) });
  const upAt = clock.now() + 3_000;
  let sent = 0;
  const deploy = deployable(one, async ({ id }, kv) => {
    await after(100);
    if (clock.now() < upAt) throw new Error('the mail server is down');
    sent++;
    await kv.set(`sent/${id}`, true);
  });
  await deploy();
  expect([sent, await one.kv.count('sent/'), await one.jobs.size()]).toEqual([400, 400, 0]);
});
