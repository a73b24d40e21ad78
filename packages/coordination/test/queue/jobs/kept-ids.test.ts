import { describe, expect, it } from 'vitest';
import { times } from '../../../../../tooling/vitest/lists.ts';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';
import { after } from '../../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../../src/index.ts';
import { alone, reasonOf, stepsOn } from '../../support/queues.ts';

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
const ids = times(5, (i) => `event-${i}`);

describe.each([
  ['completed', { action: 'ack', value: 'sent' }, 'dropped'],
  ['dead', { action: 'fail', isFinal: true }, 'dead'],
])('the custom ids of %s jobs beyond the count', (state, ending, reason) => {
  async function finishAll(rule, version = undefined) {
    const map = new LoneMap({ version });
    const jobs = queue(map.kv, 'q');
    await jobs.setRetention({ [state]: rule });
    for (const id of ids) {
      await jobs.push(id, { id });
      await stepsOn(map).deliver(ending);
    }
    /** Lets the time pass, repeats every push, and returns the ids that were accepted again. */
    async function acceptedAt(time) {
      while (map.machine.nextWakeTime() <= time) map.wakeAt(Math.max(map.time, map.machine.nextWakeTime()));
      map.time = time;
      for (const id of ids) await jobs.push(id, { id });
      return (await jobs.list('waiting')).jobs.map(({ id }) => id);
    }
    map.wakeAt(10);
    return { map, jobs, acceptedAt };
  }

  it.each([
    [{ maxAgeMs: dayMs, maxCount: 2 }, dayMs, 5],
    [{ maxAgeMs: dayMs, maxCount: 0 }, dayMs, 5],
    [{ maxAgeMs: 8_000, maxCount: 2 }, 8_000, 5],
    [{ maxCount: 2 }, hourMs, 3],
    [{ maxCount: 0 }, hourMs, 5],
  ])('stay with %j for %i ms, and then %i are free', async (rule, keptMs, freed) => {
    const { map, jobs, acceptedAt } = await finishAll(rule);
    await map.restart();
    expect(await acceptedAt(keptMs - 1)).toEqual([]);
    expect((await jobs.counts())[state]).toBe(rule.maxCount);
    expect((await jobs.list(state)).jobs.map(({ id }) => id)).toEqual(ids.slice(5 - rule.maxCount));
    expect(await reasonOf(jobs.finished(ids[0]))).toBe(reason);
    expect(await acceptedAt(keptMs * 1.25)).toEqual(ids.slice(0, freed));
  });

  it('follow a later change of maxAgeMs', async () => {
    const { jobs, acceptedAt } = await finishAll({ maxAgeMs: hourMs, maxCount: 0 });
    await jobs.setRetention({ [state]: { maxAgeMs: dayMs, maxCount: 0 } });
    expect(await acceptedAt(5 * hourMs)).toEqual([]);
    await jobs.setRetention({ [state]: { maxAgeMs: hourMs, maxCount: 0 } });
    expect(await acceptedAt(5 * hourMs)).toEqual(ids);
  });

  it('are not evicted from a full map, and count towards its quota', async () => {
    const { map, jobs, acceptedAt } = await finishAll({ maxAgeMs: dayMs, maxCount: 0 });
    await map.kv.setLimits({ quotaBytes: (await map.kv.usage()).bytes - 1 });
    await map.kv.set('other', 1).catch(() => {});
    await expect(jobs.push(1, { id: 'new' })).rejects.toMatchObject({ code: 'RAFT_QUOTA_EXCEEDED' });
    expect(await acceptedAt(1_000)).toEqual([]);
  });

  it('are freed by remove and removeAll, and leave nothing behind', async () => {
    const { map, jobs, acceptedAt } = await finishAll({ maxCount: 1 });
    expect(await jobs.remove(ids[1])).toBe(true);
    expect(await acceptedAt(1_000)).toEqual([ids[1]]);
    expect(await jobs.removeAll(state)).toBe(4);
    expect((await acceptedAt(2_000)).toSorted()).toEqual(ids);
    await map.kv.deleteRange({ prefix: '' });
    expect((await map.kv.usage()).bytes).toBe(0);
  });

  it("leave no record in the map's version 9, as on a member of 0.14.0", async () => {
    const keysAfter = async (rule) => (await (await finishAll(rule, 9)).map.kv.usage()).keys;
    const withoutAnyJob = await keysAfter({ maxAgeMs: 0 });
    expect(withoutAnyJob).toBeGreaterThan(0);
    expect(await keysAfter({ maxAgeMs: dayMs, maxCount: 0 })).toBe(withoutAnyJob);
  });

  it("are forgotten in the map's version 9, whose logs must replay as they ran", async () => {
    const { acceptedAt } = await finishAll({ maxAgeMs: dayMs, maxCount: 2 }, 9);
    expect(await acceptedAt(1_000)).toEqual(ids.slice(0, 3));
  });
});

it('the id of a dead letter beyond a count without an age stays as long as that of a completed job', async () => {
  const map = new LoneMap();
  const jobs = queue(map.kv, 'q');
  await jobs.setRetention({ completed: { maxAgeMs: 2 * hourMs }, dead: { maxCount: 0 } });
  await jobs.push(1, { id: 'a' });
  await stepsOn(map).deliver({ action: 'fail', isFinal: true });
  const sizes = [];
  for (const time of [10, 2 * hourMs - 1, 2 * hourMs]) {
    map.wakeAt(time);
    await jobs.push(1, { id: 'a' });
    sizes.push(await jobs.size());
  }
  expect(sizes).toEqual([0, 0, 1]);
});

it('with a count of 0, a caller that waits for a custom id gets the result, and watchers one completion', async () => {
  await using one = await alone({ keepResultsMs: 5_000 });
  await one.jobs.setRetention({ completed: { maxCount: 0 } });
  const types = [];
  void (async () => {
    for await (const { type } of one.jobs.events()) types.push(type);
  })().catch(() => {});
  const result = one.jobs.finished(await one.jobs.push(1, { id: 'a' }));
  await after(100);
  await (await one.jobs.take()).ack({ result: 'sent' });
  expect(await result).toBe('sent');
  await after(10_000);
  expect(types).toEqual(['waiting', 'active', 'completed']);
  expect(await one.kv.count({ prefix: '_coordination/queue/q/results/' })).toBe(0);
});
