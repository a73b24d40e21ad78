import { adminServer } from '@raft/admin-http';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { expect, it, onTestFinished } from 'vitest';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { TestBrowser, violationsOn } from './support/browser.js';

it.skipIf((await whyNoService('chromium')) !== undefined)(
  "the console shows each member's zone, and a zone whose loss would end the quorum",
  { timeout: 240_000 },
  async () => {
    const network = new MemoryNetwork();
    const zones = { n1: 'eu-west-1a', n2: 'eu-west-1a', n3: 'eu-west-1b' };
    const peers = Object.keys(zones).map((id, i) => ({ id, address: 'memory', port: i + 1 }));
    const nodes = peers.map(({ id: nodeId, port }) => {
      const parts = { storage: memoryStorage(), transport: memoryTransport({ network, port }) };
      return new RaftNode({ nodeId, peers, zone: zones[nodeId], stateMachine: new KvStateMachine(), ...parts });
    });
    const server = adminServer(nodes[0], { port: 0 });
    onTestFinished(() => Promise.all([server.stop(), ...nodes.map((node) => node.stop({ graceful: false }))]));
    await Promise.all([server, ...nodes].map((one) => one.start()));
    await using browser = await TestBrowser.start();
    const page = await browser.open(new URL('/', server.url).href);
    // The check is degraded once the voters have run for a minute.
    const finding = 'losing zone eu-west-1a would lose the quorum: it has 2 of the 3 voters (n1, n2)';
    await page.getByText(finding).first().waitFor({ timeout: 180_000 });
    const table = page.getByLabel('Table of members');
    expect(await table.locator('tbody td:nth-child(5)').allTextContents()).toEqual(Object.values(zones));
    expect(await violationsOn(page)).toEqual([]);
    await table.getByRole('link', { name: 'n3' }).click();
    await table.waitFor({ state: 'detached' });
    await page.getByText(zones.n3, { exact: true }).waitFor();
  },
);
