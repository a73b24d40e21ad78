import { createTestCluster } from '@raft/node/testing';
import { createCache } from 'cache-manager';
import { rateLimit } from 'express-rate-limit';
import Keyv from 'keyv';
import { Keyv as Keyv5 } from 'keyv-5';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { RaftRateLimitStore } from '../src/express-rate-limit.ts';
import { RaftSessionStore } from '../src/express-session.ts';
import { KeyvRaft } from '../src/keyv.ts';

// Vitest fails the run at an unhandled rejection, which would end an application's process.

async function setUp() {
  const cluster = await createTestCluster();
  onTestFinished(() => cluster.stop());
  const spy = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => spy.mockRestore());
  const instance = cluster.addProcess();
  const warnings = () => spy.mock.calls.filter(([, type]) => type === 'RaftStoreWarning').map(([text]) => text);
  const inOutage = async (calls) => {
    instance.partition();
    const result = calls();
    await cluster.advance(10_000);
    await instance.heal();
    return result;
  };
  return { cluster, kv: instance.kv, warnings, inOutage };
}

describe('a rate limiter in an outage', () => {
  it.each(['resetKey', 'resetAll', 'decrement'])('%s warns, and fails only a caller that awaits it', async (method) => {
    const { kv, warnings, inOutage } = await setUp();
    const store = new RaftRateLimitStore(kv);
    rateLimit({ store });
    const error = await inOutage(() => {
      void store[method]('ann');
      return store[method]('bob').catch((thrown) => thrown);
    });
    expect(error).toMatchObject({ code: 'RAFT_CONNECTION_FAILED' });
    expect(warnings()).toEqual([expect.stringContaining('until its window ends')]);
  });

  it.each(['skipSuccessfulRequests', 'skipFailedRequests'])('the refund of %s only warns', async (option) => {
    const { kv, warnings, inOutage } = await setUp();
    const store = new RaftRateLimitStore(kv);
    rateLimit({ store, [option]: true });
    await inOutage(() => store.decrement('ann'));
    expect(warnings()).toHaveLength(1);
  });
});

it('a full map rejects the new clients of a limiter, and still lowers counts', async () => {
  const { kv } = await setUp();
  const store = new RaftRateLimitStore(kv);
  rateLimit({ store });
  await store.increment('ann');
  await kv.set('large', 'x'.repeat(100_000));
  await kv.setLimits({ quotaBytes: 65_536 });
  await expect(store.increment('bob')).rejects.toMatchObject({ code: 'RAFT_QUOTA_EXCEEDED' });
  await store.decrement('ann');
  expect(await store.get('ann')).toMatchObject({ totalHits: 0 });
});

it("a session's failed save() warns, although express-session ignores the error", async () => {
  const { kv, warnings, inOutage } = await setUp();
  const sessionStore = new RaftSessionStore(kv);
  const session = sessionStore.createSession({ sessionID: 'ann', sessionStore }, { cookie: {} });
  await inOutage(() => session.save());
  expect(warnings()).toEqual([expect.stringContaining('saving a session failed')]);
});

describe('a cache', () => {
  it('can be a subclass with its own methods write and warn', async () => {
    class Logged extends KeyvRaft {
      write() {}
      warn() {}
    }
    const store = new Logged((await setUp()).kv);
    await store.set('k', 1);
    expect(await store.get('k')).toBe(1);
    expect(store.warn).toBe(Logged.prototype.warn);
  });

  it.each([
    ['set', ['k', 1]],
    ['mset', [[{ key: 'k', value: 1 }]]],
    ['del', ['k']],
    ['mdel', [['k', 'l']]],
    ['clear', []],
  ])('warns of a failed %s that cache-manager does not await', async (method, args) => {
    const { kv, warnings, inOutage } = await setUp();
    const cache = createCache({ stores: [new Keyv({ store: new KeyvRaft(kv) })], nonBlocking: true });
    await inOutage(() => cache[method](...args));
    expect(warnings()).toEqual([expect.stringContaining('the old value')]);
  });

  it('throws a failed call of Keyv 6 without a listener, while cache-manager only emits it on the Keyv', async () => {
    const { kv, inOutage } = await setUp();
    const keyv = new Keyv({ store: new KeyvRaft(kv) });
    const thrown = await inOutage(() => Promise.allSettled([keyv.get('k'), keyv.set('k', 1)]));
    expect(thrown).toMatchObject(Array(2).fill({ reason: { code: 'RAFT_CONNECTION_FAILED' } }));
    const cache = createCache({ stores: [keyv] });
    const errors = [];
    keyv.on('error', (error) => errors.push(error));
    expect(await inOutage(() => Promise.all([cache.get('k'), cache.set('k', 1)]))).toEqual([undefined, 1]);
    expect(errors).toHaveLength(2);
  });

  it.each([
    ['Keyv 5', Keyv5],
    ['Keyv 6', Keyv],
  ])('of %s has a miss after the map has rejected the new value of an expiring entry', async (_, Library) => {
    const { kv } = await setUp();
    const keyv = new Library({ store: new KeyvRaft(kv), ttl: 60_000 });
    keyv.on('error', () => {});
    await kv.setLimits({ quotaBytes: 65_536 });
    for (const length of [100_000, 2_000_000]) {
      expect(await keyv.set('k', 'old')).toBe(true);
      expect(await keyv.set('k', 'x'.repeat(length))).toBe(false);
      expect(await keyv.get('k')).toBeUndefined();
    }
  });

  it.each([
    ['Keyv 5', Keyv5],
    ['Keyv 6', Keyv],
  ])('of %s keeps an old value without a TTL in a full map, and warns once in a minute', async (_, Library) => {
    const { cluster, kv, warnings } = await setUp();
    const keyv = new Library({ store: new KeyvRaft(kv) });
    keyv.on('error', () => {});
    await keyv.set('k', 'old');
    await kv.setLimits({ quotaBytes: 65_536 });
    const counts = [];
    for (const ms of [0, 59_000, 1_000]) {
      await cluster.advance(ms);
      expect(await keyv.set('k', 'x'.repeat(100_000))).toBe(false);
      counts.push(warnings().length);
    }
    expect(counts).toEqual([1, 1, 2]);
    expect(await keyv.get('k')).toBe('old');
  });
});

it("a session's renewal is urgent, so that it succeeds during an import", async () => {
  const { kv } = await setUp();
  const store = new RaftSessionStore(kv);
  const session = { cookie: { originalMaxAge: null } };
  const keepAlive = vi.spyOn(kv, 'keepAlive');
  await new Promise((resolve) => store.set('id', session, resolve));
  await new Promise((resolve) => new RaftSessionStore(kv).touch('id', session, resolve));
  expect(keepAlive).toHaveBeenCalledOnce();
  expect(keepAlive.mock.calls[0][1]?.urgent).not.toBe(false);
});

it('limiters without a prefix count apart, or are rejected', async () => {
  const { kv } = await setUp();
  const [api, login, signUp] = [100, 5, 5].map((limit) => {
    const store = new RaftRateLimitStore(kv);
    rateLimit({ store, limit, logger: { error() {}, warn() {} } });
    return store;
  });
  await api.increment('ann');
  expect(await login.increment('ann')).toMatchObject({ totalHits: 1 });
  await expect(signUp.increment('ann')).rejects.toThrow('Give each RaftRateLimitStore a prefix');
});
