import { adminServer } from '@raft/admin-http';
import { queue } from '@raft/coordination';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { foreignAnswers, startGateway } from '../../../tooling/vitest/gateway.ts';
import { TestBrowser, violationsOn } from './support/browser.js';
import { html } from './support/cluster.js';

describe.skipIf((await whyNoService('chromium')) !== undefined)('failures in Chromium', { timeout: 120_000 }, () => {
  const node = new RaftNode({
    nodeId: 'n1',
    peers: [{ id: 'n1', address: 'memory', port: 1 }],
    stateMachine: new KvStateMachine(),
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
  });
  const server = adminServer(node, { port: 0 });
  const kv = new KvClient(node);
  let browser: TestBrowser;
  let page: Page;

  beforeAll(async () => {
    [browser] = await Promise.all([TestBrowser.start(), node.start(), server.start()]);
    page = await browser.open(new URL('/', server.url).href);
  }, 180_000);

  afterAll(async () => {
    await browser?.[Symbol.asyncDispose]();
    await server.stop();
    await node.stop();
  });

  const go = (route: string) => page.evaluate(`location.hash = '#/${route}'`);
  const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
  const firstRow = (table: string) => page.getByLabel(`Table of ${table}`).locator('tbody tr').first();
  const find = async (id: string) => {
    await page.getByLabel('Job id').fill(id);
    await press('Find');
  };

  it('the newest dead letter is the first, the chart counts it, and Retry all asks first', async () => {
    const mails = queue<string>(kv, 'mails', { attempts: 1 });
    const handler = ({ value }: { value: string }) => value === 'fine' || Promise.reject(new Error(value));
    const worker = mails.work(handler, { concurrency: 100, onError() {} });
    await mails.pushMany(['fine', ...Array.from({ length: 300 }, () => 'old trouble')]);
    await expect.poll(() => mails.counts()).toMatchObject({ dead: 300 });
    await expect(mails.finished(await mails.push(`fresh trouble ${html}`))).rejects.toThrow('fresh');
    await worker.stop();
    await go('queues/mails/dead/');
    expect(await firstRow('jobs').textContent()).toContain(`Error: fresh trouble ${html}`);
    await expect
      .poll(() => page.locator('figcaption').allTextContents())
      .toEqual([expect.stringMatching(/^Completed1 since/), expect.stringMatching(/^Dead letters301 since/)]);
    expect(await violationsOn(page)).toEqual([]);
    await press('Retry all dead jobs');
    await page.getByText('now 301, run again').waitFor();
    expect(await mails.counts()).toMatchObject({ dead: 301 });
    await press('Confirm');
    await expect.poll(() => mails.counts()).toMatchObject({ dead: 0, waiting: 301 });
    await go('queues/mails/waiting/');
    await expect.poll(() => firstRow('jobs').locator('.row-actions button').allTextContents()).toEqual(['Cancel']);
  });

  it('a job is found without leading zeros, shows the cause of its error, and is retried from its view', async () => {
    const hooks = queue(kv, 'hooks');
    const [port] = await freePorts(1);
    const worker = hooks.work(() => fetch(`http://127.0.0.1:${port}/`), { onError() {} });
    const id = await hooks.push({}, { attempts: 1 });
    await expect(hooks.finished(id)).rejects.toThrow('fetch failed');
    await worker.stop();
    await go('queues/hooks/dead/');
    await firstRow('jobs').filter({ hasText: 'ECONNREFUSED' }).waitFor();
    expect(id).toMatch(/^0/);
    await find(String(Number(id)));
    const error = page.getByLabel('Last error');
    await error.waitFor();
    expect(await error.locator('code').allTextContents()).toEqual((await hooks.get(id))!.error!.split('\n'));
    expect(await violationsOn(page)).toEqual([]);
    await page
      .getByRole('dialog')
      .getByRole('button', { name: `Retry job ${id}` })
      .click();
    await expect.poll(() => hooks.get(id)).toMatchObject({ state: 'waiting' });
  });

  it('a job says which job of its group holds it up, and is cancelled from its view', async () => {
    const orders = queue(kv, 'orders');
    for (const id of ['first', '42']) await orders.push(1, { id, group: html });
    await go('queues/orders/');
    await firstRow('jobs').filter({ hasText: 'first' }).waitFor();
    await find('42');
    await page.getByText(`It waits for job first, because the jobs of the group ${html} run`).waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel job 42' }).click();
    await press('Confirm');
    await expect.poll(() => orders.get('42')).toBeNull();
    expect(browser.complaints).toEqual([]);
  });

  it('a full map shows what fills it, and that prefix is deleted after a confirmation', async () => {
    const uploads = `uploads${html}/`;
    await kv.setLimits({ quotaBytes: 8 * 1024 * 1024 });
    await Promise.all(Array.from({ length: 1_200 }, (_, i) => kv.set(`sessions/${i}`, i)));
    await kv.set('sessions0', 'next to the prefix');
    const fill = async () => {
      for (let i = 0; i < 100; i++) await kv.set(uploads + i, 'x'.repeat(100_000));
    };
    await expect(fill()).rejects.toMatchObject({ code: 'RAFT_QUOTA_EXCEEDED' });
    await go('data');
    const sizes = page.getByLabel('Table of sizes');
    await sizes.getByRole('link', { name: 'queue mails' }).waitFor();
    expect(await firstRow('sizes').locator('th, td').allTextContents()).toEqual([
      uploads,
      expect.stringMatching(/^[67](\.\d)? MiB$/),
      expect.stringMatching(/^[789]\d %$/),
      String(await kv.count(uploads)),
    ]);
    expect(await violationsOn(page)).toEqual([]);
    for (const prefix of [uploads, 'sessions/']) {
      const count = await kv.count(prefix);
      await go('data');
      await sizes.getByRole('link', { name: prefix, exact: true }).click();
      await press(`Delete all keys under ${prefix}`);
      await page.getByText(`now ${count.toLocaleString('en')} keys, are deleted`).waitFor();
      expect(await kv.count(prefix)).toBe(count);
      await press('Confirm');
      await page.getByText(`Deleted ${count.toLocaleString('en')} keys.`).waitFor();
      expect(await kv.count(prefix)).toBe(0);
    }
    expect(await kv.count('sessions')).toBe(1);
    expect(browser.complaints).toEqual([]);
  });

  it("a gateway's response is neither a success, a rejection nor a backup", async () => {
    const gateway = await startGateway(server.url);
    const behind = await browser.open(`${gateway.url}/dashboard`);
    const attempt = async (action: string, kind: string) => {
      gateway.answerFor = ({ url }) => (/\/(snapshot|backup)$/.test(url) ? foreignAnswers[kind] : undefined);
      for (const name of [action, 'Confirm']) await behind.getByRole('button', { name, exact: true }).click();
      const failure = await behind.getByText(/^Failed: /).textContent();
      await behind.getByRole('button', { name: 'Cancel' }).click();
      return failure;
    };
    for (const kind of ['200 with JSON', '204', '403 with a problem', 'a redirect to a login page']) {
      expect(await attempt('Take snapshot', kind)).toMatch(/a proxy or a login page. It may have taken effect/);
    }
    for (const kind of ['200 with HTML', '200 with other bytes']) {
      expect(await attempt('Download backup', kind)).toContain('the node did not answer');
    }
    await behind.close();
  });
});
