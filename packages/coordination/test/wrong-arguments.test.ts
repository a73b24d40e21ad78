import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { collectWarnings, outcomeOf } from '../../../tooling/vitest/option-warnings.ts';
import * as recipes from '../src/index.ts';

const { counter, cron, elect, lock, queue, rateLimit, tryLock } = recipes;
const yearly = ['0 0 1 1 *', () => {}];

/** The arguments between the client and the options. */
const leading = { withLock: ['x', () => {}], cron: ['x', ...yearly], nodeCronCoordinator: [] };

async function expectRejected(kv, call, message) {
  const before = await kv.revision();
  expect(await outcomeOf(call), String(call)).toMatchObject({
    code: 'RAFT_VALIDATION',
    message: expect.stringContaining(message),
  });
  expect(await kv.revision()).toBe(before);
}

it('every function rejects a wrong client, option or surplus argument, and writes nothing', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  for (const [name, recipe] of Object.entries(recipes)) {
    const first = leading[name] ?? ['x'];
    await expectRejected(kv, () => recipe(cluster.nodes.get('a'), ...first), 'must be a KvClient');
    for (const rest of [[{ delay: 1 }], [60], [{}, {}]])
      await expectRejected(kv, () => recipe(kv, ...first, ...rest), name);
  }
});

it('every method does, and what it belongs to goes on', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const [jobs, count] = [queue(kv, 'q'), counter(kv, 'c')];
  await jobs.push(1);
  const job = await jobs.take();
  const methods = [
    ...['take', 'jobs', 'size'].map((name) => [jobs, name]),
    ...['ack', 'nack', 'extend'].map((name) => [job, name]),
    ...['get', 'reset'].map((name) => [count, name]),
    [jobs, 'push', 1],
    [count, 'add', 1],
  ];
  for (const [object, name, ...first] of methods) {
    await expectRejected(
      kv,
      () => object[name](...first, { timeout: 1 }),
      `${name} has no option 'timeout': did you mean 'timeoutMs'?`,
    );
    await expectRejected(kv, () => object[name](...first, 60), 'must be an object');
    await expectRejected(kv, () => object[name](...first, {}, 60), 'too many');
  }
  await expectRejected(kv, () => jobs.push(1, { delayMs: 1 }), 'only nack delays');
  await expectRejected(kv, () => jobs.push(1, { priority: 1 }), "no option 'priority'");
  await expectRejected(kv, () => job.nack({ delay: 1 }), "did you mean 'delayMs'?");
  await expectRejected(kv, () => job.extend({ ackWithinMs: 1 }), 'give ackWithinMs to queue()');
  await expectRejected(kv, () => queue(kv, 'q', { visibilityTimeout: 1 }), "did you mean 'ackWithinMs'?");
  await expectRejected(kv, () => tryLock(kv, 'l', { timeoutMs: 1 }), 'it does not wait');
  await expectRejected(kv, () => lock(kv, 'l', { permits: 2 }), "no option 'permits'");
  await expectRejected(kv, () => cron(kv, 'c', ...yearly, { tz: 'UTC' }), "did you mean 'timeZone'?");
  await expectRejected(kv, () => cron(kv, 'c', ...yearly, { onError: 'log' }), 'must be a function');
  await expectRejected(kv, () => rateLimit(kv, 'r', { limit: 1, windowMs: 1, cost: 2 }), "no option 'cost'");
  await expectRejected(kv, () => jobs.size({ state: 'due' }), "no option 'state'");
  await expectRejected(kv, () => queue(kv, 'q', { deadLetterQueue: 'd' }), "no option 'deadLetterQueue'");
  expect(await job.ack()).toBe(true);

  await using held = await lock(kv, 'l');
  await expect(held.release({ delayMs: 1 })).rejects.toThrow("release has no option 'delayMs'");
  expect(held.signal.aborted).toBe(false);
  await using schedule = cron(kv, 'c', ...yearly);
  await expect(schedule.stop({ timeoutMs: 1 })).rejects.toThrow("stop has no option 'timeoutMs'");
  await expect(schedule.lastRun({ timeout: 1 })).rejects.toThrow("did you mean 'timeoutMs'?");
  expect(() => schedule.nextTick(new Date())).toThrow('too many');
});

it('a harmless property gets one warning, from the call that was given it', async () => {
  await using cluster = await KvCluster.start(['a']);
  const [warnings, kv] = [collectWarnings(), cluster.kv()];
  for (const _ of [1, 2]) {
    await queue(kv, 'q').push(1, { user: 'ann' });
    // As a listener, it gets the arguments of the event.
    await (await lock(kv, 'l', { user: 'ann' })).release('SIGTERM', 15);
  }
  expect(warnings).toEqual(['push has no option "user"', 'lock has no option "user"']);
});

it('a name that only starts or ends like a missing feature is harmless', async () => {
  await using cluster = await KvCluster.start(['a']);
  const [warnings, kv] = [collectWarnings(), cluster.kv()];
  await queue(kv, 'q').push(1, { account: 1, country: 1 });
  await counter(kv, 'c').reset({ topic: 1 });
  await rateLimit(kv, 'r', { limit: 1, windowMs: 1, keyboard: 1 });
  expect(warnings).toHaveLength(4);
});

it('jobs and candidates take plain data, and name what is not', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  await queue(kv, 'q').push(runInNewContext('({ to: "ann", cc: undefined })'));
  expect((await queue(kv, 'q').take()).value).toStrictEqual({ to: 'ann' });
  await expect(queue(kv, 'q').push({ at: new Date() })).rejects.toThrow(': value.at is a Date');
  await expect(elect(kv, 'e', { value: { id: 1n } })).rejects.toThrow(': value.id is a BigInt');
});
