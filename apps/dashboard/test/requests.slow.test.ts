/** What the user sees when a request fails, gets no response, or has a token that is no longer valid. */
import { cron, queue } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { bytePrefixRange, changeAccess, newUserToken } from '@raft/kv/access';
import { accessControl, tokenAuthenticator } from '@raft/security';
import { describe, expect, it, onTestFinished } from 'vitest';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { violationsOn } from './support/browser.js';
import { newMember, serve } from './support/page.js';
import { startVoters, useBrowser, withDeadJobs } from './support/suite.js';

describe.skipIf((await whyNoService('chromium')) !== undefined)('requests in Chromium', { timeout: 120_000 }, () => {
  const { open, openAt } = useBrowser();

  it.each([
    ['{}', /^Job \d+ was added/],
    ['"edited"', 'Your earlier attempt has reached the cluster'],
  ])('a job whose response was lost is not added again with the value %s', async (value, outcome) => {
    const { kv, press, fill, sees, loseResponse } = await open('queues/mails');
    await press('Add a job');
    await loseResponse();
    await press('Add');
    await sees('It may have taken effect');
    await fill(/^Value/, value);
    await press('Add');
    await sees(outcome);
    expect(await queue(kv, 'mails').counts()).toMatchObject({ waiting: 1 });
  });

  it('a job that the map has rejected can be corrected', async () => {
    const { kv, press, fill, sees } = await open('queues/mails', (kv) => kv.setLimits({ quotaBytes: 50_000 }));
    await press('Add a job');
    await fill(/^Value/, `"${'x'.repeat(60_000)}"`);
    await press('Add');
    await sees(/^Failed: .*quota/);
    await fill(/^Value/, '1');
    await press('Add');
    await sees('was added');
    expect(await queue(kv, 'mails').counts()).toMatchObject({ waiting: 1 });
  });

  it('a run whose response was lost is not requested again', async () => {
    const { kv, press, sees, loseResponse } = await open('schedules');
    let runs = 0;
    const schedule = cron(kv, 'report', '0 0 1 1 *', () => void runs++);
    onTestFinished(() => schedule.stop());
    await loseResponse();
    await press('Run now schedule report');
    await sees('succeeded');
    await press('Run now schedule report');
    await sees('Your earlier attempt has reached the cluster');
    expect(runs).toBe(1);
  });

  it('a read without a response ends with a warning, and the page recovers', async () => {
    const { page, press, button, sees } = await open('queues', (kv) => queue(kv, 'mails').push(1));
    await button('Pause queue mails').waitFor();
    await page.route('**/read*', () => {});
    await press('Pause queue mails');
    await sees('Parts of this page may be outdated: the node did not answer within 4 s.');
    expect(await violationsOn(page)).toEqual([]);
    await page.unrouteAll();
    await press('Resume queue mails');
    await sees('mails was resumed.');
    await page.locator('.outdated').waitFor({ state: 'detached' });
  });

  it('a write without a response ends with a failure', async () => {
    const { page, press, sees } = await open('queues', (kv) => queue(kv, 'mails').push(1));
    await page.route('**/apply', () => {}, { times: 1 });
    await press('Pause queue mails');
    await sees('did not answer within 15 s. It may have taken effect.');
    await press('Pause queue mails');
    await sees('mails is paused.');
  });

  it("the failure of the last row's button is in the window, until the next attempt", async () => {
    const { page, button, notice, isInWindow, sees } = await open('queues/mails/dead', (kv) => withDeadJobs(kv, 25));
    await page.route('**/apply', (route) => route.abort(), { times: 1 });
    await button(/^Retry job/)
      .nth(24)
      .click();
    expect(await notice.textContent()).toMatch(/^Retry job \d+\. Failed: the node did not answer/);
    expect([await isInWindow(notice), await isInWindow(button('Add a job'))]).toEqual([true, false]);
    await button(/^Retry job/)
      .nth(24)
      .click();
    await sees('is waiting for a worker');
    expect(await notice.count()).toBe(1);
  });

  it("a node's error has no backticks, but a user's text keeps them", async () => {
    const { page, press, sees } = await open('');
    const detail = "there is no key '`a`': run `raft kv ls`";
    const json = { code: 'RAFT_VALIDATION', detail, retryable: false, indeterminate: false };
    await page.route('**/snapshot', (route) =>
      route.fulfill({ status: 400, contentType: 'application/problem+json', json }),
    );
    await press('Take snapshot');
    await press('Confirm');
    await sees("Failed: there is no key '`a`': run “raft kv ls”.");
  });

  it('an overloaded node does not sign a valid token out', async () => {
    const node = newMember();
    await node.start();
    await queue(new KvClient(node), 'mails').push(1);
    const tokens = [{ name: 'ada', role: 'admin', token: 'valid' }];
    const server = await serve(node, { access: accessControl({ authenticator: tokenAuthenticator({ tokens }) }) });
    const { page, fill, press, sees } = await openAt(server, 'queues');
    await fill('Token', 'valid');
    await press('Sign in');
    const json = { code: 'RAFT_OVERLOADED', detail: 'too much is queued', retryable: true, indeterminate: false };
    const overloaded = { status: 429, contentType: 'application/problem+json', json };
    await page.route('**/apply', (route) => route.fulfill(overloaded), { times: 1 });
    await press('Pause queue mails');
    expect(await page.getByText('too much is queued').textContent()).toMatch(/^Pause queue mails\. Failed/);
    await press('Pause queue mails');
    await sees('mails is paused.');
  });

  /** Withdraws a token that two tabs use. Returns the tabs, and the statuses of their rejected requests. */
  async function withdrawFromTabs(server, token, withdraw) {
    const statuses = [];
    const tabs = [await openAt(server, 'data/a%2F'), await openAt(server, 'queues/mails//a%2F')];
    for (const { page, fill, press, sees } of tabs) {
      await fill('Token', token);
      await press('Sign in');
      await sees(/^(Keys|Retention)$/);
      page.on('response', (response) => response.status() >= 400 && statuses.push(response.status()));
    }
    await withdraw();
    for (const { sees } of tabs) await sees('Your token is no longer valid. Sign in with a current one.');
    return { tabs, statuses };
  }

  it('a withdrawn token ends the requests of two tabs, and another signs in', async () => {
    const node = newMember();
    await node.start();
    let valid = 'first';
    const authenticate = (token) => (token === valid ? { name: 'ada', role: 'admin' } : undefined);
    const server = await serve(node, { access: accessControl({ authenticator: { authenticate } }) });
    const { tabs, statuses } = await withdrawFromTabs(server, 'first', () => (valid = 'second'));
    const [{ page, fill, press, sees }] = tabs;
    const sent = [];
    page.on('request', (request) => sent.push(request.url()));
    // Longer than the pause of every poll.
    await page.waitForTimeout(5_500);
    expect(sent).toEqual([]);
    expect(new Set(statuses)).toEqual(new Set([401]));
    await fill('Token', 'second');
    expect(await page.getByRole('alert').count()).toBe(0);
    await press('Sign in');
    await sees('ada (admin)');
  });

  it('a token that is withdrawn on another member signs its tabs out', async () => {
    const nodes = await startVoters();
    const { token, hash, id } = newUserToken();
    await changeAccess(nodes[0], [
      { op: 'addRole', role: 'a' },
      { op: 'permit', role: 'a', access: 'readwrite', ...bytePrefixRange('a/') },
      { op: 'addUser', user: 'ada' },
      { op: 'grantRole', user: 'ada', role: 'a' },
      { op: 'addToken', user: 'ada', hash },
    ]);
    const tokens = [{ name: 'admin', role: 'admin', token: 'admin' }];
    const server = await serve(nodes[2], { access: accessControl({ authenticator: tokenAuthenticator({ tokens }) }) });
    const withdraw = () => changeAccess(nodes[1], [{ op: 'removeToken', user: 'ada', id }]);
    const { statuses } = await withdrawFromTabs(server, token, withdraw);
    expect(statuses).toContain(401);
    expect(statuses).not.toContain(429);
  });
});
