/** What the forms accept, and what they say about the rest. */
import { queue } from '@raft/coordination';
import { describe, expect, it } from 'vitest';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { violationsOn } from './support/browser.js';
import { serve } from './support/page.js';
import { range, startVoters, useBrowser } from './support/suite.js';

describe.skipIf((await whyNoService('chromium')) !== undefined)('forms in Chromium', { timeout: 120_000 }, () => {
  const { open, openAt } = useBrowser();

  it('a wrong id or address of a new member is explained, until the input changes', async () => {
    const { page, press, fill, sees } = await open('');
    await press('Add member');
    await fill('Raft port', '7000');
    for (const [id, address, error] of [
      ['  ', 'host', 'Fill in the field Id.'],
      ['n2', '10.0.0.2:7000', 'The port has its own field.'],
      ['n2', '[::1]:7000', 'The port has its own field.'],
      ['n 2', '::1', /^The dry run failed: .*its id must be/],
    ]) {
      await fill(/^Id$/, id);
      await fill('Address', address);
      expect(await page.getByRole('alert').count()).toBe(0);
      await press('Dry run');
      await sees(error);
    }
  });

  it('the error of a transfer goes with another choice, and the focus stays after "Make leader"', async () => {
    const nodes = await startVoters();
    const { page, press, sees, go, button } = await openAt(await serve(nodes[0]));
    await sees('3 of 3');
    await page.route('**/transfer', (route) => route.abort(), { times: 1 });
    await press('Transfer leadership');
    await press('Confirm');
    await sees('Failed: the node did not answer');
    await page.getByLabel('New leader').selectOption('n3');
    expect(await page.getByRole('alert').count()).toBe(0);
    await press('Cancel');
    await go('members/n2');
    await press('Make leader');
    await press('Confirm');
    await sees('Make leader: n2 is the leader');
    await page.locator('.card:focus', { has: button('Make leader') }).waitFor();
  });

  it('Replace asks for its word again after each dry run, and then the headline still warns', async () => {
    const nodes = await startVoters();
    await nodes[2].stop({ graceful: false });
    const { page, press, fill, sees, button } = await openAt(await serve(nodes[0]), 'members/n3');
    await press('Replace');
    await fill('Type n3', 'n3');
    await fill('Raft port', '9');
    await press('Dry run');
    expect(await page.getByLabel('Type n3').inputValue()).toBe('');
    expect(await button('Confirm').isDisabled()).toBe(true);
    await fill('Type n3', 'n3');
    await press('Confirm');
    await sees('Demote: n3 is a learner');
    await sees('Works, but if one more voter fails, nothing can be written');
  });

  it('deleting the only key of the last page shows the page before', async () => {
    const { page, press, button } = await open('data', (kv) =>
      Promise.all(range(26).map((i) => kv.set(`k${i + 10}`, i))),
    );
    const link = (name) => page.getByLabel('Table of keys').getByRole('link', { name });
    await press('Next');
    await link('k35').click();
    await page.getByLabel('Delete this key').check();
    await press('Delete');
    await link('k10').waitFor();
    expect(await button('Previous').count()).toBe(0);
  });

  it("a key's TTL is changed and removed, and a new key may not end with a space", async () => {
    const { kv, page, press, fill, sees } = await open('data//brief', (kv) => kv.set('brief', 1, { ttlMs: 600_000 }));
    await fill('New TTL', '36000');
    await press('Save');
    await page.getByRole('cell', { name: 'in 10 h' }).waitFor();
    await page.getByLabel('Table of keys').getByRole('link', { name: 'brief' }).click();
    await page.getByLabel('Never expire').check();
    await press('Save');
    await page.getByRole('cell', { name: 'never' }).waitFor();
    expect((await kv.get('brief')).lease).toBeUndefined();
    await press('New key');
    await fill(/^Key$/, 'brief ');
    await press('Save');
    await sees('The key begins or ends with a space.');
  });

  it('a long stack trace leaves the buttons in the window, and a copy has all options of its job', async () => {
    const options = { attempts: 1, maxStalls: 4, dedupeKey: 'k ', backoff: { delayMs: 7_000 }, priority: 2 };
    const { kv, page, press, fill, sees, button, isInWindow } = await open('queues/mails/dead', async (kv) => {
      const mails = queue(kv, 'mails');
      const error = Object.assign(new Error('deep'), { stack: `Error: deep${'\n    at run (a.js:1:1)'.repeat(80)}` });
      await using _worker = mails.work(() => Promise.reject(error), { onError() {} });
      await expect(mails.finished(await mails.push(range(20), { id: 'first', ...options }))).rejects.toThrow('deep');
    });
    await press('first');
    await page.getByLabel('Last error').waitFor();
    expect(await isInWindow(button('Close'))).toBe(true);
    expect(await violationsOn(page)).toEqual([]);
    await press('Copy to a new job');
    expect(await isInWindow(button('Add'))).toBe(true);
    await fill(/^Custom id/, 'copy ');
    await fill(/^Delay/, '600.5');
    await press('Add');
    await sees('Job copy was added.');
    const { entries } = await kv.range({ prefix: '_coordination/queue/mails/meta/' });
    expect(entries[1].value).toMatchObject({ id: 'copy', ...options });
    await press('first');
    await press('Copy to a new job');
    await press('Add');
    await sees('Nothing was added, because job copy has this deduplication key.');
  });

  it('a schedule may have spaces around its zone, and is told of a day that no month has', async () => {
    const { kv, page, press, fill, sees } = await open('queues/mails');
    await press('Add a schedule');
    await fill('Schedule id', 'leap');
    await fill('Cron expression', '0 0 30 2 *');
    await fill('Time zone', 'Asia/Tokyo ');
    await press('Save');
    expect(await page.getByRole('alert').textContent()).toContain('a day that the month has');
    await fill('Cron expression', '0 0 29 2 *');
    await press('Save');
    await sees('Schedule leap was stored.');
    expect(await queue(kv, 'mails').getSchedule('leap')).toMatchObject({ timeZone: 'Asia/Tokyo' });
  });

  it('a queue whose worker is paused says so', async () => {
    const { kv, press, sees, go } = await open('queues/mails');
    const mails = queue(kv, 'mails');
    await using worker = mails.work(() => {});
    await press(/^Pause worker/);
    await expect.poll(() => worker.paused, { timeout: 30_000 }).toBe(true);
    await mails.push(1);
    await sees('workers paused');
    await go('');
    await sees('All workers are paused: mails');
  });
});
