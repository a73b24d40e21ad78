/** What the console says while members start, change and die. */
import { queue } from '@raft/coordination';
import { MemoryNetwork, memoryStorage } from '@raft/core';
import { KvClient } from '@raft/kv';
import { tcpTransport } from '@raft/transport-tcp';
import { describe, expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { violationsOn } from './support/browser.js';
import { newMember, serve } from './support/page.js';
import { useBrowser } from './support/suite.js';

describe.skipIf((await whyNoService('chromium')) !== undefined)('members in Chromium', { timeout: 120_000 }, () => {
  const { openAt: open } = useBrowser();

  /** Three voters in three zones, and the learner n4 in the first. */
  async function startCluster() {
    const ports = await freePorts(4);
    const places = ports.map((port, i) => ({ id: `n${i + 1}`, address: '127.0.0.1', port }));
    // A browser on the same cores must not cause an election.
    const timing = { electionTimeoutMinMs: 2_500, electionTimeoutMaxMs: 3_500 };
    const nodes = places.map(({ id, port }, i) => {
      const transport = tcpTransport({ host: '127.0.0.1', port });
      return newMember(id, port, { peers: i < 3 ? places.slice(0, 3) : [], zone: 'abca'[i], transport, ...timing });
    });
    await Promise.all(nodes.map((node) => node.start()));
    await nodes[0].addNode('n4', '127.0.0.1', ports[3], { learner: true, timeoutMs: 60_000 });
    await nodes[3].barrier({ timeoutMs: 60_000 });
    return { nodes, ports };
  }

  it('all pages and warnings return once its member has restarted', async () => {
    const storage = memoryStorage();
    const [port] = await freePorts(1);
    const first = newMember('n1', 1, { storage }, new MemoryNetwork());
    await first.start();
    const mails = queue(new KvClient(first), 'mails', { attempts: 1 });
    await mails.push(1);
    await (await mails.take()).nack();
    const server = await serve(first, { port });
    const { page, sees, go } = await open(server);
    await sees('jobs need attention');
    await server.stop();
    await first.stop();
    const second = newMember('n1', 1, { storage });
    await serve(second, { port });
    const asked = page.waitForResponse('**/map');
    await page.evaluate('document.dispatchEvent(new Event("visibilitychange"))');
    expect((await asked).status()).toBe(503);
    expect(await page.getByRole('link', { name: 'Queues' }).count()).toBe(1);
    await second.start();
    await page.getByRole('heading', { name: 'jobs need attention' }).waitFor();
    await go('data');
    await page.getByRole('heading', { name: 'Keys' }).waitFor();
  });

  it('a page that is opened during the start gets its links without a reload', async () => {
    const node = newMember();
    const { page } = await open(await serve(node), 'queues');
    await page.waitForResponse('**/map');
    expect(await page.getByText('is not the replicated map').count()).toBe(0);
    await node.start();
    await page.getByRole('heading', { name: 'Queues' }).waitFor({ timeout: 20_000 });
  });

  it('the dry runs warn of a zone, and tell an addition from one that changes nothing or cannot work', async () => {
    const { nodes, ports } = await startCluster();
    const { page, press, fill, sees, go, dialog, notice, clickTwice, button } = await open(
      await serve(nodes[0]),
      'members/n4',
    );
    await page.getByText('a', { exact: true }).waitFor();
    await press('Promote');
    await sees('Afterwards, losing zone a would lose the quorum: it has 2 of the 4 voters (n1, n4).');
    expect(await dialog.textContent()).toContain('Fault tolerance falls.');
    expect(await violationsOn(page)).toEqual([]);
    await press('Cancel');

    const { index } = nodes[0].configuration();
    const add = async (id, port) => {
      await press('Add member');
      await fill(/^Id$/, id);
      await fill('Address', '127.0.0.1');
      await fill('Raft port', String(port));
      await clickTwice(button('Dry run'));
    };
    await go('');
    await add('n2', ports[1]);
    await sees('n2 is a member already. It stays a voter.');
    await press('Confirm');
    expect(await notice.textContent()).toMatch(/^Nothing was changed/);
    for (const [i, port] of ports.entries()) {
      await add('n5', port);
      await sees(`The dry run failed: member 'n${i + 1}' runs at 127.0.0.1:${port}`);
      await press('Cancel');
    }
    const [port] = await freePorts(1);
    await newMember('n5', port, { peers: [], zone: 'b', transport: tcpTransport({ host: '127.0.0.1', port }) }).start();
    await add('n5', port);
    await sees('Afterwards, losing zone b would lose the quorum: it has 2 of the 4 voters (n2, n5).');
    expect(await dialog.textContent()).toContain('Fault tolerance falls.');
    expect(nodes[0].configuration().index).toBe(index);
  });

  it('a dead member keeps its reason', async () => {
    const { nodes } = await startCluster();
    const { page, sees } = await open(await serve(nodes[0]), 'members/n4');
    await nodes[3].stop({ graceful: false });
    await sees('No current report: connection refused.');
    for (let i = 0; i < 8; i++) {
      const { members } = await (await page.waitForResponse('**/cluster')).json();
      expect(members.find(({ id }) => id === 'n4').reason).toMatch(/connection refused$/);
    }
  });

  it.each(['follower', 'leader'])('removing its own member, a %s, says so, and points to the others', async (role) => {
    const { nodes } = await startCluster();
    await nodes[0].transferLeadership(role === 'leader' ? 'n1' : 'n2');
    const { page, press, fill, sees, notice } = await open(await serve(nodes[0]), 'members/n1');
    await press('Remove');
    await fill('Type n1', 'n1');
    await press('Confirm');
    expect(await notice.textContent()).toBe('n1 was removed.');
    await page.getByRole('heading', { name: 'n1 is not a member of the cluster' }).waitFor();
    await page.getByRole('link', { name: 'Overview', exact: true }).click();
    await sees('console of another member');
    expect(await page.getByText('unreachable').allTextContents()).toEqual([]);
  });
});
