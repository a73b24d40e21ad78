import { queue, rateLimit } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { describe, expect, test, vi } from 'vitest';
import { releasesWith } from '../../compat/releases.mjs';
import { storedLimits } from '../../compat/workloads/limits.mjs';
import { longMs } from '../../compat/workloads/recipes.mjs';
import { goldenWorkloads, workloadsOf } from './golden-workload.js';

const releases = releasesWith('workloads.tar.gz').filter((release) => workloadsOf(release).includes('jobs'));
const timeout = { code: 'RAFT_TIMEOUT' };
const briefly = { timeoutMs: 50 };

describe.each(releases)('the jobs, users and limits of release %s', (release) => {
  const { start } = goldenWorkloads(release);

  describe.each(['snapshot', 'log'] as const)('from its %s', (name) => {
    async function open() {
      const { node, expected, skip } = await start('jobs');
      const kv = new KvClient(node);
      return { node, kv, skip, jobs: queue(kv, name), stored: expected.rounds[name], answers: expected.answers };
    }

    test('jobs keep their order, results, errors and keys for deduplication', async () => {
      const { kv, jobs, skip, stored, answers } = await open();
      const expectDeliveries = async (...values: string[]): Promise<void> => {
        for (const value of values) {
          const job = await jobs.take();
          expect(job).toMatchObject({ id: stored.jobIds[value], value });
          expect(await job.ack()).toBe(true);
        }
        await expect(jobs.take(briefly)).rejects.toMatchObject(timeout);
      };
      // From 0.3.0 on a full map deletes results, and the second round has filled the map.
      const wasDeleted = name === 'snapshot' && !JSON.stringify(answers).includes('queue/snapshot/results/');
      if (!wasDeleted) expect(await jobs.finished(stored.jobIds.done)).toEqual({ sent: true });
      expect(await jobs.get(stored.jobIds.dead)).toMatchObject({ state: 'dead', error: 'no such mailbox' });
      expect(await jobs.push('again', { dedupeKey: 'once' })).toBe(stored.jobIds.deduplicated);
      expect(await queue(kv.namespace(`${name}/tenant/`), 'mails').size()).toBe(1);
      await expectDeliveries('urgent', 'timed out', 'deduplicated', 'last');

      await skip(longMs + 1_000);
      await vi.waitFor(async () => expect(await jobs.counts()).toMatchObject({ active: 0, delayed: 0 }), 20_000);
      await expectDeliveries('failed', 'active', 'first of its group', 'second of its group', 'delayed');
      await jobs.retryAll();
      await expectDeliveries('dead');
    });

    test('the limits of the map, of queues and of rates still hold', async () => {
      const { kv, skip } = await open();
      const paused = queue(kv, `${name}-paused`);
      const limited = queue(kv, `${name}-limited`);
      expect((await kv.usage()).limits).toMatchObject(storedLimits);
      expect(await rateLimit(kv, name, { limit: 1_000, windowMs: longMs })).toMatchObject({
        allowed: true,
        remaining: 0,
      });
      await expect(paused.take(briefly)).rejects.toMatchObject(timeout);
      await expect(limited.take(briefly)).rejects.toMatchObject(timeout);

      await paused.resume();
      await skip(2 * longMs);
      expect(await (await paused.take()).ack()).toBe(true);
      expect(await (await limited.take()).ack()).toBe(true);
    });

    test('a user is still confined, and a revoked token stays revoked', async () => {
      const { node, stored } = await open();
      const set = (key: string, token: string) =>
        node.apply({ type: 'as', principal: { user: name, token }, request: { type: 'set', key, value: 2 } });
      expect((await set(`${name}/tenant/own`, stored.tokenIds.kept)).value).toMatchObject({ existed: true });
      await expect(set('other/key', stored.tokenIds.kept)).rejects.toThrow('may not write');
      await expect(set(`${name}/tenant/own`, stored.tokenIds.revoked)).rejects.toThrow('revoked');
    });
  });
});
