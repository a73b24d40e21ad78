/** An action is done once, and the page says what has happened. */
import { cron, queue } from '@raft/coordination';
import { describe, expect, it, onTestFinished } from 'vitest';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { violationsOn } from './support/browser.js';
import { useBrowser, withDeadJobs } from './support/suite.js';

describe.skipIf((await whyNoService('chromium')) !== undefined)('actions in Chromium', { timeout: 120_000 }, () => {
  const { open } = useBrowser();

  describe('a double click', () => {
    it('on "Run now" runs a schedule once', async () => {
      const { kv, button, clickTwice, notice, page } = await open('schedules');
      let runs = 0;
      const schedule = cron(kv, 'report', '0 0 1 1 *', () => void runs++);
      onTestFinished(() => schedule.stop());
      const link = { writes: 0 };
      page.on('request', (request) => request.url().endsWith('/apply') && link.writes++);
      await clickTwice(button('Run now schedule report'));
      await expect.poll(() => runs).toBe(1);
      expect(await notice.textContent()).toBe('A run of report was requested.');
      await button('Run now schedule report').click({ trial: true });
      expect([link.writes, runs]).toEqual([1, 1]);
    });

    it('on "Pause" leaves the queue paused', async () => {
      const { kv, button, clickTwice, notice } = await open('queues');
      await queue(kv, 'mails').push(1);
      await clickTwice(button('Pause queue mails'));
      await button('Resume queue mails').click({ trial: true });
      expect(await notice.textContent()).toMatch(/^mails is paused/);
      expect(await queue(kv, 'mails').status()).toMatchObject({ paused: true });
    });

    it('is still ignored if an older timer of the page ends right after the first click', async () => {
      const { button, page } = await open('queues', (kv) => queue(kv, 'mails').push(1));
      // The timers of the double click's length end only at a click, and only those that were set before it.
      await page.addInitScript(() => {
        const held = [];
        const { setTimeout: original } = window;
        window.setTimeout = (run, ms) => (ms === 750 ? void held.push(run) : original(run, ms));
        document.addEventListener('click', () => held.splice(0).map((run) => run()));
      });
      await page.reload();
      await button('Pause queue mails').click();
      await button('Resume queue mails').waitFor();
      await page.waitForTimeout(1_000);
      expect(await button('Resume queue mails').getAttribute('aria-disabled')).toBe('true');
    });

    it.each([1, 3])('on "Retry" retries one of %i jobs, and says so', async (count) => {
      const { kv, button, clickTwice, notice, page } = await open('queues/mails/dead/');
      const mails = await withDeadJobs(kv, count);
      await expect.poll(() => button(/^Retry job/).count()).toBe(count);
      await clickTwice(button(/^Retry job/).first());
      await page.getByRole('button', { name: 'Pause queue mails' }).click({ trial: true });
      expect(await notice.textContent()).toMatch(/is waiting for a worker/);
      expect(await mails.counts()).toMatchObject({ dead: count - 1, waiting: 1 });
    });

    it('does not confirm the dialog that it has opened', async () => {
      const { kv, button, press, dialog } = await open('queues/mails/dead/');
      const mails = await withDeadJobs(kv, 1);
      await press('Remove all dead jobs');
      await button('Confirm').dispatchEvent('click', { detail: 2 });
      await dialog.getByRole('button', { name: 'Cancel' }).click();
      expect(await mails.counts()).toMatchObject({ dead: 1 });
    });
  });

  describe('Enter', () => {
    it('that is pressed twice does not submit the dialog that it has opened', async () => {
      const { kv, button, page, dialog, notice } = await open('data/users%2F');
      await button('New key').focus();
      // To the page, the dialog stays new however busy the machine is.
      await page.evaluate('performance.now = () => 1e9');
      await page.keyboard.press('Enter');
      await dialog.waitFor();
      await page.keyboard.press('Enter');
      await page.keyboard.press('End');
      await page.keyboard.type('ada\n');
      expect(await notice.textContent()).toBe('users/ada was written.');
      expect(await kv.get('users/')).toBeNull();
    });

    it('that is held down acts once', async () => {
      const { kv, button, page } = await open('queues');
      await queue(kv, 'mails').push(1);
      await button('Pause queue mails').focus();
      await page.keyboard.down('Enter');
      await button('Resume queue mails').click({ trial: true });
      await page.keyboard.down('Enter');
      await button(/queue mails$/).click({ trial: true });
      expect(await queue(kv, 'mails').status()).toMatchObject({ paused: true });
    });
  });

  it('a key that is marked for deletion still shows that after its member was away', async () => {
    const { kv, go, page, sees } = await open('data');
    await kv.set('old', 1);
    await go('data//old');
    await page.getByLabel('Delete this key').check();
    await page.route('**/cluster', (route) => route.abort());
    await sees('Not possible: n1 does not answer');
    await page.unroute('**/cluster');
    expect(await page.getByLabel('Delete this key').isChecked()).toBe(true);
  });

  describe('over a slow link', () => {
    it('a dialog shows that it works, and writes once', async () => {
      const { kv, press, fill, button, slowLink, notice, page, dialog } = await open('data');
      await press('New key');
      await fill(/^Key$/, 'first');
      const link = await slowLink();
      await press('Save');
      await button('Working…').click({ force: true });
      await page.getByLabel(/^Key$/).press('Enter');
      await expect.poll(() => kv.get('first')).not.toBeNull();
      link.release();
      expect(await notice.textContent()).toBe('first was written.');
      expect([link.writes, await dialog.count()]).toEqual([1, 0]);
    });

    it('a late answer leaves the next dialog and its text alone', async () => {
      const { press, fill, slowLink, notice, page } = await open('data');
      await press('New key');
      await fill(/^Key$/, 'first');
      const link = await slowLink();
      await press('Save');
      await press('Close');
      await press('New key');
      await fill(/^Value/, 'half a sentence');
      link.release();
      expect(await notice.textContent()).toBe('first was written.');
      expect(await page.getByLabel(/^Value/).inputValue()).toBe('half a sentence');
    });

    it('a late failure stays on the page until it is dismissed', async () => {
      const { kv, press, fill, slowLink, notice, go, page } = await open('data');
      await kv.set('taken', 1);
      await press('New key');
      await fill(/^Key$/, 'taken');
      const link = await slowLink();
      await press('Save');
      await press('Close');
      await go('queues');
      link.release();
      expect(await notice.textContent()).toMatch(/^New key\. This key exists already\. Nothing was written/);
      expect(await violationsOn(page)).toEqual([]);
      await press('Dismiss');
      await notice.waitFor({ state: 'detached' });
    });

    it.each([
      ['old', 'new'],
      [{ old: true }, '{"b":1.0, "a":["é"]}'],
    ])('a write over %j whose answer was lost is not blamed on someone else', async (old, text) => {
      const { kv, press, fill, sees, loseResponse, go } = await open('data');
      await kv.set('greeting', old);
      await go('data//greeting');
      await fill(/^Value/, text);
      await loseResponse();
      await press('Save');
      await sees('It may have taken effect');
      await press('Save');
      await sees('greeting has this value already');
    });

    it('the button of a job that was retried waits until the list is current', async () => {
      const { kv, button, notice, page } = await open('queues/mails/dead/');
      await withDeadJobs(kv, 1);
      await button(/^Retry job/).waitFor();
      const heldBack = [];
      const isOfAction = (route) => route.request().postDataJSON().query.read === 'trace';
      await page.route('**/read*', (route) => (isOfAction(route) ? route.continue() : void heldBack.push(route)));
      await button(/^Retry job/).click();
      await notice.waitFor();
      // Longer than the wait after every click.
      await page.waitForTimeout(1_500);
      expect(await button(/^Retry job/).getAttribute('aria-disabled')).toBe('true');
      await page.unroute('**/read*');
      await Promise.allSettled(heldBack.map((route) => route.continue()));
      await button(/^Retry job/).waitFor({ state: 'detached' });
      await button('Pause queue mails').click({ trial: true });
    });

    it("a row's button shows that it works", async () => {
      const { kv, press, button, slowLink } = await open('queues');
      await queue(kv, 'mails').push(1);
      const link = await slowLink();
      await press('Pause queue mails');
      expect(await button(/queue mails$/).textContent()).toBe('Working…');
      link.release();
      await expect.poll(() => button('Resume queue mails').textContent()).toBe('Resume');
    });
  });

  it('a job whose custom id is in use is not added, and a dialog that is opened again is empty', async () => {
    const { kv, press, fill, sees, page, dialog } = await open('queues/mails/waiting/');
    await queue(kv, 'mails').push('first', { id: 'welcome' });
    await press('Add a job');
    await fill(/^Custom id/, 'welcome');
    await press('Add');
    await sees('Nothing was added, because the queue has a job with the id welcome.');
    await press('Cancel');
    await press('Add a job');
    expect(await page.getByLabel(/^Custom id/).inputValue()).toBe('');
    expect(await page.getByRole('alert').count()).toBe(0);
    await fill(/^Custom id/, 'other');
    await press('Add');
    await sees('Job other was added.');
    expect(await dialog.count()).toBe(0);
  });

  it('a mistake in a form names no part of the command', async () => {
    const { press, fill, sees, page } = await open('queues/mails/waiting/');
    await press('Add a job');
    await fill(/^Delay/, '5');
    await fill(/^Or run at/, '2040-01-01T10:00');
    await press('Add');
    await sees('Give either a delay or a time to run at.');
    await fill(/^Delay/, '');
    await fill(/^Priority/, '99999999999');
    await press('Add');
    await sees(/^Failed: .*priority/);
    expect(await page.getByRole('alert').textContent()).not.toContain('then[');
  });

  it('the dialog that cancels a job has no other button named Cancel', async () => {
    const { kv, press, dialog } = await open('queues/mails/waiting/');
    await queue(kv, 'mails').push(1, { id: 'one' });
    await press('Cancel job one');
    expect(await dialog.getByRole('button').allTextContents()).toEqual(['Keep the job', 'Confirm']);
    await press('Keep the job');
    expect(await queue(kv, 'mails').counts()).toMatchObject({ waiting: 1 });
  });

  it('a date of another year shows the year', async () => {
    const { kv, sees, go } = await open('queues/mails/delayed/');
    const year = new Date().getFullYear() + 2;
    await queue(kv, 'mails').push(1, { runAt: new Date(year, 2, 1, 10).getTime() });
    await sees(`1 Mar ${year} 10:00:00`);
    const schedule = cron(kv, 'yearly', '0 12 15 6 *', () => {});
    onTestFinished(() => schedule.stop());
    await go('schedules');
    await sees(new RegExp(`^1\\d Jun ${year} `));
  });

  it('a key is created with a TTL by keyboard alone, shows the time that is left, and keeps it in an edit', async () => {
    const { kv, button, page, sees, press, fill, notice } = await open('data');
    await button('New key').focus();
    await page.keyboard.press('Enter');
    await page.getByLabel(/^Key$/).and(page.locator(':focus')).waitFor();
    for (const text of ['session', 'ada', '']) {
      await page.keyboard.type(text);
      await page.keyboard.press('Tab');
    }
    await page.keyboard.type('3600\n');
    expect(await notice.textContent()).toBe('session was written.');
    await button('New key').and(page.locator(':focus')).waitFor();
    await page.getByRole('cell', { name: /^in (59|60) min$/ }).waitFor();
    await page.getByLabel('Table of keys').getByRole('link', { name: 'session' }).click();
    await sees(/Expires: in (59|60) min/);
    expect(await violationsOn(page)).toEqual([]);
    await fill(/^Value/, 'bob');
    await press('Save');
    await expect.poll(() => kv.get('session')).toMatchObject({ value: 'bob', lease: expect.any(String) });
  });

  it('a number that someone else has written is not taken for the same digits as text', async () => {
    const { kv, go, fill, press, page } = await open('data');
    await kv.set('limit', 'none');
    await go('data//limit');
    await fill(/^Value/, '5');
    await kv.set('limit', 5);
    await press('Save');
    expect(await page.getByRole('alert').textContent()).toMatch(/^Someone has changed this key/);
  });

  it('a key that has ended while it was open is not said to have been changed', async () => {
    const { kv, go, press, sees, dialog } = await open('data');
    const lease = await kv.grant({ ttlMs: 600_000 });
    await kv.set('brief', 1, { lease: lease.id });
    await go('data//brief');
    await dialog.waitFor();
    await lease.revoke();
    await press('Save');
    await sees('brief has expired or was deleted. Nothing was written.');
  });
});
