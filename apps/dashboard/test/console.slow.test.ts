import { createReadStream } from 'node:fs';
import { adminClient } from '@raft/admin-http';
import { RaftNode } from '@raft/core';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { TestBrowser, violationsOn } from './support/browser.js';
import { html, type Member, startProcesses } from './support/cluster.js';

const patience = { timeout: 45_000 };

// The tests are one story: each starts where the last one ended. The page is that of node-1.
describe.skipIf((await whyNoService('chromium')) !== undefined)('in Chromium', { timeout: 120_000 }, () => {
  let browser: TestBrowser;
  let members: readonly Member[] = [];
  let home: Member;
  let page: Page;

  beforeAll(async () => {
    [browser, members] = await Promise.all([TestBrowser.start(), startProcesses()]);
    home = members[0]!;
    await home.client.apply({ type: 'set', key: html, value: html });
    page = await browser.open(new URL('/', home.url).href);
    page.setDefaultTimeout(patience.timeout);
  }, 180_000);

  afterAll(async () => {
    await Promise.all(members.map(({ process }) => process.kill()));
    await browser?.[Symbol.asyncDispose]();
  });

  // After a failure, each of the other tests would wait for its whole timeout.
  let hasFailed = false;
  beforeEach(({ onTestFailed }) => {
    if (hasFailed) throw new Error('an earlier test of the story has failed');
    onTestFailed(() => {
      hasFailed = true;
    });
  });

  const button = (name: string): Locator => page.locator('button').getByText(name, { exact: true });
  const key = (name: string): Locator => page.getByLabel('Table of keys').getByText(name, { exact: true });
  const card = (title: string): Locator => page.locator(`.card:has(h2:text-is("${title}"))`);
  const row = (id: string): Locator => page.locator(`tr:has(th > a:text-is("${id}"))`);
  const shows = (where: Locator | string, text: string | RegExp): Promise<void> =>
    (typeof where === 'string' ? page.locator(where) : where).filter({ hasText: text }).first().waitFor();
  const go = (hash: string): Promise<unknown> => page.evaluate(`location.hash = '#/${hash}'`);
  const enabledActions = (): Promise<string[]> => page.locator('.actions button:enabled').allTextContents();
  const leader = async (): Promise<string | null> => (await home.client.cluster()).leader;
  const entryOf = async (key: string): Promise<unknown> => (await home.client.read({ type: 'get', key })).value;

  async function signIn(token: string): Promise<void> {
    await page.getByLabel('Token').fill(token);
    await page.keyboard.press('Enter');
  }

  it('the page asks for a token, and a read-only one can change nothing', async () => {
    await signIn('wrong');
    await shows('[role=alert]', 'not valid');
    await signIn('read-token');
    await shows('.actions', 'needs the role admin, and you have read');
    expect(await enabledActions()).toEqual([]);
    await go('members/node-2');
    await shows(card('Log tail'), 'committed to');
    expect(await enabledActions()).toEqual([]);
    await go('data');
    await key(html).click();
    expect([await button('Save').isDisabled(), await button('New key').isDisabled()]).toEqual([true, true]);
    await page.keyboard.press('Escape');
    for (const [hash, text] of [
      ['queues/mail%2Feu/dead', 'Retry all'],
      ['queues', 'Pause'],
      ['schedules', 'Run now'],
    ]) {
      await go(hash);
      await shows('main button', text);
      await shows('main small', 'needs the role write, and you have read');
      expect(await page.locator('main button:enabled:not(.link)').allTextContents()).toEqual(
        text === 'Retry all' ? ['Find'] : [],
      );
    }
    await go('data');
    const reader = adminClient({ url: home.url, token: 'read-token' });
    for (const change of [() => reader.stepDown(), () => reader.apply({ type: 'delete', key: html })]) {
      await expect(change()).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN' });
    }
    await button('Sign out').click();
    await signIn('admin-token');
  });

  it('jobs are paged, shown as text, retried, added and removed, and a queue is paused', async () => {
    const press = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).first().click();
    const tabs = page.getByLabel('States');
    await go('queues');
    await press('Pause queue mail/eu');
    await shows(row('mail/eu'), 'paused');
    await page.getByRole('link', { name: 'mail/eu' }).click();
    await button('Next').click();
    await shows('td', '{"number":29}');
    await tabs.getByText('dead letters 2').click();
    await shows('td', '<img');
    await page.locator('tr', { hasText: '<img' }).getByRole('button').first().click();
    expect(JSON.parse(await page.getByLabel('Value').inputValue())).toEqual({ to: html });
    await button('Copy to a new job').click();
    await page.getByLabel('Delay in seconds').fill('3600');
    await button('Add').click();
    await press(/^Retry job/);
    await shows(tabs, /waiting 31.*delayed 1.*dead letters 1/);
    expect(await violationsOn(page)).toEqual([]);
    await press('Retry all');
    await button('Confirm').click();
    await tabs.getByText('waiting 32').click();
    await press('Remove all waiting jobs');
    await button('Confirm').click();
    await shows('.notice', 'Removed 32 jobs');
    await press('Resume queue');
    await shows(card('Queue mail/eu'), 'idle');
  });

  it('a schedule shows its next runs, and is run, paused and resumed', async () => {
    await go('schedules');
    await shows(card('Schedules'), /report0 7 \* \* \* Asia\/Tokyo.*, in \d/);
    await button('Run now').click();
    await shows(card('Schedules'), /failed.*no paper/);
    await button('Pause').click();
    await shows('.badge', 'paused');
    expect(await entryOf('_coordination/cron/report/control')).toMatchObject({ value: { paused: true } });
    await button('Resume').click();
    await shows('.badge', 'idle');
    expect(await violationsOn(page)).toEqual([]);
    await go('data');
  });

  it('keys are text, change live, and are not overwritten after somebody else has changed them', async () => {
    await shows(card('Locks'), /deploy\/eu.*held for up to \d.*waiting for \d/);
    await page.getByLabel('Prefix').fill('<img');
    await key(html).click();
    await shows('dialog', 'Key at version');
    await home.client.apply({ type: 'set', key: html, value: 'theirs' });
    await page.getByLabel('Value, as text').fill('mine');
    await button('Save').click();
    await shows('[role=alert]', 'Nothing was written');
    await button('Cancel').click();
    await shows(card('Keys'), '"theirs"');
    await key(html).click();
    await page.getByLabel('Value, as text').fill('mine');
    await button('Save').click();
    await shows(card('Latest changes'), html);
    await expect.poll(() => entryOf(html), patience).toMatchObject({ value: 'mine' });
    expect(await page.locator('img').count()).toBe(0);
    expect(await violationsOn(page)).toEqual([]);
  });

  it('an edited key keeps its lease, and a key is created and deleted', async () => {
    const { value: lease } = await home.client.apply<{ id: string }>({ type: 'grant', ttlMs: 600_000 });
    await home.client.apply({ type: 'txn', then: [{ type: 'set', key: 'leased', value: 1, lease: lease.id }] });
    await page.getByLabel('Prefix').fill('leased');
    await key('leased').click();
    await page.getByLabel('Value, as JSON').fill('2');
    await button('Save').click();
    await shows('.notice', 'leased was written');
    expect(await entryOf('leased')).toMatchObject({ value: 2, lease: lease.id });
    await button('New key').click();
    await page.getByLabel('Key', { exact: true }).fill('leased/not');
    await button('Save').click();
    await key('leased/').click();
    await key('not').click();
    await page.getByLabel('Delete this key').check();
    await button('Delete').click();
    await shows('.notice', 'leased/not was deleted');
    expect(await entryOf('leased/not')).toBeNull();
  });

  it('keys are in folders, have links, and text keeps its line ends', async () => {
    const names = Array.from({ length: 90 }, (_, i) => `team a/${i < 60 ? 'big/' : ''}${i}`);
    const then = [
      ...names.map((name) => ({ type: 'set', key: name, value: 1 })),
      { type: 'set', key: 'team a/notes', value: 'one\r\n"two"\r\n' },
      { type: 'set', key: 'team a/yaml', value: btoa('a: 1\n'), encoding: 'base64' },
    ];
    await home.client.apply({ type: 'txn', then });
    await go('data');
    await key('team a/').click();
    await button('Next').click();
    await key('notes').waitFor();
    const rest = ['85', '86', '87', '88', '89', 'big/', 'notes', 'yaml'];
    expect(await page.getByLabel('Table of keys').locator('tbody th').allTextContents()).toEqual(rest);
    expect(await violationsOn(page)).toEqual([]);
    await key('notes').click();
    await page.reload();
    expect(await page.getByLabel('Value, as text').inputValue()).toBe('one\n"two"\n');
    await page.getByLabel('Value, as text').fill('one\nthree');
    await button('Save').click();
    await shows('.notice', 'notes was written');
    expect(await entryOf('team a/notes')).toMatchObject({ value: 'one\r\nthree' });
    await go('data/team%20a%2F/team%20a%2Fyaml');
    await page.getByLabel('bytes, as text').fill('a: 2\n');
    await button('Save').click();
    await shows('.notice', 'yaml was written');
    expect(await entryOf('team a/yaml')).toMatchObject({ value: btoa('a: 2\n'), encoding: 'base64' });
  });

  it('a lock is released, and passes to its waiter', async () => {
    const line = async () => (await home.client.read({ type: 'range', prefix: '_coordination/lock/' })).value.entries;
    const [, waiter] = await line();
    await shows(card('Locks'), /read-write-lock(.*?Release){2}.*waiting for [\d.]+ \w+ $/);
    await page.getByRole('button', { name: /^Release deploy\/eu/ }).click();
    await button('Confirm').click();
    await shows('.notice', 'deploy/eu was released');
    expect(await line()).toEqual([waiter]);
  });

  it('what could not be read is not called empty', async () => {
    await go('runbook');
    await page.route('**/read?*', (route) => route.fulfill({ contentType: 'application/json', body: '{' }));
    await go('data');
    for (const title of ['Keys', 'Locks']) await shows(card(title), 'Unknown: it could not be read');
    await page.unrouteAll();
  });

  it('tags are text, and leadership is transferred by click and by keyboard', async () => {
    await go('');
    await shows(row('node-3'), `zone=${html}`);
    expect(await page.locator('img').count()).toBe(0);
    const target = 'node-3';
    if ((await leader()) !== 'node-2') await home.client.transferLeadership('node-2');
    await shows(row('node-2'), 'leader');
    expect(await violationsOn(page)).toEqual([]);
    await button('Transfer leadership').click();
    await page.getByLabel('New leader').selectOption(target);
    await shows('dialog', 'Fault tolerance stays the same');
    await button('Confirm').click();
    await shows('.events', `${target} became leader by a transfer from node-2`);
    expect(await leader()).toBe(target);
    await go('members/node-2');
    await page.locator('button:enabled', { hasText: 'Make leader' }).focus();
    await page.keyboard.press('Enter');
    await page.locator('dialog[open]').waitFor();
    for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
    await expect.poll(leader, patience).toBe('node-2');
  });

  it('the leader steps down by click', async () => {
    await go('');
    await shows(row('node-2'), 'leader');
    await button('Step down').click();
    await button('Confirm').click();
    await shows('.notice', 'node-2 has stepped down');
    await expect.poll(leader, patience).toMatch(/^node-[13]$/);
    await home.client.transferLeadership('node-2');
  });

  it('a snapshot is taken, and an intact backup is downloaded', async () => {
    await go('');
    await button('Take snapshot').click();
    await button('Confirm').click();
    await shows('.notice', /node-1 has a snapshot at \d/);
    await button('Download backup').click();
    const [download] = await Promise.all([page.waitForEvent('download'), button('Confirm').click()]);
    await expect(RaftNode.verifyBackup(createReadStream(await download.path()))).resolves.toBeDefined();
  });

  it('a member is added, promoted, demoted and removed by click, each after a dry run', async () => {
    await button('Add member').click();
    const fields = { Id: 'node-4', Address: '127.0.0.1', 'Raft port': String(members[3]!.port) };
    for (const [label, value] of Object.entries(fields)) await page.getByLabel(label, { exact: true }).fill(value);
    await page.getByLabel('Suffrage').selectOption('learner');
    await button('Dry run').click();
    await shows('dialog', 'the leader accepts it');
    expect(await home.client.nodes()).toHaveLength(3);
    await button('Confirm').click();
    await shows('.notice', 'node-4 was added');
    // The dry run of a promotion fails until the learner has caught up.
    const isPromotable = () => home.client.promoteNode('node-4', { dryRun: true }).then(Boolean, () => false);
    await expect.poll(isPromotable, patience).toBe(true);
    await row('node-4').locator('a').click();
    await button('Promote').click();
    await button('Confirm').click();
    await shows('.notice', 'node-4 is a voter');
    await shows(card('Configuration history'), 'node-3, node-4');
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await violationsOn(page)).toEqual([]);
    await button('Demote').click();
    await button('Confirm').click();
    await shows('.notice', 'node-4 is a learner');
    await shows('.actions', 'Demote: node-4 is a learner');
    await button('Remove').click();
    await page.getByLabel('Type node-4 to confirm').fill('node-3');
    expect(await button('Confirm').isDisabled()).toBe(true);
    expect(await violationsOn(page)).toEqual([]);
    await page.getByLabel('Type node-4 to confirm').fill('node-4');
    await button('Confirm').click();
    await shows('h2', 'node-4 is not a member');
  });

  it('a voter that has lost its data is replaced by click, and votes again', async () => {
    const lost = members[2]!;
    await lost.process.kill();
    await go('');
    await shows(row('node-3'), 'unreachable');
    await row('node-3').locator('a').click();
    await button('Replace').click();
    await page.getByLabel('Type node-3 to confirm').fill('node-3');
    await button('Confirm').click();
    await shows('.notice', 'Start it with an empty data directory');
    await lost.start();
    const state = async () => (await home.client.cluster()).members.find(({ id }) => id === 'node-3');
    await expect.poll(state, patience).toMatchObject({ suffrage: 'voter', isAvailable: true });
    expect((await lost.client.read({ type: 'get', key: html })).value).toMatchObject({ value: 'mine' });
  });

  it('a killed leader shows, and then its successor', async () => {
    await go('');
    await shows(row('node-2'), 'leader');
    await members[1]!.process.kill();
    await shows(row('node-2'), 'unreachable');
    await shows('h1', 'if one more voter fails, nothing can be written');
    await shows('.events', /became leader after node-2 stopped answering: [\d.]+\sm?s without a leader/);
    expect(await row('node-2').textContent()).toMatch(/unreachable.*old.*unknownvoterunknown/);
  });

  it('with the quorum lost, nothing claims otherwise', async () => {
    await members[2]!.process.kill();
    await shows('h1', 'No quorum: nothing can be written');
    await shows(row('node-3'), 'unreachable');
    expect(await page.locator('.figures').textContent()).toContain('LeaderunknownVoters available1 of 3');
    expect((await page.locator('tbody').textContent())!.replace(/node-1.*?voter/, '')).not.toMatch(/leader|follower/);
    expect(await page.locator('line.connected, svg .leads, .good').count()).toBe(0);
    expect(await enabledActions()).toEqual(['Take snapshot']);
    await page.setViewportSize({ width: 375, height: 700 });
    await expect.poll(() => page.evaluate('document.documentElement.scrollWidth'), patience).toBe(375);
    expect(await violationsOn(page)).toEqual([]);
    await go('members/node-1');
    await shows(card('Health checks'), 'quorum');
    const healthy = await page.locator('tr:has(.badge.good) th').allTextContents();
    expect(healthy.filter((name) => /raft-node|quorum|transport|clock|node-/.test(name))).toEqual([]);
    expect(await page.locator('main').textContent()).not.toMatch(/ECONN|agrees/);
    expect(await enabledActions()).toEqual([]);
    await page.getByRole('link', { name: 'Details' }).click();
    await page.getByRole('link', { name: 'Runbook: No leader' }).click();
    await shows(card('No leader'), 'Start the voters');
  });

  it("the browser's console is empty, and nothing was requested from elsewhere", () => {
    expect(browser.complaints).toEqual([]);
  });

  it('when its own node dies, the page says so, greys the rest and offers the others', async () => {
    await go('');
    await home.process.kill();
    await shows('h1', 'node-1 does not answer');
    await shows('.stale', 'as last seen');
    expect(await page.locator('.headline a').first().getAttribute('href')).toBe(`${members[1]!.url}/dashboard`);
    expect(await enabledActions()).toEqual([]);
  });
});
