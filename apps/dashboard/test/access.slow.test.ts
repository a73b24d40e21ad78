/** The ways in which operators reach the console, and what their permissions show. */
import { queue } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { bytePrefixRange, changeAccess } from '@raft/kv/access';
import {
  accessControl,
  createAuthority,
  issueCertificate,
  issueClientCertificate,
  tokenAuthenticator,
} from '@raft/security';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { startService, whyNoService } from '../../../tooling/services/index.mjs';
import { blocksIn } from '../../../tooling/test/manual/pages.ts';
import { TestBrowser } from './support/browser.js';
import { newMember, operate, serve } from './support/page.js';

describe.skipIf((await whyNoService('chromium')) !== undefined)(
  'access in Chromium',
  { timeout: 120_000 },
  async () => {
    let browser: TestBrowser;
    beforeAll(async () => {
      browser = await TestBrowser.start();
    }, 180_000);
    afterAll(() => browser?.[Symbol.asyncDispose]());

    async function startMember(options = {}) {
      const node = newMember();
      await node.start();
      const tokens = ['admin', 'user'].map((role) => ({ name: role, role, token: role }));
      const access = accessControl({ authenticator: tokenAuthenticator({ tokens }) });
      return { node, kv: new KvClient(node), server: await serve(node, { access, ...options }) };
    }

    async function open(url: string, options = {}) {
      const page = await browser.open(url, options);
      onTestFinished(() => page.close());
      const operator = operate(page);
      const signIn = async (token: string) => {
        await operator.fill('Token', token);
        await operator.press('Sign in');
      };
      const writeKey = async (key: string) => {
        await page.getByRole('link', { name: 'Data' }).click();
        await operator.press('New key');
        await operator.fill(/^Key$/, key);
        await operator.press('Save');
        await page.getByLabel('Table of keys').getByText(key).waitFor();
      };
      return { ...operator, signIn, writeKey };
    }

    it('over TLS, a client certificate signs in, and gives its role and no more', async () => {
      const authority = await createAuthority({ keyBits: 2_048 });
      const [credentials, ada] = await Promise.all([
        issueCertificate({ authority, nodeId: 'n1', hosts: ['127.0.0.1'] }),
        issueClientCertificate({ authority, name: 'ada', role: 'write' }),
      ]);
      const { kv, server } = await startMember({ tls: { credentials } });
      const url = `${server.url}/dashboard`;
      // The browser does not know the test's authority.
      const untrusting = { ignoreHTTPSErrors: true };
      const certificate = { origin: new URL(url).origin, cert: Buffer.from(ada.cert), key: Buffer.from(ada.key) };
      const { sees, button, writeKey } = await open(url, { ...untrusting, clientCertificates: [certificate] });
      await sees('client:ada (write)');
      expect(await button('Take snapshot').isDisabled()).toBe(true);
      await writeKey('by-certificate');
      expect(await kv.get('by-certificate')).not.toBeNull();
      await (await open(url, untrusting)).sees('This node needs a token');
    });

    it.skipIf((await whyNoService('nginx')) !== undefined)(
      "behind the manual's nginx, a token signs in, writes and gets a backup",
      async () => {
        const { kv, server } = await startMember();
        const site = blocksIn('nginx')[0]
          .code.replace(/10\.0\.0\.\d:8080/g, new URL(server.url).host)
          .replace('listen 8080;', 'include listen.conf;');
        const nginx = await startService('nginx', { files: { 'site.conf': site } });
        onTestFinished(() => nginx.stop());
        const { page, signIn, sees, press, writeKey } = await open(nginx.url);
        await signIn('admin');
        await sees('The cluster is healthy');
        expect(page.url()).toBe(`${nginx.url}/consensus/dashboard`);
        await press('Download backup');
        await Promise.all([page.waitForEvent('download'), press('Confirm')]);
        await writeKey('by-proxy');
        expect(await kv.get('by-proxy')).not.toBeNull();
      },
    );

    async function signInAsUser(permits: Record<string, string>) {
      const { node, kv, server } = await startMember();
      await changeAccess(node, [
        { op: 'addRole', role: 'team' },
        ...Object.entries(permits).map(([prefix, access]) => {
          return { op: 'permit', role: 'team', access, ...bytePrefixRange(Buffer.from(prefix).toString('latin1')) };
        }),
        { op: 'addUser', user: 'user' },
        { op: 'grantRole', user: 'user', role: 'team' },
      ]);
      for (const prefix of Object.keys(permits)) {
        await queue(kv.namespace(prefix), 'mails').push(1);
        await kv.set(`${prefix}key`, 1, { ttlMs: 3_600_000 });
      }
      const operator = await open(`${server.url}/dashboard#/queues`);
      await operator.signIn('user');
      return operator;
    }

    it('a confined user who may only read gets no enabled button that changes something', async () => {
      const { page, button, go, sees } = await signInAsUser({ 'a/': 'read' });
      await sees('Changes: you may only read.');
      await page.getByRole('link', { name: /mails/ }).click();
      await button(/^Cancel job/).waitFor();
      const enabled = await page.locator('main button:enabled:not(.link)').allTextContents();
      expect(enabled).toEqual(['Find']);
      await go('data/a%2F');
      await page.getByRole('cell', { name: /^in (59|60) min$/ }).waitFor();
      expect(await page.locator('main button:enabled').count()).toBe(0);
    });

    it('a confined user gets enabled buttons only where it may write', async () => {
      const { page, button, go } = await signInAsUser({ 'a/': 'read', 'zoë/': 'readwrite' });
      await expect.poll(() => button('Pause queue mails@a/').isDisabled()).toBe(true);
      expect(await button('Pause queue mails@zoë/').isEnabled()).toBe(true);
      await go('data/a%2F');
      expect(await button('New key').isDisabled()).toBe(true);
      await go('data/zo');
      await button('New key').click({ trial: true });
      await go('data/a%2F/a%2Fkey');
      expect(await button('Save').isDisabled()).toBe(true);
      await go(`data/${['zoë/', 'zoë/key'].map(encodeURIComponent).join('/')}`);
      await expect.poll(() => page.getByLabel(/^Key$/).inputValue()).toBe('zoë/key');
      expect(await button('Save').isEnabled()).toBe(true);
    });
  },
);
