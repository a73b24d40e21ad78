import { expect, it } from 'vitest';
import { times } from '../../../../tooling/vitest/lists.ts';
import { LoneMap } from '../../../../tooling/vitest/lone-map.ts';
import { drawBelow, seededRandom } from '../../../../tooling/vitest/random.ts';
import { hasAllRounds } from '../../../../tooling/vitest/rounds.ts';
import { queue } from '../../src/index.ts';
import { reasonOf } from '../support/queues.ts';
import { QueueModel } from './model.ts';

const states = ['waiting', 'delayed', 'active', 'dead', 'completed'];

function randomOf(seed) {
  const random = seededRandom(seed);
  const pick = (...list) => list[drawBelow(random, list.length)];
  return { pick, maybe: (...values) => pick(undefined, undefined, ...values) };
}

/**
 * Each call goes to the queue and to the model, and compares the results. A crash is a delivery that is never ended.
 */
function callsOf(map, jobs, model, { pick, maybe }) {
  const deliveries = [];
  const someId = () => pick('x', 'y', ...model.jobs.slice(-8).map(({ id }) => id));
  const send = (step) => map.kv.txn({ then: [{ type: 'queue', queue: 'q', ...step }] });
  const optionsOf = () => ({
    ...{ priority: maybe(1, -1), group: maybe('a', 'b'), dedupeKey: maybe('k') },
    ...{ attempts: maybe(1, 2), maxStalls: maybe(1), backoff: pick(0, 200) },
  });
  const push = async () => {
    const options = { ...optionsOf(), id: maybe('x', 'y'), delayMs: maybe(300) };
    const id = await pick(
      () => jobs.push(1, options),
      async () => (await jobs.pushMany([1], { each: () => options }))[0],
      async () => (await map.kv.txn({ then: [jobs.pushStep(1, options)] })).results[0].id,
    )();
    expect(id).toBe(model.push(options, id));
  };
  const claim = async () => {
    const count = pick(1, 3);
    const stalled = pick(undefined, 'pass', 'one', 'stop', 'alone');
    const { results, index: token } = await send({
      action: 'claim',
      count,
      stalled,
      ttlMs: 500,
      worker: 'w',
      waiter: 'w',
    });
    const expected = model.claim(count, 500, stalled);
    const claimed = results[0].jobs.map(({ id, ownId = id, attempt, lastProgress }) => [ownId, attempt, lastProgress]);
    expect(claimed).toEqual(expected.map(({ job }) => [job.id, job.attempt, job.progress]));
    for (const [i, { job }] of expected.entries()) job.sequence = results[0].jobs[i].id;
    deliveries.push(...expected.map((one, i) => ({ ...one, ids: { id: results[0].jobs[i].id, token } })));
  };
  const report = async () => {
    const delivery = pick(...deliveries.slice(-3));
    if (delivery === undefined) return;
    const stop = { [model.version === 5 ? 'isEarly' : pick('isEarly', 'isCrash')]: maybe(true) };
    const step = pick(
      ...['ack', 'nack', 'nack'].map((action) => ({ action })),
      { action: 'excuse', ...stop },
      { action: 'fail', isFinal: maybe(true) },
      { action: 'release', delayMs: maybe(0, 200), ...stop },
      { action: 'extend', ttlMs: 500 },
      { action: 'progress', value: model.now },
    );
    expect((await send({ ...step, ...delivery.ids })).results[0].ok).toBe(model.step(delivery, step));
  };
  const byId = async (id = someId(), job = model.find(id)) => {
    const isUnfinished = states.slice(0, 3).includes(job?.state);
    const call = pick('retry', 'cancel', 'remove', 'finished');
    if (call === 'retry') expect(await jobs.retry(id)).toBe(model.retry(job));
    else if (call === 'cancel') expect(await jobs.cancel(id)).toBe(isUnfinished && model.remove(job));
    else if (call === 'remove') {
      const keepsRecord = job?.state === 'completed' && id.length === 16;
      expect(await jobs.remove(id)).toBe(!keepsRecord && model.remove(job));
    } else if (!isUnfinished) {
      expect((await reasonOf(jobs.finished(id))) === undefined).toBe(
        ['completed', 'completed id'].includes(job?.state),
      );
    }
  };
  const operations = [
    async () => expect(await jobs.retryAll()).toBe(model.in('dead').filter((job) => model.retry(job)).length),
    async (state = pick(...states)) =>
      expect(await jobs.removeAll(state)).toBe(
        model.in(state, `${state} id`).filter((job) => model.remove(job)).length,
      ),
    () => {
      model.skipsDeadLetters = pick(true, false, false);
      if (model.skipsDeadLetters) for (const job of model.jobs) job.holdsGroup = false;
      return jobs.setOrdering({ skipDeadLetters: model.skipsDeadLetters });
    },
    () => {
      model.paused = !model.paused && pick(true, false, false, false);
      return model.paused ? jobs.pause() : jobs.resume();
    },
    () => {
      model.concurrency = pick(null, 3);
      return jobs.setLimits({ concurrency: model.concurrency });
    },
    async (state = pick('completed', 'dead')) => {
      model.maxCounts[state] = pick(2, 50);
      await jobs.setRetention({ [state]: { maxCount: model.maxCounts[state] } });
    },
    () => {
      model.scheduled = maybe(optionsOf());
      return model.scheduled ? jobs.schedule('s', '* * * * * *', 1, model.scheduled) : jobs.unschedule('s');
    },
    () => map.restart(),
  ];
  const operate = () => pick(...operations)();
  return [push, push, claim, claim, report, report, report, report, byId, operate, operate];
}

function summaryOf({ id, state, attempt, failures, stalls, progress }) {
  return JSON.stringify(
    state === 'completed' ? { id, state, attempt } : { id, state, attempt, failures, stalls, progress },
  );
}

it.each(times(hasAllRounds ? 12 : 3, (i) => i + 1))(
  'a queue behaves like the model of its diagram: seed %i',
  async (seed) => {
    const version = [5, 10, 6, 7, 8, 10][seed % 6];
    const map = new LoneMap({ version });
    const model = Object.assign(new QueueModel(), { version });
    const random = randomOf(seed);
    const jobs = queue(map.kv, 'q');
    const calls = callsOf(map, jobs, model, random);
    const seen = new Set();
    await map.kv.limitHistory({ maxChanges: 10 });
    for (let time = 50; time < 40_000; time += 50) {
      map.time = map.date = model.now = time;
      if (map.machine.nextWakeTime() <= time) map.wakeAt(time);
      model.wake();
      const listed = (await Promise.all(states.map((state) => jobs.list(state, { limit: 1_000 })))).flatMap(
        (page) => page.jobs,
      );
      if (model.scheduled && time % 1_000 === 0) {
        model.push(model.scheduled, listed.find(({ schedule }) => schedule?.tick === time)?.id);
      }
      expect(listed.map(summaryOf).sort()).toEqual(
        model
          .in(...states)
          .map(summaryOf)
          .sort(),
      );
      expect(await jobs.counts()).toEqual(Object.fromEntries(states.map((state) => [state, model.in(state).length])));
      expect((await jobs.status()).heldJobs ?? 0).toBe(model.held().length);
      for (const { state } of listed) seen.add(state);
      await random.pick(...calls)();
    }
    expect(seen).toEqual(new Set(states));
    await map.kv.deleteRange({ prefix: '' });
    expect(map.machine.query({ type: 'usage' }).bytes).toBe(0);
  },
);
