import { adminServer } from '@raft/admin-http';
import { lock, queue } from '@raft/coordination';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { bytePrefixRange, changeAccess } from '@raft/kv/access';
import { accessControl, tokenAuthenticator } from '@raft/security';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { TestBrowser, violationsOn } from './support/browser.js';

describe.skipIf((await whyNoService('chromium')) !== undefined)('teams in Chromium', { timeout: 120_000 }, () => {
  const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
  const peers = [{ id: 'n1', address: 'memory', port: 1 }];
  const node = new RaftNode({
    nodeId: 'n1',
    peers,
    transport,
    stateMachine: new KvStateMachine(),
    storage: memoryStorage(),
  });
  const tokens = (['admin', 'user'] as const).map((role) => ({ name: role, role, token: role }));
  const server = adminServer(node, {
    port: 0,
    access: accessControl({ authenticator: tokenAuthenticator({ tokens }) }),
  });
  const teams = ['team-a/', 'team-b/'].map((prefix) => new KvClient(node).namespace(prefix));
  const mails = queue(teams[0]!, 'mails');
  let browser: TestBrowser;
  let page: Page;

  beforeAll(async () => {
    [browser] = await Promise.all([TestBrowser.start(), node.start(), server.start()]);
    await changeAccess(node, [
      { op: 'addRole', role: 'a' },
      { op: 'permit', role: 'a', access: 'readwrite', ...bytePrefixRange('team-a/') },
      { op: 'addUser', user: 'user' },
      { op: 'grantRole', user: 'user', role: 'a' },
    ]);
    for (const team of teams) {
      await queue(team, 'mails').push(1, { id: 'first' });
      await lock(team, 'deploy', { ttlMs: 600_000 });
      await team.set('_coordination/cron/report/tick', 0);
    }
    page = await browser.open(new URL('/', server.url).href);
  }, 180_000);

  afterAll(async () => {
    await browser?.[Symbol.asyncDispose]();
    await server.stop();
    await node.stop();
  });

  const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
  const follow = (name: string) => page.getByRole('link', { name, exact: true }).click();
  const fill = (label: string, text: string) => page.getByLabel(label).fill(text);
  const shows = (table: string, hasText: string | RegExp) =>
    page.getByLabel(`Table of ${table}`).filter({ hasText }).waitFor();
  const lists = [
    ['Data', 'locks', 'deploy'],
    ['Schedules', 'schedules', 'report'],
    ['Queues', 'queues', 'mails'],
  ] as const;

  it('an administrator sees the locks, schedules and queues of every namespace', async () => {
    await fill('Token', 'admin');
    await page.keyboard.press('Enter');
    for (const [link, table, name] of lists) {
      await follow(link);
      await shows(table, new RegExp(`${name}@team-a/.*${name}@team-b/`));
    }
    await follow('Overview');
    await press('Sign out');
  });

  it('a confined user signs in, and sees only its own', async () => {
    await fill('Token', 'user');
    await page.keyboard.press('Enter');
    await follow('team-a/');
    await shows('keys', '_coordination/');
    await shows('sizes', 'queue mails@team-a/');
    expect(await page.locator('main').textContent()).not.toContain('team-b');
    for (const prefix of ['', 'team-', 'team-b/']) {
      const data = { query: { type: 'sizes', prefix } };
      const response = await page.request.post(`${server.url}/read`, {
        data,
        headers: { Authorization: 'Bearer user' },
      });
      expect([response.status(), (await response.json()).detail]).toEqual([
        403,
        expect.stringContaining('may not read'),
      ]);
    }
    for (const [link, table, name] of lists) {
      await follow(link);
      await shows(table, `${name}@team-a/`);
      expect((await page.locator('header, main').allTextContents()).join()).not.toMatch(/team-b|Overview/);
    }
  });

  it('a job is cancelled, and another is followed by its own id until it has completed', async () => {
    await follow('mails@team-a/');
    await press('Cancel job first');
    await press('Confirm');
    await shows('events', 'firstcancelled');
    await press('Add a job');
    await fill('Custom id', 'second');
    await fill('Run timeout', '60');
    await press('Add');
    const job = await mails.take();
    expect(await mails.get('second')).toMatchObject({ runTimeoutMs: 60_000 });
    await job.progress(42);
    await job.ack({ result: 'sent' });
    await shows('events', /completed.*\d\d:\d\d:\d\d"sent".*progress.*\d\d:\d\d:\d\d42/);
    await fill('Job id', 'second');
    await press('Find');
    expect(await page.getByLabel('Result').inputValue()).toBe('"sent"');
    await press('Close');
    await follow('completed 1');
    await press('Remove job second');
    await press('Confirm');
    await page.getByText('No job is completed').waitFor();
  });

  it('a schedule is added and removed, and the retention is changed', async () => {
    await press('Add a schedule');
    await fill('Schedule id', 'yearly');
    await fill('Cron expression', 'often');
    await press('Save');
    await page.getByRole('alert').filter({ hasText: 'often' }).waitFor();
    await fill('Cron expression', '0 9 1 1 *');
    await fill('Time zone', 'Asia/Tokyo');
    await press('Save');
    await shows('schedules', 'yearly');
    expect(new Date((await mails.getSchedule('yearly'))!.nextTick).toISOString()).toContain('-01-01T00:00');
    await fill('Begin at id', 'yearly');
    await press('Remove schedule yearly');
    await press('Confirm');
    await page.getByText('There are no schedules').waitFor();
    await press('Change retention of dead jobs');
    await fill('Maximum number', '5');
    await press('Save');
    await shows('retention', 'deadthe last 5');
  });

  it('a worker is paused, and gets another concurrency', async () => {
    await using worker = mails.work(() => {});
    await press(/^Pause worker/);
    await shows('workers', 'paused');
    await press('Set concurrency');
    await fill('The most jobs', '4');
    await press('Save');
    await expect.poll(() => [worker.paused, worker.concurrency]).toEqual([true, 4]);
    expect(await violationsOn(page)).toEqual([]);
    expect(browser.complaints).toEqual([]);
  });
});
