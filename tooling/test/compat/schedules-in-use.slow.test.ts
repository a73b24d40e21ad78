import { queue } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { describe, expect, test } from 'vitest';
import { releasesWith } from '../../compat/releases.mjs';
import { storedRetention } from '../../compat/workloads/schedules.mjs';
import { goldenWorkloads, workloadsOf } from './golden-workload.js';

const releases = releasesWith('workloads.tar.gz').filter((release) => workloadsOf(release).includes('schedules'));

describe.each(releases)('the schedules and retention of release %s', (release) => {
  const { start } = goldenWorkloads(release);

  test.each(['snapshot', 'log'] as const)('continue from its %s', async (name) => {
    const { node, expected, skip } = await start('schedules');
    const kv = new KvClient(node);
    const jobs = queue(kv, name);
    const reports = queue(kv, `${name}-reports`);
    const { schedule } = expected.rounds[name];
    expect(await reports.getSchedule('hourly')).toMatchObject(schedule);
    expect(await queue(kv, `${name}-ticks`).take()).toMatchObject({ value: 'ticked', schedule: { id: 'ended' } });
    expect(await jobs.status()).toMatchObject({ retention: storedRetention, completed: 2, dead: 1, delayed: 1 });
    expect(await jobs.get('active')).toMatchObject({ state: 'active', progress: { page: 7 } });

    await jobs.push(4, { id: 'done-4' });
    await (await jobs.take()).ack();
    expect(await jobs.finished('done-3')).toBe(3);
    await expect.poll(() => jobs.get('done-2')).toBeNull();

    expect(await reports.size()).toBe(0);
    await skip(31 * 60_000);
    const tick = { id: 'hourly', tick: schedule.nextTick };
    expect(await reports.take()).toMatchObject({ value: { customer: 7 }, schedule: tick });
  });
});
