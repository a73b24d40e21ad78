import { adminServer } from '@raft/admin-http';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { expect, it, onTestFinished } from 'vitest';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { TestBrowser, violationsOn } from './support/browser.js';

const machineAt = (version: number) => ({ version, apply() {}, query() {}, async *snapshot() {}, async restore() {} });

it.skipIf((await whyNoService('chromium')) !== undefined)(
  'the console shows who holds the version of a state machine back, its size, and the types of its commands',
  { timeout: 120_000 },
  async () => {
    const network = new MemoryNetwork();
    const peers = ['north', 'forgotten'].map((id, i) => ({ id, address: 'memory', port: i + 1 }));
    const nodes = peers.map(({ id: nodeId, port }, i) => {
      const parts = { storage: memoryStorage(), transport: memoryTransport({ network, port }) };
      return new RaftNode({ nodeId, peers, stateMachine: machineAt(2 - i), ...parts });
    });
    const server = adminServer(nodes[0], { port: 0 });
    onTestFinished(() => Promise.all([server.stop(), ...nodes.map((node) => node.stop({ graceful: false }))]));
    await Promise.all([server, ...nodes].map((one) => one.start()));
    await using browser = await TestBrowser.start();
    const page = await browser.open(new URL('/', server.url).href);
    const table = page.getByLabel('Table of state machines');
    await table.getByText('version 2 is held back by forgotten').waitFor();
    expect(await table.locator('tbody .badge').allTextContents()).toEqual(['version 1']);
    expect(await violationsOn(page)).toEqual([]);
    await nodes[0].apply({ type: '<b>book</b>' });
    await nodes[0].snapshot();
    await table.getByText(/^about \d/).waitFor();
    await page.getByLabel('Table of members').getByRole('link', { name: 'north' }).click();
    await page.getByLabel('Table of log entries').getByText('stateMachine: <b>book</b>').waitFor();
    expect(await violationsOn(page)).toEqual([]);
  },
);
