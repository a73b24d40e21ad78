import { adminServer } from '@raft/admin-http';
import { cron, lock, queue } from '@raft/coordination';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { range } from '../../../tooling/vitest/lists.ts';
import { TestBrowser, violationsOn } from './support/browser.js';
import { html } from './support/cluster.js';

describe.skipIf((await whyNoService('chromium')) !== undefined)('on call, in Chromium', { timeout: 120_000 }, () => {
  let browser: TestBrowser;
  let nodes: RaftNode[];
  let server: ReturnType<typeof adminServer>;
  let kv: KvClient;
  let page: Page;

  beforeAll(async () => {
    browser = await TestBrowser.start();
  }, 120_000);

  afterAll(() => browser?.[Symbol.asyncDispose]());

  beforeEach(async () => {
    const network = new MemoryNetwork();
    const peers = ['a', 'b', 'c'].map((id, i) => ({ id, address: 'memory', port: i + 1 }));
    nodes = peers.map(
      ({ id, port }) =>
        new RaftNode({
          nodeId: id,
          peers,
          transport: memoryTransport({ network, port }),
          stateMachine: new KvStateMachine(),
          storage: memoryStorage(),
          // A browser on the same cores must not cause an election.
          electionTimeoutMinMs: 2_500,
          electionTimeoutMaxMs: 3_500,
        }),
    );
    server = adminServer(nodes[0]!, { port: 0 });
    await Promise.all([server.start(), ...nodes.map((node) => node.start())]);
    kv = new KvClient(nodes[0]!);
    await kv.set('first', 1, { timeoutMs: 60_000 });
  }, 120_000);

  afterEach(async () => {
    await page?.close();
    await server.stop();
    await Promise.all(nodes.map((node) => node.stop({ graceful: false })));
    expect(browser.complaints.splice(0)).toEqual([]);
  });

  async function open(route: string): Promise<void> {
    page = await browser.open(`${new URL('/consensus/dashboard', server.url)}#/${route}`);
    page.setDefaultTimeout(45_000);
  }
  const shows = (where: string, hasText: string | RegExp) => page.locator(where).filter({ hasText }).first().waitFor();
  const follow = (name: string) => page.getByRole('link', { name, exact: true }).click();

  it('the overview links to dead letters, queues without a worker and overdue schedules', async () => {
    const mails = queue(kv.namespace('team/'), html);
    await mails.pushMany(range(2), { attempts: 1 });
    for (const _ of range(2)) await (await mails.take()).nack();
    for (const i of range(5)) await queue(kv, `hooks-${i}`).pushMany(range(i + 1));
    await queue(kv, 'resting').pause();
    await queue(kv, 'resting').pushMany(range(9));
    for (const name of ['report', 'paused']) {
      await kv.set(`_coordination/cron/${name}/tick`, 0);
      await kv.set(`_coordination/cron/${name}/state`, { claimed: 0, due: Date.now() - 600_000 });
    }
    await kv.set('_coordination/cron/paused/control', { paused: true });
    await open('');
    await shows('.headline li', /^No worker: hooks-4 \(5 jobs.*hooks-3.*hooks-2.*and 2 more$/);
    await shows('.headline li', `Dead letters: ${html}@team/ (2)`);
    await shows('.headline li', /^Overdue schedules: report \(by \d+\smin\) $/);
    expect(await page.locator('h1').textContent()).not.toContain('All is well');
    expect(await page.locator('img').count()).toBe(0);
    expect(await violationsOn(page)).toEqual([]);
    await follow('report');
    await shows('tr', /report.*overdue by/);
    expect(await page.locator('.headline li, .headline p').count()).toBe(0);
    await follow('Overview');
    await follow(`${html}@team/`);
    await shows('nav [aria-current]', 'dead letters');
  });

  it('says how many jobs wait behind a dead letter, until that is retried', async () => {
    const orders = queue(kv, 'orders');
    // A new cluster gets these rules once its leader has heard from all members.
    await expect.poll(() => nodes[0].clusterInfo().applicationVersion, { timeout: 45_000 }).toBeGreaterThanOrEqual(10);
    await orders.pushMany(['created', 'paid', 'shipped'], { group: 'order-1', attempts: 1, each: (id) => ({ id }) });
    await (await orders.take()).nack({ error: '503 Service Unavailable' });
    await open('');
    await shows('.headline li', 'Held up by dead letters: orders (2 jobs)');
    await follow('Queues');
    await shows('tr', /orders.*2 jobs held up/);
    await follow('orders');
    await shows('p', 'Dead letters hold up 2 jobs of their groups');
    await follow('Dead letters');
    await shows('tr', /created.*holds up 2 jobs/);
    expect(await violationsOn(page)).toEqual([]);
    await page.getByRole('button', { name: 'created', exact: true }).click();
    await shows('dialog p', 'It holds up the group order-1, with 2 jobs behind it');
    await orders.retry('created');
    await page.getByText('2 jobs held up').waitFor({ state: 'detached' });
  });

  async function openHealthyOverview(): Promise<void> {
    await open('runbook');
    // A busy machine gives the cluster warnings of its own, which would decide the headline.
    const view = await (await fetch(new URL('/consensus/cluster', server.url))).json();
    const json = { ...view, hasQuorum: true, level: 'healthy', headline: 'All is well', problems: [] };
    await page.route('**/cluster', (route) => route.fulfill({ json }));
    await shows('h1', /^The cluster is healthy$/);
    await follow('Overview');
  }

  it('the overview states retries and backlogs without a warning, and warns of a failing schedule', async () => {
    const fail = () => Promise.reject(new Error(JSON.stringify([{ message: 'wrong password' }], null, 2)));
    const silent = { onError() {} };
    const mails = queue(kv, 'mails');
    await mails.push(0, { attempts: 2, backoff: 600_000 });
    for (const _ of range(3)) await (await mails.take()).snooze(0);
    await mails.pushMany(range(29), { attempts: 2, backoff: 3_600_000 });
    await using _worker = mails.work(fail, { concurrency: 30, ...silent });
    const videos = queue(kv, 'videos', { ackWithinMs: 600_000 });
    await videos.pushMany(range(3));
    await (await videos.take()).ack();
    await videos.take();
    // A failure in the past does not make a retry of a job that was pushed with a delay.
    const reminders = queue(kv, 'reminders');
    await reminders.push(1, { attempts: 2 });
    await (await reminders.take()).nack();
    await (await reminders.take()).ack();
    await reminders.push(2, { delayMs: 3_600_000 });
    const hung = { tick: 0, running: 'host', last: { startedAt: new Date(Date.now() - 600_000).toISOString() } };
    for (const [part, value] of Object.entries(hung)) await kv.set(`_coordination/cron/backup/${part}`, value);
    await openHealthyOverview();
    await shows(
      '.headline li',
      /retry: mails \(at least 20 of 30 delayed jobs; no success on record; Error: wrong password\) $/,
    );
    await shows('.headline li', /running jobs: videos \(1 job, waiting for .*; last success .* ago\) $/);
    await shows('.headline li', /^Still running: backup \(for \d+\smin/);
    await shows('.headline.plain h1', 'The cluster is healthy, and some jobs are unfinished');
    expect(await violationsOn(page)).toEqual([]);
    await using _billing = cron(kv, 'billing', '* * * * * *', fail, silent);
    await shows('.headline.degraded li', 'Last run failed: billing (wrong password)');
    await follow('mails');
    await shows('tr', /1 of 2 \(4 deliveries\).*Error: wrong password/);
  });

  it('the overview calls only the cluster healthy, and says if it could not read the queues', async () => {
    await openHealthyOverview();
    await shows('.headline', /^The cluster is healthy. is the leader/);
    await page.route('**/read?*', (route) => route.fulfill({ contentType: 'application/json', body: '{' }));
    await shows('.headline', /^The cluster is healthy.*The queues and schedules could not be checked/);
    await page.unroute('**/read?*');
    await queue(kv, 'hooks').push(1);
    await shows('h1', 'The cluster is healthy, but jobs need attention');
  });

  it('the overview links a filling map to its data', async () => {
    await kv.set('large', 'x'.repeat(900_000));
    await nodes[0]!.apply({ type: 'limit', quotaBytes: 1024 * 1024 });
    await open('');
    await shows('h1', 'The map is nearly full');
    await follow('See what fills the map');
    await shows('h2', 'Keys');
  });

  it('no member seems far behind while leadership moves', async () => {
    for (const i of range(200)) await kv.set('key', i);
    await open('');
    const lags: number[] = [];
    for (const node of nodes) {
      node.on('role.leader', () => lags.push(...node.clusterInfo().nodes.map(({ lag }) => lag ?? 0)));
    }
    for (const _ of range(3)) {
      await expect.poll(() => nodes.some(({ isLeader }) => isLeader), { timeout: 30_000 }).toBe(true);
      const at = nodes.findIndex(({ isLeader }) => isLeader);
      const { nodeId } = nodes[(at + 1) % 3]!;
      await nodes[at]!.transferLeadership(nodeId);
      await shows('.figures', `Leader${nodeId}`);
      expect(await page.locator('main').textContent()).not.toMatch(/members are behind|\d{3} entries,/);
    }
    expect(lags.length).toBeGreaterThanOrEqual(9);
    expect(Math.max(...lags)).toBeLessThan(100);
  });

  it('the page Schedules pages and searches the stored schedules of all queues, beside those of cron', async () => {
    for (const i of range(27)) await queue(kv, 'reports').schedule(`customer-${10 + i}`, '0 7 * * MON', i);
    await queue(kv.namespace('team/'), 'mails').schedule(html, '0 8 * * *', html);
    await kv.set('_coordination/cron/cleanup/tick', 0);
    await open('schedules');
    const ids = () => page.getByLabel('Table of stored schedules').locator('tbody th').allTextContents();
    const lists = (...starts: string[]) =>
      expect.poll(ids, { timeout: 30_000 }).toEqual(starts.map((start) => expect.stringContaining(start)));
    await shows('tr', 'cleanup');
    await lists(...range(25).map((i) => `customer-${10 + i}`));
    await page.getByRole('button', { name: 'Next' }).click();
    await lists('customer-35', 'customer-36', html);
    expect(await page.locator('img').count()).toBe(0);
    expect(await violationsOn(page)).toEqual([]);
    await page.getByLabel('starts with').fill('customer-21');
    await lists('customer-21');
    await page.getByLabel('starts with').fill('mail');
    await lists(html);
    await follow('mails@team/');
    await shows('h2', 'Queue mails@team/');
  });

  it('an edit of a stored schedule keeps the options of its jobs, and its bytes', async () => {
    const reports = queue<unknown>(kv, 'reports');
    const options = { timeZone: 'Asia/Tokyo', priority: 3, attempts: 7, group: 'eu', runTimeoutMs: 9_000 };
    await reports.schedule('json', '0 7 * * *', { n: 1 }, options);
    await reports.schedule('bytes', '0 7 * * *', new Uint8Array([0, 255]), options);
    await open('schedules');
    for (const [id, typed] of [['json', '{"n":2}'], ['bytes']] as const) {
      const { nextTick: _, ...before } = (await reports.getSchedule(id))!;
      await page.getByRole('button', { name: `Edit schedule ${id}` }).click();
      await page.getByLabel('Cron expression').fill('0 9 * * *');
      if (typed) await page.getByLabel('Value, as JSON').fill(typed);
      await page.getByRole('button', { name: 'Save' }).click();
      await shows('.notice', `Schedule ${id} was stored`);
      const changed = { expression: '0 9 * * *', ...(typed && { value: JSON.parse(typed) }) };
      expect(await reports.getSchedule(id)).toMatchObject({ ...before, ...options, ...changed });
    }
  });

  it("a lock shows its age, and the recipes' keys are not among the latest changes", async () => {
    const askedAt = Date.now();
    await using _held = await lock(kv, 'deploy', { ttlMs: 600_000 });
    await open('data');
    await shows('tr', /deploy.*held for up to ([4-9]\.\d|\d\d) s/);
    const seconds = Number(/up to ([\d.]+) s/.exec((await page.getByLabel('Table of locks').textContent())!)![1]);
    expect(seconds).toBeLessThanOrEqual((Date.now() - askedAt) / 1_000 + 1);
    await kv.set('mine', 1);
    await queue(kv, 'mails').pushMany(range(30));
    await kv.set('last', 1);
    await shows('[aria-label="Table of changes"]', /last.*mine/);
    expect(await page.getByLabel('Table of changes').textContent()).not.toContain('_coordination');
  });

  it("a member's log shows commands in one row", async () => {
    for (const i of range(25)) await kv.set('key', i);
    await open('members/a');
    await shows('[aria-label="Table of log entries"] tr', /\d+ to \d+.*\d\d commands/);
  });

  it('on a phone, no table hides a column', async () => {
    await queue(kv, 'mails').push(1);
    await queue(kv, 'mails').schedule('weekly', '0 7 * * MON', { to: 'everybody' });
    await open('');
    await page.setViewportSize({ width: 375, height: 700 });
    const overflows = `[document.documentElement, ...document.querySelectorAll('.scroll')]
      .filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.ariaLabel)`;
    for (const [link, text] of Object.entries({
      Overview: 'voter',
      Queues: 'mails',
      Schedules: 'weekly',
      Data: 'first',
    })) {
      await follow(link);
      await shows('tbody', text);
      await expect.poll(() => page.evaluate(overflows), { timeout: 10_000 }).toEqual([]);
      expect(await violationsOn(page)).toEqual([]);
    }
  });
});
