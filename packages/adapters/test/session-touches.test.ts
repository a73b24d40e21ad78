import { promisify } from 'node:util';
import { RaftError } from '@raft/core';
import { createTestCluster } from '@raft/node/testing';
import session from 'express-session';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { RaftSessionStore } from '../src/express-session.ts';

const minute = 60_000;
const hour = 60 * minute;
const call = (store, method, ...args) => promisify(store[method]).call(store, ...args);
const sessionOf = (maxAge) => ({ cookie: new session.Cookie({ maxAge }), user: 'ann' });

afterEach(() => vi.restoreAllMocks());

/** Two processes that serve the session `a`. The dates of cookies follow the cluster's virtual time. */
async function site(options?) {
  const cluster = await createTestCluster();
  onTestFinished(() => cluster.stop());
  const { kv } = cluster;
  vi.spyOn(Date, 'now').mockImplementation(() => kv.clock.wallNow());
  const stores = [kv, cluster.addProcess().kv].map((map) => new RaftSessionStore(map, options));
  return {
    cluster,
    kv,
    stores,
    login: (maxAge) => call(stores[0], 'set', 'a', sessionOf(maxAge)),
    /** Stores the session as release 0.13 does. */
    saveAsBefore(ttlMs) {
      const stored = { session: JSON.parse(JSON.stringify(sessionOf(ttlMs))), writtenAt: Date.now(), ttlMs };
      return kv.set('sessions/a', stored, { ttlMs });
    },
    async writesOf(work) {
      const before = await kv.revision();
      await work();
      return (await kv.revision()) - before;
    },
    /** Expects the session to last for `ms` from now, and at most `graceMs` longer. */
    async expectEnd(ms, graceMs) {
      await cluster.advance(ms - 1);
      expect(await call(stores[1], 'get', 'a')).toMatchObject({ user: 'ann' });
      await cluster.advance(graceMs + 1);
      expect(await call(stores[1], 'get', 'a')).toBeNull();
    },
  };
}

/** What express-session does for a request that changes no data. */
async function request(store, handle = (_session): unknown => undefined) {
  const loaded = await call(store, 'load', 'a');
  await handle(loaded);
  await call(store, 'touch', 'a', loaded.touch());
}

describe('a request that changes nothing', () => {
  it.each([
    [10 * minute, {}, 6_000],
    [24 * hour, {}, minute],
    [null, {}, minute],
    [null, { ttlMs: 10_000 }, 100],
    [hour, { touchAfterMs: 5 * minute }, 5 * minute],
    [minute, { touchAfterMs: hour }, minute / 2],
  ])('with maxAge %s and %j writes once in %i ms, and its session does not end early', async (maxAge, options, ms) => {
    const { cluster, stores, login, writesOf, expectEnd } = await site(options);
    await login(maxAge);
    const writes = [];
    for (const pause of [0, ms - 1, 1, 0, ms - 1]) {
      await cluster.advance(pause);
      writes.push(await writesOf(() => request(stores[0])));
    }
    expect(writes).toEqual([0, 0, 1, 0, 0]);
    await expectEnd(maxAge ?? options.ttlMs ?? 24 * hour, 1);
  });

  it('shares one write with the concurrent requests of its process', async () => {
    const { cluster, stores, login, writesOf } = await site();
    await login(hour);
    await cluster.advance(minute);
    const burst = () => Promise.all(Array.from({ length: 40 }, (_, i) => request(stores[i % 2])));
    expect([await writesOf(burst), await writesOf(burst)]).toEqual([2, 0]);
  });

  it('does not count on a write that failed', async () => {
    const { cluster, kv, stores, login, expectEnd } = await site();
    await login(hour);
    await cluster.advance(10 * minute);
    vi.spyOn(kv, 'keepAlive').mockRejectedValueOnce(new RaftError('RAFT_TIMEOUT', 'no quorum'));
    await expect(request(stores[0])).rejects.toThrow('no quorum');
    await request(stores[0]);
    await expectEnd(hour, 36_000);
  });

  it('does not count on the date of a process whose clock is ahead', async () => {
    const { cluster, kv, stores, login, expectEnd } = await site();
    const ahead = vi.spyOn(kv.clock, 'wallNow').mockReturnValue(Date.now() + 10 * minute);
    await login(hour);
    ahead.mockRestore();
    await cluster.advance(10 * minute);
    await request(stores[1]);
    await expectEnd(hour, 36_000);
  });

  it.each([
    [hour, minute],
    [minute, hour],
    [hour, hour + 1_000],
  ])('stores a change of maxAge from %i to %i at once', async (before, after) => {
    const { stores, login, expectEnd } = await site();
    await login(before);
    await request(stores[0], ({ cookie }) => (cookie.maxAge = after));
    await expectEnd(after, after / 100);
  });

  it('ends its session at once with a maxAge of 0', async () => {
    const { cluster, kv, stores, login } = await site();
    await login(hour);
    await request(stores[0], ({ cookie }) => (cookie.maxAge = 0));
    await cluster.advance(1);
    expect(await kv.count()).toBe(0);
  });

  it('gives its session a longer ttlMs of the store', async () => {
    const { kv, login, expectEnd } = await site({ ttlMs: minute });
    await login(null);
    await request(new RaftSessionStore(kv, { ttlMs: hour }));
    await expectEnd(hour, 36_000);
  });

  it('extends a session that its handler has saved with the old date', async () => {
    const { cluster, stores, login, expectEnd } = await site();
    await login(hour);
    await cluster.advance(20 * minute);
    await request(stores[0], (loaded) => call(stores[0], 'set', 'a', loaded));
    await expectEnd(hour, 36_000);
  });

  it.each(['login', 'saveAsBefore'])('does not bring back a session of %s that is destroyed meanwhile', async (how) => {
    const { cluster, kv, stores, ...steps } = await site();
    for (const pause of [0, minute]) {
      await steps[how](hour);
      await cluster.advance(pause);
      const loaded = await call(stores[0], 'load', 'a');
      await Promise.all([call(stores[0], 'touch', 'a', loaded.touch()), call(stores[1], 'destroy', 'a')]);
      await call(stores[0], 'touch', 'a', loaded);
      expect([await call(stores[0], 'get', 'a'), await kv.count()]).toEqual([null, 0]);
    }
  });
});

describe('a session of release 0.13', () => {
  it('is written once more, with its content', async () => {
    const { cluster, kv, stores, saveAsBefore, writesOf, expectEnd } = await site();
    await saveAsBefore(hour);
    const { value } = await kv.get('sessions/a');
    expect(await writesOf(() => request(stores[0]))).toBe(1);
    expect((await kv.get('sessions/a')).value).toMatchObject({ session: value.session, ttlMs: hour });
    await cluster.advance(35_000);
    expect(await writesOf(() => request(stores[0]))).toBe(0);
    await expectEnd(hour, 1_000);
  });

  it('is extended although the map is full', async () => {
    const { cluster, kv, stores, saveAsBefore, expectEnd } = await site();
    await saveAsBefore(hour);
    vi.spyOn(kv, 'cas').mockRejectedValue(new RaftError('RAFT_QUOTA_EXCEEDED', 'the map is full'));
    for (const _ of [1, 2]) {
      await cluster.advance(1_000);
      await request(stores[0]);
    }
    await expectEnd(hour, 0);
  });
});

it('a session lasts for its lifetime after the last request, whichever processes and releases served it', async () => {
  const { cluster, stores, login, saveAsBefore, expectEnd } = await site();
  const steps = [500, 30_000].flatMap((pause) => [
    { pause, does: 'save as before' },
    ...[0, 1].flatMap((by) => ['read', 'save', 'shorten'].map((does) => ({ pause, by, does }))),
  ]);
  for (const pair of steps.flatMap((first) => steps.map((second) => [first, second]))) {
    let lifetime = hour;
    await login(lifetime);
    for (const { pause, by, does } of [...pair, { pause: 100, by: 0, does: 'read' }]) {
      await cluster.advance(pause);
      if (does === 'shorten') lifetime /= 6;
      if (does === 'save as before') await saveAsBefore(lifetime);
      else if (does === 'save') await call(stores[by], 'set', 'a', sessionOf(lifetime));
      else await request(stores[by], ({ cookie }) => (cookie.maxAge = lifetime));
    }
    await expectEnd(lifetime, lifetime / 100);
  }
});
