// @module-tag variant

import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { LoneMap } from '../../../tooling/vitest/lone-map.ts';
import { collectWarnings, outcomeOf } from '../../../tooling/vitest/option-warnings.ts';
import { counter, cron, lock, queue, rateLimit } from '../src/index.ts';

const guard = { key: 'lock', version: 1 };
const conditions = { guard, if: [guard], onlyIf: false };
const expectations = { ...conditions, overwrite: false, expectedVersion: 0, version: 0, prevValue: '', NX: true };
const expiries = { expiration: { type: 'EX', value: 60 }, expireIn: 1, EXAT: 1, expireInSeconds: 1 };
const selections = { match: 'a*', filter: () => true, gte: 'a', range_end: 'b', startsWith: 'a' };
const attempts = { retryLimit: 0, retries: 0, maxAttempts: 1, retry: false, maxStalledCount: 0 };
const ofJob = { ...conditions, ...expiries, ...attempts, deduplication: { id: 'a' }, singletonKey: 'a', startAfter: 9 };
const someJobs = { filter: () => true };

it.each([
  [(kv, o) => kv.set('k', 1, o), { ...expectations, ...expiries, condition: 'NX', KEEPTTL: true, revision: 1 }],
  [(kv, o) => kv.setMany([{ key: 'k', value: 1 }], o), { ...expectations, ...expiries }],
  [(kv, o) => kv.setMany([{ key: 'k', value: 1, ...o }]), { if: [guard], expect: { version: 0 }, ttlMs: 1, ttl: 1 }],
  [(kv, o) => kv.cas('k', { version: 0 }, 1, o), { ...conditions, ...expiries }],
  [(kv, o) => kv.delete('k', o), { ...expectations, value: 0, revision: 1 }],
  [(kv, o) => kv.deleteRange({ prefix: 'k' }, o), { ...conditions, ...selections, prefix: 'k/1', limit: 1 }],
  [(kv, o) => kv.txn({ then: [] }, o), expectations],
  [(kv, o) => kv.update('k', () => 1, o), { ...expectations, ...expiries }],
  [(kv, o) => kv.transact((tx) => tx.set('k', 1, o)), { ...expectations, ...expiries }],
  [(kv, o) => kv.transact((tx) => tx.range(o)), selections],
  [(kv, o) => kv.scan(o), { ...selections, key: 'a', cursor: 'a' }],
  [(kv, o) => kv.range({}, o), { ...selections, prefix: 'a' }],
  [(kv, o) => kv.count(o), selections],
  [(kv, o) => kv.watch(o), { ...selections, startRevision: 1 }],
  [(kv, o) => lock(kv, 'l', o), { ifAvailable: true, wait: false, retryCount: 0, expiry: 1 }],
  [(kv, o) => counter(kv, 'c').add(1, o), { ...conditions, ...expiries, min: 0, max: 5 }],
  [(kv, o) => rateLimit(kv, 'r', { limit: 1, windowMs: 1, ...o }), { dryRun: true, key: 'ann' }],
  [(kv, o) => cron(kv, 'c', '@yearly', () => {}, o), { maxRuns: 1, endDate: new Date(), scheduled: false }],
  [(kv, o) => queue(kv, 'q', o), { ...attempts, defaultJobOptions: { attempts: 1 }, limiter: { max: 1 } }],
  [(kv, o) => queue(kv, 'q').push(1, o), ofJob],
  [(kv, o) => queue(kv, 'q').pushStep(1, o), ofJob],
  [(kv, o) => queue(kv, 'q').pushMany([1], { each: () => o }), ofJob],
  [(kv, o) => queue(kv, 'q').work(() => {}, o), { ...someJobs, ...attempts, autorun: false }],
  [(kv, o) => queue(kv, 'q').take(o), someJobs],
  [(kv, o) => queue(kv, 'q').list('dead', o), someJobs],
  [(kv, o) => queue(kv, 'q').removeAll('waiting', o), { ...someJobs, group: 'a', grace: 1, limit: 1, ids: ['a'] }],
  [(kv, o) => queue(kv, 'q').retryAll(o), { ...someJobs, group: 'a', count: 1 }],
])(
  'an unsupported option that is unsafe to ignore, such as a condition or an expiry, throws and writes nothing: %s',
  async (call, options) => {
    const map = new LoneMap();
    const { index } = map;
    for (const [option, value] of Object.entries(options)) {
      expect(await outcomeOf(() => call(map.kv, { [option]: value })), option).toMatchObject({ details: { option } });
    }
    expect(map.index).toBe(index);
  },
);

it('a guard, prefix or queue setting is accepted in the options of a call that already applies it', async () => {
  await using cluster = await KvCluster.start(['a']);
  collectWarnings();
  const kv = cluster.kv();
  await using held = await lock(kv, 'l');
  expect(await kv.txn({ if: [held.guard], then: [{ type: 'set', key: 'k', value: 1 }] }, held)).toMatchObject({
    ok: true,
  });
  const keys = { prefix: 'k' };
  expect(await kv.count('k', keys)).toBe(1);
  expect(await kv.deleteRange(keys, keys)).toMatchObject({ deleted: 1 });
  const options = { attempts: 1, concurrency: 2 };
  const jobs = queue(kv, 'q', options);
  await using _worker = jobs.work((job) => kv.delete('k', job).then(() => 'done'), options);
  expect(await jobs.finished(await jobs.push(1, options))).toBe('done');
});

it('setMany and pushMany accept items with extra properties that look like options, such as version or expiry', async () => {
  await using cluster = await KvCluster.start(['a']);
  collectWarnings();
  const kv = cluster.kv();
  const columns = { version: 0, etag: 'a', oldValue: 5, guard: 'Ann', expiry: '12/30', validUntil: 9, parent: 'p' };
  const row = { key: 'k', value: 1, id: 'first', ...columns };
  await kv.setMany([row]);
  expect(await kv.get('k')).toMatchObject({ value: 1 });
  const jobs = queue(kv, 'q');
  expect(await jobs.pushMany([row], { each: (one) => one })).toEqual(['first']);
  expect(await jobs.push(row, { ...row, id: 'second' })).toBe('second');
  await expect(jobs.push(row, { parent: row.parent })).rejects.toThrow("no option 'parent'");
});

it('reads, writes and watches share one object of settings', async () => {
  await using cluster = await KvCluster.start(['a']);
  const warnings = collectWarnings();
  const kv = cluster.kv().namespace('n/');
  const { index } = await kv.set('a/1', 1);
  const snapshot = { namespace: 'n/', prefix: 'a/', limit: 5, reverse: true, revision: index };
  const settings = { ...snapshot, from: index + 1 };
  // On a write, `revision` would be a condition that is not checked, so it throws.
  const { revision: _, ...forWrites } = settings;
  await kv.set('a/2', 2, forWrites);
  await kv.delete('a/1', forWrites);
  expect((await kv.range(settings, settings)).entries).toMatchObject([{ key: 'a/1' }]);
  expect((await kv.range({ prefix: 'b/' }, settings)).entries).toEqual([]);
  expect(await kv.count('', settings)).toBe(1);
  const changes = kv.watch(settings);
  expect((await changes.next()).value).toMatchObject({ key: 'a/2' });
  await changes.return();
  await kv.watch(snapshot).return();
  expect(warnings).toContain('watch has no option "revision"');
});

it('a queue, its jobs, its worker and a lock share one object of settings', async () => {
  await using cluster = await KvCluster.start(['a']);
  collectWarnings();
  const settings = { attempts: 2, maxStalls: 3, runTimeoutMs: 900, group: 'g', concurrency: 2, limit: 5, ttlMs: 5_000 };
  await using _held = await lock(cluster.kv(), 'l', settings);
  const jobs = queue(cluster.kv(), 'q');
  const id = await jobs.push(1, settings);
  expect(await queue(cluster.kv(), 'q', settings).counts(settings)).toMatchObject({ waiting: 1 });
  await using _worker = jobs.work((job) => job.group, settings);
  expect(await jobs.finished(id, settings)).toBe('g');
});

it('a queue and its worker accept settings whose rateLimit is for setLimits', async () => {
  await using cluster = await KvCluster.start(['a']);
  collectWarnings();
  const settings = { attempts: 3, rateLimit: { limit: 5, windowMs: 1_000 } };
  const jobs = queue(cluster.kv(), 'q', settings);
  expect(process.emitWarning).toHaveBeenCalledWith(
    expect.stringContaining('call setLimits({ rate })'),
    expect.anything(),
  );
  await jobs.setLimits({ rate: settings.rateLimit });
  await using _worker = jobs.work(() => 'done', settings);
  expect(await jobs.finished(await jobs.push(1, settings))).toBe('done');
});

it('a rate limit and a counter accept a shared options object with an extra key property', async () => {
  await using cluster = await KvCluster.start(['a']);
  collectWarnings();
  const settings = { key: 'ann', limit: 2, windowMs: 1_000 };
  expect(await rateLimit(cluster.kv(), 'login:ann', settings)).toMatchObject({ remaining: 1 });
  expect(await counter(cluster.kv(), 'logins').add(1, settings)).toBe(1);
});

it('a lock accepts the options object of a queue', async () => {
  await using cluster = await KvCluster.start(['a']);
  collectWarnings();
  await using held = await lock(cluster.kv(), 'l', { attempts: 3, timeoutMs: 1_000 });
  expect(held.isHeld()).toBe(true);
});

it('a held lock or a job may be passed as the options, for its signal', async () => {
  await using cluster = await KvCluster.start(['a']);
  collectWarnings();
  const kv = cluster.kv();
  const held = await lock(kv, 'l');
  await kv.set('k', 1, held);
  await held.release();
  await expect(kv.set('k', 2, held)).rejects.toBe(held.signal.reason);
  const jobs = queue(kv, 'q');
  await using _worker = jobs.work(async (job) => (await jobs.counts(job)).active);
  expect(await jobs.finished(await jobs.push(1, { group: 'g' }))).toBe(1);
});
