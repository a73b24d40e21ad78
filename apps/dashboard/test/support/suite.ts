import { queue } from '@raft/coordination';
import { MemoryNetwork } from '@raft/core';
import { KvClient } from '@raft/kv';
import { afterAll, beforeAll, onTestFinished } from 'vitest';
import { TestBrowser } from './browser.js';
import { newMember, operate, serve } from './page.js';

/** Starts a browser for the tests of a `describe`. Each test gets members and pages of its own. */
export function useBrowser() {
  let browser: TestBrowser;
  beforeAll(async () => {
    browser = await TestBrowser.start();
  }, 180_000);
  afterAll(() => browser?.[Symbol.asyncDispose]());

  async function openAt(server, route = '') {
    const page = await browser.open(`${server.url}/dashboard#/${route}`, { viewport: { width: 1280, height: 800 } });
    onTestFinished(() => page.close());
    return operate(page);
  }

  /** The console of a single member. `prepare` runs before the page opens. */
  async function open(route: string, prepare = (_kv: KvClient, _node): unknown => {}) {
    const node = newMember();
    await node.start();
    const kv = new KvClient(node);
    await prepare(kv, node);
    return { kv, ...(await openAt(await serve(node), route)) };
  }

  return { open, openAt };
}

/** Three voters that n1 leads, and the node n4, which is no member. */
export async function startVoters() {
  const network = new MemoryNetwork();
  const peers = [1, 2, 3].map((port) => ({ id: `n${port}`, address: 'memory', port }));
  // A browser on the same cores must not cause an election.
  const timing = { electionTimeoutMinMs: 2_500, electionTimeoutMaxMs: 3_500 };
  const nodes = [1, 2, 3, 4].map((i) => newMember(`n${i}`, i, { peers: i < 4 ? peers : [], ...timing }, network));
  await Promise.all(nodes.map((node) => node.start()));
  await nodes[0].barrier({ timeoutMs: 60_000 });
  await nodes[0].transferLeadership('n1');
  return nodes;
}

export const range = (length: number) => Array.from({ length }, (_, i) => i);

/** Adds dead letters to the queue `mails`, which must have no waiting job. */
export async function withDeadJobs(kv, count) {
  const mails = queue(kv, 'mails', { attempts: 1 });
  await mails.pushMany(range(count));
  for (let i = 0; i < count; i++) await (await mails.take()).nack();
  return mails;
}
