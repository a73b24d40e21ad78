// @module-tag variant

import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { LoneMap } from '../../../tooling/vitest/lone-map.ts';
import { outcomeOf } from '../../../tooling/vitest/option-warnings.ts';
import { counter, cron, lock, queue, rateLimit } from '../src/index.ts';

const guard = { key: 'lock', version: 1 };
const conditions = { guard, if: [guard], onlyIf: false };
const expectations = { ...conditions, overwrite: false, expectedVersion: 0, version: 0, prevValue: '', NX: true };
const expiries = { expiration: { type: 'EX', value: 60 }, expireIn: 1, EXAT: 1, expireInSeconds: 1 };
const selections = { match: 'a*', filter: () => true, gte: 'a', range_end: 'b', startsWith: 'a' };
const attempts = { retryLimit: 0, retries: 0, maxAttempts: 1, retry: false, maxStalledCount: 0 };
const ofJob = {
  ...conditions,
  ...expiries,
  ...attempts,
  deduplication: { id: 'a' },
  scheduledFor: new Date(),
  singletonKey: 'a',
  startAfter: 9,
};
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
  [(kv, o) => rateLimit(kv, 'r', { limit: 1, windowMs: 1, ...o }), { dryRun: true, key: 'ann', points: 5 }],
  [
    (kv, o) => cron(kv, 'c', '@yearly', () => {}, o),
    { maxRuns: 1, endDate: new Date(), scheduled: false, zone: 'Asia/Tokyo' },
  ],
  [(kv, o) => queue(kv, 'q', o), { ...attempts, defaultJobOptions: { attempts: 1 }, limiter: { max: 1 } }],
  [(kv, o) => queue(kv, 'q').push(1, o), ofJob],
  [(kv, o) => queue(kv, 'q').pushStep(1, o), ofJob],
  [(kv, o) => queue(kv, 'q').pushMany([1], { each: () => o }), ofJob],
  [(kv, o) => queue(kv, 'q').work(() => {}, o), { ...someJobs, ...attempts, attempts: 1, autorun: false }],
  [(kv, o) => queue(kv, 'q').take(o), someJobs],
  [(kv, o) => queue(kv, 'q').list('dead', o), someJobs],
  [(kv, o) => queue(kv, 'q').removeAll('waiting', o), { ...someJobs, group: 'a', grace: 1, limit: 1, ids: ['a'] }],
  [(kv, o) => queue(kv, 'q').retryAll(o), { ...someJobs, group: 'a', count: 1 }],
])('an unknown option, such as a condition or an expiry, throws and writes nothing: %s', async (call, options) => {
  const map = new LoneMap();
  const { index } = map;
  for (const [option, value] of Object.entries(options)) {
    expect(await outcomeOf(() => call(map.kv, { [option]: value })), option).toMatchObject({ details: { option } });
  }
  expect(map.index).toBe(index);
});

it('a held lock or a job in place of the options throws, because nothing would check that it is still held', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  await using held = await lock(kv, 'l');
  await queue(kv, 'q').push(1);
  for (const handle of [held, await queue(kv, 'q').take()]) {
    await expect(kv.set('k', 1, handle)).rejects.toThrow('set has no option');
  }
  expect(await kv.get('k')).toBeNull();
});
