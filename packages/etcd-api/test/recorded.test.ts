import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { startCluster } from './cluster.ts';
import { conversation, hashOf, recordedSeeds } from './conversation.ts';

/** The differential test writes this file from a real etcd, and shows what etcd answers where this test fails. */
const recorded = readFileSync(new URL('etcd-answers.txt', import.meta.url), 'utf8')
  .trim()
  .split(/\s/);

it('random requests get the answers and events that were recorded from etcd, also between snapshots', {
  timeout: 180_000,
}, async () => {
  await using cluster = await startCluster(1);
  const [{ url, node, machine }] = cluster.members;
  let count = 0;
  for await (const step of conversation([url], recordedSeeds)) {
    if (hashOf(step) !== recorded[count++]) expect.fail(`etcd differs in step ${count}: ${JSON.stringify(step)}`);
    if (count % 10 > 0) continue;
    const index = await node.barrier();
    await machine.restore(machine.snapshot(), { index });
  }
  expect(count).toBe(recorded.length);
});
