import {
  counter,
  cron,
  elect,
  leaderOf,
  lock,
  nodeCronCoordinator,
  queue,
  rateLimit,
  semaphore,
  tryLock,
} from '@raft/coordination';
import { systemClock } from '@raft/core';
import { KvClient } from '@raft/kv';
import { writeEtcd } from '@raft/kv/etcd';
import { describe, expect, test, vi } from 'vitest';
import { releasesWith } from '../../compat/releases.mjs';
import { longMs, yearly } from '../../compat/workloads/recipes.mjs';
import { goldenWorkloads } from './golden-workload.js';

const timeout = { code: 'RAFT_TIMEOUT' };
const briefly = { timeoutMs: 50 };
const eventually = { timeout: 20_000, interval: 5 };

describe.each(releasesWith('workloads.tar.gz'))('the map of release %s', (release) => {
  const { start } = goldenWorkloads(release);

  describe.each(['snapshot', 'log'] as const)('from its %s', (name) => {
    async function open() {
      const { node, expected, skip } = await start('map');
      const kv = new KvClient(node);
      const endLeases = async (): Promise<void> => {
        await skip(longMs);
        await vi.waitFor(async () => expect(await kv.count('_coordination/lock/')).toBe(0), eventually);
      };
      return { node, kv, skip, endLeases, stored: expected.rounds[name] };
    }

    test('has its history, for reads and watches', async () => {
      const { kv, stored } = await open();
      const key = `${name}/changing`;
      const past = await Promise.all(stored.revisions.map((revision) => kv.get(key, { revision })));
      expect(past.map((entry) => entry?.value)).toEqual(['one', 'two', undefined]);
      const versions = [];
      for await (const { type, version } of kv.watch({ key, from: stored.revisions[0] })) {
        versions.push(version);
        if (type === 'delete') break;
      }
      expect(versions).toEqual(stored.revisions);
      await expect(kv.get(key, { revision: 1 })).rejects.toMatchObject({ code: 'RAFT_COMPACTED' });
    });

    test('has leases that can be renewed and revoked, and that end with their keys', async () => {
      const { node, kv, skip, stored } = await open();
      const keys = async () => (await kv.range({ prefix: `${name}/leased/` })).entries.map(({ value }) => value);
      await writeEtcd(node, { op: 'revoke', lease: stored.etcd.lease });
      expect(await kv.get(`${name}/etcd/leased`)).toBeNull();
      await skip(0.6 * longMs);
      expect(await keys()).toEqual(['a', 'b', 'permanent', 'ttl']);
      await kv.keepAlive(stored.lease);
      await skip(0.6 * longMs);
      await vi.waitFor(async () => expect(await keys()).toEqual(['a', 'b', 'permanent']), eventually);
      expect(await kv.revoke(stored.lease)).toEqual({ existed: true, deleted: 2 });
    });

    test('has a lock, a permit and a leadership that are held until their leases end', async () => {
      const { kv, endLeases, stored } = await open();
      const isHeld = async () => (await kv.txn({ if: [stored.lock.guard] })).ok;
      expect(await isHeld()).toBe(true);
      expect(await tryLock(kv, name)).toBeNull();
      expect(await leaderOf(kv, name)).toEqual({ value: { url: `http://${name}.example` }, token: stored.leaderToken });
      await expect(elect(kv, name, briefly)).rejects.toMatchObject(timeout);
      await expect(semaphore(kv, name, { permits: 3 })).rejects.toThrow('2 permits');
      const second = await semaphore(kv, name, { permits: 2 });
      await expect(semaphore(kv, name, { permits: 2, ...briefly })).rejects.toMatchObject(timeout);
      await second.release();

      await endLeases();
      expect(await isHeld()).toBe(false);
      await using held = await lock(kv, name);
      await using leadership = await elect(kv, name);
      expect(held.token).toBeGreaterThan(stored.lock.token);
      expect(leadership.token).toBeGreaterThan(stored.leaderToken);
    });

    test('delivers waiting jobs at once, and the others when their claims end', async () => {
      const { kv, endLeases, stored } = await open();
      const jobs = queue(kv, name);
      const expectJob = async (state: string, attempt: number): Promise<void> => {
        const job = await jobs.take();
        expect(job).toMatchObject({ id: stored.jobIds[state], value: { state }, attempt });
        expect(await job.ack()).toBe(true);
      };
      await expectJob('returned', 2);
      await expectJob('waiting', 1);
      await expect(jobs.take(briefly)).rejects.toMatchObject(timeout);
      await endLeases();
      await expectJob('in progress', 2);
      await expectJob('delayed', 2);
      expect(await jobs.size()).toBe(0);
    });

    test('continues a counter and a rate limit', async () => {
      const { kv, endLeases } = await open();
      const call = () => rateLimit(kv, name, { limit: 3, windowMs: longMs });
      expect(await counter(kv, `${name}/100%`).add()).toBe(42);
      expect(await call()).toMatchObject({ allowed: true, remaining: 0 });
      expect(await call()).toMatchObject({ allowed: false });
      await endLeases();
      expect(await call()).toMatchObject({ allowed: true, remaining: 2 });
    });

    test('repeats no cron tick, and starts the next only when the stored run has lost its lease', async () => {
      const { node, skip } = await open();
      const next = Date.UTC(2025, 0, 1);
      const kv = new KvClient(node, { clock: { ...systemClock, wallNow: () => next } });
      const runs: unknown[] = [];
      const schedule = (job: string) =>
        cron(
          kv,
          `${name}-${job}`,
          yearly.expression,
          ({ tick, token }) => runs.push([job, +tick, token > yearly.tick]),
          {
            missed: 'all',
            ttlMs: 3 * longMs,
          },
        );
      expect(await nodeCronCoordinator(kv).shouldRun(name, longMs)).toBe(false);
      await using running = schedule('running');
      await using finished = schedule('finished');
      const done = { tick: new Date(next).toISOString(), state: 'succeeded' };
      await vi.waitFor(async () => expect(await finished.lastRun()).toMatchObject(done), eventually);
      expect(await running.lastRun()).toMatchObject({ tick: new Date(yearly.tick).toISOString(), state: 'running' });
      await skip(longMs);
      await vi.waitFor(async () => expect(await running.lastRun()).toMatchObject(done), eventually);
      expect(runs).toEqual([
        ['finished', next, true],
        ['running', next, true],
      ]);
    });
  });
});
