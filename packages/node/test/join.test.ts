import { AsyncLocalStorage } from 'node:async_hooks';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { lock, tryLock } from '@raft/coordination';
import { describe, expect, it } from 'vitest';
import { newFolder, quiet } from '../../../tooling/vitest/member-setting.ts';
import { expectMode } from '../../../tooling/vitest/platform.ts';
import { joinCluster } from '../src/index.ts';

it('two joinCluster calls on one long directory path share a member, and the second keeps the data and its lock when the first stops', async () => {
  const dir = join(newFolder(), 'deep'.repeat(40));
  const first = await joinCluster({ dir, config: quiet });
  await using second = await joinCluster({ dir, config: quiet });
  expectMode(join(dir, 'local'), 0o700);
  const own = await lock(first.kv, 'own');
  const other = await lock(second.kv, 'other', { ttlMs: 600_000 });
  const large = 'é'.repeat(400_000);
  await second.kv.set('large', large);
  expect((await first.kv.get('large')).value).toBe(large);

  await expect(joinCluster({ dir, stateMachine: new URL('support/fragile-map.mjs', import.meta.url) })).rejects.toThrow(
    'it runs the map',
  );

  const count = { type: 'increment', key: 'count' };
  let isStopped = false;
  let written = 0;
  const load = (async () => {
    for (; !isStopped; written++) await second.kv.txn({ then: [count] });
  })();
  own.signal.addEventListener('abort', () => own.release());
  await first.stop('SIGTERM', 15);
  isStopped = true;
  await Promise.all([load, first.closed]);
  expect((await second.kv.get('count')).value).toBe(written);
  expect(own.isHeld()).toBe(false);
  expect(other.isHeld()).toBe(true);
  expect(await tryLock(second.kv, 'other')).toBeNull();
  await (await tryLock(second.kv, 'own')).release();
  await expect(first.kv.get('count')).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  const third = await joinCluster({ dir, config: quiet });
  const contenders = () => second.kv.count('_coordination/lock/other/');
  const waiting = lock(third.kv, 'other', { ttlMs: 600_000 }).catch((error) => error);
  await expect.poll(contenders, { timeout: 20_000 }).toBe(2);
  // The waiter must know its lease, because the stop below waits for no response. This write's response comes after that one.
  await third.kv.set('after', true);
  // No application code runs under a lock that is still awaited, so even a stop with a timeout of 0 removes the waiter.
  await third.stop({ timeoutMs: 0 });
  expect(await waiting).toMatchObject({ code: 'RAFT_STOPPED' });
  expect(await contenders()).toBe(1);
  await other.release();
  await second.stop();
  expect(existsSync(join(dir, 'local', 'member.sock'))).toBe(false);
});

describe('wrong options', () => {
  const dir = join(newFolder(), 'never-created');
  it.each([
    [undefined, 'needs dir or endpoints'],
    [{ dir: '' }, 'needs dir or endpoints'],
    [{ dataDir: dir }, "has no field 'dataDir'"],
    [{ dir, peer: 'a=127.0.0.1:1' }, "did you mean 'peers'"],
    [{ dir, id: undefined, peers: undefined }, 'no value for id and peers'],
    [{ dir, id: 'a', peers: '' }, 'no value for peers'],
    [{ dir, endpoints: undefined }, 'no value for endpoints'],
    [{ dir, peers: 'a=127.0.0.1:1' }, 'needs id'],
    [{ dir, token: 'x' }, "has no field 'token'"],
    [{ dir, endpoints: '127.0.0.1:1' }, "with endpoints has no field 'dir'"],
    [{ dir, maxStall: 1_000 }, "did you mean 'maxStallMs'"],
    [{ dir, maxStallMs: 30 }, 'at least 100 milliseconds'],
    [{ dir, stateMachine: './machine.js' }, 'import.meta.url'],
    [{ dir, stateMachine: {} }, 'the URL of a module'],
    [{ dir, stateMachine: join(import.meta.dirname, 'support', 'missing.mjs') }, 'cannot be loaded'],
    [{ dir, stateMachine: 'node:os' }, 'its default export must be'],
    [{ dir, config: { logger() {} } }, 'only plain data'],
    [{ dir, id: 'a', config: quiet }, 'neither peers nor discovery'],
  ])('%j is rejected', async (options, message) => {
    await expect(joinCluster(options)).rejects.toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
      message: expect.stringContaining(message),
    });
    expect(existsSync(dir)).toBe(false);
  });
});

it('listeners do not inherit the async context of the joinCluster call', async () => {
  const request = new AsyncLocalStorage();
  await using cluster = await request.run('request', () => joinCluster({ dir: newFolder(), config: quiet }));
  const stores = [];
  cluster.on('log.committed', () => stores.push(request.getStore()));
  while (stores.length === 0) await cluster.kv.set('a', 1);
  request.disable();
  expect(stores[0]).toBeUndefined();
});
