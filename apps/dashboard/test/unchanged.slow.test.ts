/** An action applies to what the page has shown, whatever has happened since. */
import { queue } from '@raft/coordination';
import { describe, expect, it } from 'vitest';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { serve } from './support/page.js';
import { range, startVoters, useBrowser, withDeadJobs } from './support/suite.js';

describe.skipIf((await whyNoService('chromium')) !== undefined)('conflicts in Chromium', { timeout: 120_000 }, () => {
  const { open, openAt } = useBrowser();

  describe('a stored schedule', () => {
    const daily = (kv) => queue(kv, 'mails').schedule('daily', '0 7 * * *', 1);

    it.each([
      ['Edit', 'Save'],
      ['Remove', 'Confirm'],
    ])('that has changed since %s was opened is kept', async (action, verb) => {
      const { kv, press, fill, sees } = await open('schedules', daily);
      await press(`${action} schedule daily`);
      await queue(kv, 'mails').schedule('daily', '0 9 * * *', 1);
      if (action === 'Edit') await fill(/^Value/, '2');
      await press(verb);
      await sees('Schedule daily has changed since it was shown, and is now "0 9 * * *"');
      expect(await queue(kv, 'mails').getSchedule('daily')).toMatchObject({ expression: '0 9 * * *', value: 1 });
    });

    it('is not replaced by a new one with its id', async () => {
      const { kv, press, fill, sees } = await open('queues/mails', daily);
      await press('Add a schedule');
      await fill('Schedule id', 'daily ');
      await fill('Cron expression', '0 9 * * *');
      await press('Save');
      await sees('Schedule daily exists already.');
      expect(await queue(kv, 'mails').getSchedule('daily')).toMatchObject({ expression: '0 7 * * *' });
    });

    it('can be edited although it has ticked', async () => {
      const { kv, press, fill, sees } = await open('schedules', (kv) =>
        queue(kv, 'mails').schedule('often', '* * * * * *', 1),
      );
      await press('Edit schedule often');
      const waiting = async () => (await queue(kv, 'mails').counts()).waiting;
      await expect.poll(waiting, { timeout: 30_000 }).toBeGreaterThan(await waiting());
      await fill(/^Value/, '2');
      await press('Save');
      await sees('Schedule often was stored.');
    });
  });

  describe('an action on all', () => {
    it('waiting jobs spares those that came, and one that a worker took', async () => {
      const { kv, press, sees } = await open('queues/mails', async (kv) => {
        await queue(kv, 'mails').pushMany(range(5));
        await queue(kv, 'mails').push(5, { id: 'own', group: 'g' });
      });
      const mails = queue(kv, 'mails', { ackWithinMs: 600_000 });
      await press('Remove all waiting jobs');
      await mails.take();
      await mails.pushMany(range(10), { priority: 1 });
      await press('Confirm');
      await sees('Removed 5 jobs. Left alone: 10 that were added or changed meanwhile.');
      expect(await mails.counts()).toMatchObject({ waiting: 10, active: 1 });
    });

    it('waiting jobs is not outrun by a worker', async () => {
      const { kv, page, press, notice } = await open('queues/mails', (kv) => queue(kv, 'mails').pushMany(range(450)));
      const mails = queue(kv, 'mails', { ackWithinMs: 600_000 });
      await press('Remove all waiting jobs');
      // The worker takes a job before each write of the page.
      await page.route('**/apply', async (route) => {
        if ((await mails.counts()).waiting > 0) await mails.take();
        await route.continue();
      });
      await press('Confirm');
      await notice.waitFor({ timeout: 90_000 });
      const { waiting, active } = await mails.counts();
      expect(waiting).toBe(0);
      expect(active).toBeLessThan(50);
    });

    const makers = {
      delayed: (kv, count) => queue(kv, 'mails').pushMany(range(count), { delayMs: 3_600_000 }),
      dead: withDeadJobs,
      async active(kv, count, end = (_job) => {}) {
        const mails = queue(kv, 'mails', { ackWithinMs: 600_000 });
        await mails.pushMany(range(count));
        for (const _ of range(count)) await end(await mails.take());
      },
      completed: (kv, count) => makers.active(kv, count, (job) => job.ack({ result: 1 })),
    };

    it.each([...Object.keys(makers).map((state) => [state, 'Remove']), ['dead', 'Retry']])(
      '%s jobs spares those that came: %s',
      async (state, action) => {
        const { kv, press, notice } = await open(`queues/mails/${state}`, (kv) => makers[state](kv, 2));
        await press(`${action} all ${state} jobs`);
        await makers[state](kv, 3);
        await press('Confirm');
        expect(await notice.textContent()).toMatch(/2 jobs.* Left alone: 3/);
        expect(await queue(kv, 'mails').status()).toMatchObject({ waiting: action === 'Retry' ? 2 : 0, [state]: 3 });
      },
    );

    it('waiting jobs spares one that was active, and works within the lowest limits', async () => {
      let job;
      const { kv, press, sees } = await open('queues/mails', async (kv) => {
        await queue(kv, 'mails').pushMany(range(250));
        job = await queue(kv, 'mails', { ackWithinMs: 600_000 }).take();
        await kv.setLimits({ maxKeysVisited: 100 });
      });
      await press('Remove all waiting jobs');
      await job.nack();
      await press('Confirm');
      await sees('Removed 249 jobs. Left alone: 1 that was');
      expect(await queue(kv, 'mails').get(job.id)).toMatchObject({ state: 'waiting' });
    });

    it('keys spares those that were added or written', async () => {
      const write = (kv, name, count) => Promise.all(range(count).map((i) => kv.set(`a/${name}${i}`, i)));
      const { kv, press, sees } = await open('data/a%2F', (kv) => write(kv, 'old', 9));
      await press('Delete all keys under a/');
      await Promise.all([write(kv, 'new', 10), write(kv, 'old', 1)]);
      await press('Confirm');
      await sees('Deleted 8 keys. Left alone: 11');
      expect([await kv.count('a/new'), await kv.count('a/old')]).toEqual([10, 1]);
    });

    it("keys includes those that only etcd's protocol can name", async () => {
      const { kv, press, sees } = await open('data/a%2F', async (_kv, node) => {
        for (const key of ['a/\xff\xfe', `a/${'x'.repeat(5_000)}`, 'a/plain']) {
          await node.apply({ type: 'etcd', request: { op: 'put', key, text: '1', lease: '', previous: false } });
        }
      });
      await press('Delete all keys under a/');
      await press('Confirm');
      await sees('Deleted 3 keys.');
      expect(await kv.count('a/')).toBe(0);
    });
  });

  it('a dead letter that was retried meanwhile is not removed', async () => {
    const { kv, press, sees, dialog } = await open('queues/mails/dead', (kv) => withDeadJobs(kv, 1));
    await press(/^Remove job/);
    await queue(kv, 'mails').retry(/\d{16}/.exec(await dialog.textContent())[0]);
    await press('Confirm');
    await sees('has moved on meanwhile. Nothing was changed.');
    expect(await queue(kv, 'mails').counts()).toMatchObject({ waiting: 1 });
  });

  it.each([
    ['has become due', (mails) => mails.retry('one'), 'Job one was cancelled.', 0],
    ['is another with its id', (mails) => mails.cancel('one').then(() => mails.push(2, { id: 'one' })), 'moved on', 1],
  ])('"Cancel" of a delayed job that %s', async (_, change, outcome, waiting) => {
    const { kv, press, sees } = await open('queues/mails/delayed', (kv) =>
      queue(kv, 'mails').push(1, { id: 'one', delayMs: 3_600_000 }),
    );
    await press('Cancel job one');
    await change(queue(kv, 'mails'));
    await press('Confirm');
    await sees(outcome);
    expect(await queue(kv, 'mails').counts()).toMatchObject({ waiting, delayed: 0 });
  });

  it('a retention conflicts with a change of the same rule, and not of the other', async () => {
    const { kv, press, fill, sees } = await open('queues/mails', (kv) => queue(kv, 'mails').push(1));
    const saveAfter = async (rules) => {
      await press('Change retention of dead jobs');
      await kv.txn({ then: [{ type: 'queue', queue: 'mails', action: 'retain', ...rules }] });
      await fill('Maximum number', '5');
      await press('Save');
    };
    await saveAfter({ completed: { maxCount: 7 } });
    await sees('the last 5');
    await saveAfter({ dead: { maxCount: 9 } });
    await sees('The retention has changed since you opened it, to: the last 9.');
    const { retention } = await queue(kv, 'mails').status();
    expect(retention).toEqual({ completed: { maxCount: 7 }, dead: { maxCount: 9 } });
  });

  it("a worker's concurrency that has changed meanwhile is kept", async () => {
    const { kv, press, fill, sees } = await open('queues/mails');
    await using _worker = queue(kv, 'mails').work(() => {});
    await press('Set concurrency');
    const [{ key, value, lease }] = (await kv.range({ prefix: '_coordination/queue/mails/workers/' })).entries;
    await kv.set(key, { ...value, concurrency: 8, isRequest: true }, { lease });
    await fill('The most jobs', '4');
    await press('Save');
    await sees('That setting of the worker has changed');
    expect((await kv.get(key)).value).toMatchObject({ concurrency: 8 });
  });

  it('no leader is deposed but the one that was shown', async () => {
    const nodes = await startVoters();
    const { page, press, sees } = await openAt(await serve(nodes[2]));
    for (const [action, shown, next] of [
      ['Step down', 'n1', 'n2'],
      ['Transfer leadership', 'n2', 'n3'],
    ]) {
      await page.locator('.figures', { hasText: `Leader${shown}` }).waitFor();
      await press(action);
      await nodes[2].transferLeadership(next);
      await press('Confirm');
      await sees(`${shown} is no longer the leader. Nothing was changed.`);
      expect(nodes[2].leader).toBe(next);
      await press('Cancel');
    }
  });

  it.each(['knows', 'does not know'])(
    'a change of the members gets a new dry run if the page %s of another',
    async (mode) => {
      const nodes = await startVoters();
      const server = await serve(nodes[0]);
      const { page, press, sees, dialog, notice } = await openAt(server, 'members/n3');
      await press('Demote');
      await sees('the leader accepts it');
      const json = await (await fetch(`${server.url}/cluster`)).json();
      if (mode !== 'knows') await page.route('**/cluster', (route) => route.fulfill({ json }));
      await nodes[0].addNode('n4', 'memory', 4, { timeoutMs: 60_000 });
      if (mode === 'knows') await page.getByText('n4').first().waitFor();
      await press('Confirm');
      await sees('The members have changed');
      await page.unrouteAll();
      await dialog.locator('tr', { hasText: /^Now4/ }).waitFor();
      expect(nodes[0].configuration().configuration.voters).toContain('n3');
      await press('Confirm');
      expect(await notice.textContent()).toBe('n3 is a learner.');
    },
  );
});
