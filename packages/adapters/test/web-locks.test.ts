import { once } from 'node:events';
import { readWriteLock } from '@raft/coordination';
import { createTestCluster } from '@raft/node/testing';
import { expect, it } from 'vitest';
import { LockManager } from '../src/web-locks.ts';

/** Holds a lock until `release`. */
function holding(locks, name, options = {}) {
  const ended = new AbortController();
  const holder = { lock: undefined, release: () => ended.abort() };
  const hold = async (lock) => {
    holder.lock = lock;
    await once(ended.signal, 'abort');
  };
  return Object.assign(holder, { done: locks.request(name, options, hold) });
}

const start = () => createTestCluster({ handlerWaitMs: 0 });

it('grants requests in order, shared ones together, and lists them', async () => {
  await using cluster = await start();
  const [here, there] = [cluster.kv, cluster.addProcess().kv].map((kv) => new LockManager(kv));
  const holders = ['shared', 'shared', 'exclusive', 'shared'].map((mode) => holding(here, '', { mode }));
  const granted = async () => {
    await cluster.advance(100);
    return holders.map(({ lock }) => Number(lock !== undefined)).join('');
  };
  expect(await granted()).toBe('1100');
  const info = (mode) => ({ name: '', mode, clientId: expect.any(String) });
  expect(await there.query()).toEqual({
    held: ['shared', 'shared'].map(info),
    pending: ['exclusive', 'shared'].map(info),
  });
  expect(await there.request('', { mode: 'shared', ifAvailable: true }, (lock) => lock)).toBeNull();
  for (const [i, expected] of ['1100', '1110', '1111', '1111'].entries()) {
    holders[i].release();
    expect(await granted()).toBe(expected);
  }
  expect(await there.request('', { ifAvailable: true }, ({ name, mode }) => [name, mode])).toEqual(['', 'exclusive']);
  expect(await there.query()).toEqual({ held: [], pending: [] });
});

it('releases after a throw, and a signal ends only the wait', async () => {
  await using cluster = await start();
  const locks = new LockManager(cluster.kv);
  await expect(locks.request('x', () => Promise.reject(new Error('mine')))).rejects.toThrow('mine');
  const stop = new AbortController();
  const [first, second] = [1, 2].map(() => holding(locks, 'x', { signal: stop.signal }));
  await cluster.advance(100);
  stop.abort('enough');
  await expect(second.done).rejects.toBe('enough');
  expect([first.lock.isHeld(), (await locks.query()).pending]).toEqual([true, []]);
  first.release();
});

it('tells a holder that is cut off, and passes its lock on after ttlMs', async () => {
  await using cluster = await start();
  const cutOff = cluster.addProcess();
  const first = holding(new LockManager(cutOff.kv, { ttlMs: 2_000 }), 'x');
  await cluster.advance(100);
  cutOff.partition();
  const next = holding(new LockManager(cluster.kv), 'x');
  await cluster.advance(2_000);
  expect([first.lock.signal.aborted, next.lock.token > first.lock.token]).toEqual([true, true]);
});

it.each([
  ['-x', {}, 'NotSupportedError'],
  ['x', { steal: true }, 'NotSupportedError'],
  ['x', { ifAvailable: true, signal: new AbortController().signal }, 'NotSupportedError'],
  ['x', { mode: 'read' }, 'TypeError'],
  ['x', { signal: AbortSignal.abort() }, 'AbortError'],
  ['x', 5, 'RaftError'],
])('rejects a request for %s with %o', async (name, options, error) => {
  await using cluster = await start();
  await expect(new LockManager(cluster.kv).request(name, options, expect.unreachable)).rejects.toMatchObject({
    name: error,
  });
});

it.each(['plain', '\ud83d', 'x'.repeat(5_000)])('lists requests at once, under any name (%#)', async (name) => {
  await using cluster = await start();
  const locks = new LockManager(cluster.kv);
  const opened = new AbortController();
  const gate = once(opened.signal, 'abort');
  const requests = [1, 2].map(() => locks.request(name, () => gate));
  expect(await locks.query()).toMatchObject({ held: [{ name }], pending: [{ name }] });
  opened.abort();
  await Promise.all(requests);
});

it('shares a lock with the readWriteLock of the same name', async () => {
  await using cluster = await start();
  await using _ = await readWriteLock(cluster.kv, 'x').write();
  expect(await new LockManager(cluster.kv).request('x', { ifAvailable: true }, (lock) => lock)).toBeNull();
});

it.each(['a1', '\ud83d'])('lists the lock %j of another process by its name', async (name) => {
  await using cluster = await start();
  const [here, there] = [cluster.kv, cluster.addProcess().kv].map((kv) => new LockManager(kv));
  expect(await here.request(name, () => there.query())).toMatchObject({ held: [{ name }] });
});
