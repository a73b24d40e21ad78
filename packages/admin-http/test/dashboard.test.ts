import { readFileSync } from 'node:fs';
import { accessControl, tokenAuthenticator } from '@raft/security';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { generate } from '../scripts/generate.mjs';
import { TestBrowser } from './support/browser.js';
import { Cluster } from './support/cluster.js';

const missing = await whyNoService('chromium');
const patience = { timeout: 60_000 };

it('the page that is served is made of dashboard/ as it is (else: pnpm --filter @raft/admin-http generate)', async () => {
  const served = readFileSync(new URL('../src/generated/page.ts', import.meta.url), 'utf8');
  expect(served).toBe(await generate());
}, 60_000);

it('pages of other sites cannot change anything through an operator’s browser', async () => {
  await using cluster = await Cluster.start(['a'], { corsOrigins: ['https://tools.example'] });
  const { url } = cluster.leader.server;
  const stepDownFrom = async (origin: string): Promise<number> => {
    const headers = { 'sec-fetch-site': 'cross-site', origin };
    return (await fetch(`${url}/snapshot`, { method: 'POST', headers })).status;
  };
  expect(await stepDownFrom('https://evil.example')).toBe(403);
  expect(await stepDownFrom('https://tools.example')).toBe(200);
});

describe.skipIf(missing !== undefined)('in a browser', () => {
  let browser: TestBrowser;
  beforeAll(async () => {
    browser = await TestBrowser.start();
  }, 120_000);
  afterAll(() => browser[Symbol.asyncDispose]());

  it("the page shows the cluster's state, and leadership is transferred with the keyboard alone", async () => {
    await using cluster = await Cluster.start(['a', 'b', 'c']);
    const before = cluster.leader;
    const page = await browser.open(`${before.server.url}/dashboard`);
    await expect.poll(() => page.textContent('#summary'), patience).toContain('All is well');
    const target = cluster.follower.node.nodeId;
    expect(await page.locator('#access').isVisible()).toBe(false);
    const row = page.getByRole('row', { name: `${target} follower` });
    await expect.poll(() => row.textContent(), patience).toContain('active');

    await row.getByRole('button', { name: 'Make leader' }).focus();
    await page.keyboard.press('Enter');
    expect(await page.textContent('#change-title')).toBe(`Make ${target} the leader?`);
    expect(before.node.isLeader).toBe(true);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect.poll(() => cluster.leader?.node.nodeId, patience).toBe(target);
    await expect.poll(() => page.textContent('#figures'), patience).toContain(`Leader${target}`);
    await expect.poll(() => page.textContent('#events'), patience).toContain('leader.transfer');
    expect(browser.complaints).toEqual([]);
    await page.close();
  }, 180_000);

  it('a member is removed only after its name was typed', async () => {
    await using cluster = await Cluster.start(['a', 'b', 'c']);
    const page = await browser.open(`${cluster.leader.server.url}/dashboard`);
    const target = cluster.follower.node.nodeId;
    await page
      .getByRole('row', { name: `${target} follower` })
      .getByRole('button', { name: 'Remove' })
      .click();
    await page.locator('#change input').fill('another');
    await page.keyboard.press('Enter');
    expect(await page.locator('#change').isVisible()).toBe(true);
    expect(cluster.leader.node.clusterInfo().totalNodes).toBe(3);
    await page.locator('#change input').fill(target);
    await page.keyboard.press('Enter');
    await expect.poll(() => page.locator('#members tr').count(), patience).toBe(2);
    await page.close();
  }, 180_000);

  it('a lost quorum and an unreachable node are shown first', async () => {
    await using cluster = await Cluster.start(['a', 'b', 'c']);
    const { leader } = cluster;
    const page = await browser.open(`${leader.server.url}/dashboard`);
    const others = cluster.members.filter((member) => member !== leader);
    await others[0]!.node.stop({ graceful: false });
    await expect.poll(() => page.textContent('#summary'), patience).toContain('if one more voter fails');
    await others[1]!.node.stop({ graceful: false });
    await expect.poll(() => page.textContent('#summary'), patience).toContain('No quorum: nothing can be written');
    await leader.server.stop({ timeoutMs: 0 });
    await expect.poll(() => page.textContent('#summary'), patience).toContain('does not answer');
    await page.close();
  }, 180_000);

  it('where callers need a token, the page asks for it', async () => {
    const authenticator = tokenAuthenticator({ tokens: [{ token: 'right-token', role: 'read', name: 'night shift' }] });
    await using cluster = await Cluster.start(['a'], { access: accessControl({ authenticator }) });
    const page = await browser.open(`${cluster.leader.server.url}/dashboard`);
    await page.locator('#token').fill('wrong-token');
    await page.keyboard.press('Enter');
    await expect.poll(() => page.textContent('#access-problem'), patience).not.toBe('');
    expect(await page.locator('#data').isVisible()).toBe(false);
    await page.locator('#token').fill('right-token');
    await page.keyboard.press('Enter');
    await expect.poll(() => page.textContent('#summary'), patience).toContain('All is well');
    await page.close();
  }, 180_000);
});
