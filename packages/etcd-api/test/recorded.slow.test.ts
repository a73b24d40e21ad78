import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { authConversation } from './auth-conversation.ts';
import { startCluster } from './cluster.ts';
import { conversation, hashOf, recordedSeeds } from './conversation.ts';
import { gatewayConversation } from './gateway-conversation.ts';

/** The differential test writes these files from a real etcd, and shows what etcd answers where this test fails. */
const answersIn = (file: string) =>
  readFileSync(new URL(file, import.meta.url), 'utf8')
    .trim()
    .split(/\s/);

it('random requests get the answers and events that were recorded from etcd, also between snapshots', {
  timeout: 180_000,
}, async () => {
  await using cluster = await startCluster(1);
  const [{ url, node, machine }] = cluster.members;
  const recorded = answersIn('etcd-answers.txt');
  let count = 0;
  for await (const step of conversation([url], recordedSeeds)) {
    if (hashOf(step) !== recorded[count++]) expect.fail(`etcd differs in step ${count}: ${JSON.stringify(step)}`);
    if (count % 10 > 0) continue;
    const index = await node.barrier();
    await machine.restore(machine.snapshot(), { index });
  }
  expect(count).toBe(recorded.length);
});

it.each([
  ['gateway', (url) => gatewayConversation(url, 300)],
  ['auth', authConversation],
])(
  'the %s conversation gives the answers that were recorded from etcd',
  { timeout: 180_000 },
  async (name, converse) => {
    await using cluster = await startCluster(1);
    const recorded = answersIn(`etcd-${name}-answers.txt`);
    let count = 0;
    for await (const step of converse(cluster.members[0].url)) {
      if (hashOf(step) !== recorded[count++]) expect.fail(`etcd differs in step ${count}: ${JSON.stringify(step)}`);
    }
    expect(count).toBe(recorded.length);
  },
);
