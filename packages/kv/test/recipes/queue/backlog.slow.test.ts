import { expect, it } from 'vitest';
import { times } from '../../../../../tooling/vitest/lists.ts';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';

const MiB = 1024 * 1024;
const value = { to: 'ann.doe.12@example.org' };
const error = 'connect ECONNREFUSED 10.0.0.1:5432 '.repeat(20);

const bytesOf = async (map) => (await map.kv.usage()).bytes;
const run = async (map, then) => (await map.apply({ type: 'txn', then })).value.results;
const step = (action, fields, queue = 'emails') => ({ type: 'queue', queue, action, ...fields });
const push = (options = {}) => ({ type: 'push', queue: 'emails', value, ...options });

/** Pushes jobs until the map is full, and returns their number. */
async function fill(quotaBytes, options = {}) {
  const map = new LoneMap();
  await map.kv.setLimits({ quotaBytes });
  let count = 0;
  for (const size of [1_000, 50, 1]) {
    const then = times(size, () => push(options));
    while (await run(map, then).catch(() => false)) count += size;
  }
  return { map, count };
}

async function claim(map, count = 1_000, queue = 'emails') {
  const [{ jobs }] = await run(map, [step('claim', { count, ttlMs: 60_000, worker: 'w', waiter: '1-0' }, queue)]);
  return jobs.map(({ id }) => ({ id, token: map.index }));
}

async function end(map, deliveries, action, fields = {}) {
  await run(
    map,
    deliveries.map((delivery) => step(action, { ...delivery, ...fields })),
  );
  return deliveries.length;
}

it('100,000 jobs of 30 bytes fit into a quota of 96 MiB', async () => {
  const map = new LoneMap();
  await map.kv.setLimits({ quotaBytes: 96 * MiB });
  const then = times(1_000, () => push());
  expect(JSON.stringify(value)).toHaveLength(31);
  for (let i = 0; i < 100; i++) await run(map, then);
  expect(await map.kv.usage()).toMatchObject({ keys: 100_000 });
  expect(await bytesOf(map)).toBeLessThanOrEqual(96 * MiB);
});

it('if every job in a full map fails, usage stays below 1.4 times the quota, and the jobs can still finish', async () => {
  const quotaBytes = 8 * MiB;
  const { map, count } = await fill(quotaBytes);
  for (let failed = 0; failed < count;) failed += await end(map, await claim(map), 'fail', { error, delayMs: 1_000 });
  expect(await bytesOf(map)).toBeGreaterThan(quotaBytes);
  expect(await bytesOf(map)).toBeLessThan(1.4 * quotaBytes);
  await expect(run(map, [push()])).rejects.toThrow('quota');
  const errors = [];
  for await (const { value: meta } of map.kv.scan({ prefix: '' })) if (meta.error) errors.push(meta.error.length);
  expect([errors.length, errors[0], errors.at(-1)]).toEqual([count, 100, 32]);

  map.wakeAt(5_000);
  const [first] = await claim(map, 1);
  await run(map, [step('ack', first), ...times(3, () => push({ queue: 'next' }))]);
  for (let done = 1; done < count;) {
    map.wakeAt(map.time + 1);
    done += await end(map, await claim(map), 'ack');
  }
  expect(await bytesOf(map)).toBeLessThan(quotaBytes);
});

it('a full map limits the number of running jobs, but every queue can run one', async () => {
  const { map, count } = await fill(9 * MiB);
  await map.kv.setLimits({ quotaBytes: 10 * MiB });
  await run(map, [push({ queue: 'other' }), push({ queue: 'other' })]);
  await map.kv.setLimits({ quotaBytes: 9 * MiB });
  const held = [];
  for (let i = 0; i < 10; i++) held.push(...(await claim(map)));
  expect(held).toHaveLength(Math.floor((4 * MiB) / 500));
  expect(held.length).toBeLessThan(count);
  expect(await claim(map, 2, 'other')).toHaveLength(1);
  await end(map, held.slice(0, 11), 'fail', { error, delayMs: 1_000 });
  expect(await claim(map)).toHaveLength(10);
});

it('no job uses more quota than in version 4, and members agree on usage after an upgrade or a restore', async () => {
  const options = [{}, { group: 'g'.repeat(500) }, { id: 'i'.repeat(200), attempts: 1 }, { backoff: { delayMs: 5 } }];
  const ends = [
    async () => {},
    (map) => claim(map),
    async (map) => end(map, await claim(map), 'fail', { error: 'größe ✓', delayMs: 1_000 }),
    async (map) => end(map, await claim(map), 'fail', { error, delayMs: 0 }).then(() => claim(map)),
    async (map) => run(map, [step('cancel', { id: (await claim(map))[0].id })]),
  ];
  for (const [option, treat] of options.flatMap((one) => ends.map((other) => [one, other]))) {
    const map = new LoneMap({ version: 4 });
    await run(map, [push(option)]);
    await treat(map);
    const before = await bytesOf(map);
    map.machine.version = 5;
    map.upgrade();
    const upgraded = await bytesOf(map);
    expect(upgraded).toBeLessThanOrEqual(before);
    if (treat === ends[0]) expect(before - upgraded).toBeGreaterThan(900);
    await map.restart();
    expect(await bytesOf(map)).toBe(upgraded);
  }
});
