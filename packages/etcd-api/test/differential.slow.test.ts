import { describe, expect, it } from 'vitest';
import { startService, whyNoService } from '../../../tooling/services/index.mjs';
import { authConversation } from './auth-conversation.ts';
import { startCluster } from './cluster.ts';
import { conversation, hashOf, recordedSeeds } from './conversation.ts';
import { gatewayConversation } from './gateway-conversation.ts';

const noEtcd = await whyNoService('etcd-3.5');
/** `ETCD_SEEDS=50` runs more. */
const seeds = Math.max(recordedSeeds, Number(process.env.ETCD_SEEDS ?? 0));

const asLines = (hashes: string[]) => `${hashes.join(' ').replace(/(.{111}) /g, '$1\n')}\n`;

describe.skipIf(noEtcd)('beside a real etcd', () => {
  it('random requests get the same answers and watch events', { timeout: 60_000 * seeds }, async () => {
    // Only the answers are compared, and a sync for each of so many requests would just add time.
    await using etcd = await startService('etcd-3.5', { args: () => ['--unsafe-no-fsync'] });
    await using cluster = await startCluster(3);
    const urls = cluster.members.map(({ url }) => url);
    const ours = conversation(urls, seeds);
    const seen = new Set();
    const hashes = [];
    for await (const step of conversation([etcd.url], seeds)) {
      expect((await ours.next()).value).toEqual(step);
      seen.add(step.answer.error ?? step.method);
      if (step.seed <= recordedSeeds) hashes.push(hashOf(step));
    }
    await ours.return();
    // Ten methods, and at least nine kinds of errors.
    expect(seen.size, [...seen].join('\n')).toBeGreaterThanOrEqual(19);
    // After a change to the requests, vitest's `--update` records etcd's answers again.
    await expect(asLines(hashes)).toMatchFileSnapshot('./etcd-answers.txt');
  });

  it.each([
    ['gateway', (url) => gatewayConversation(url, 300)],
    ['auth', authConversation],
  ])('the %s conversation gives the same answers', { timeout: 120_000 }, async (name, converse) => {
    // The default cost would only make each login slower.
    await using etcd = await startService('etcd-3.5', { args: () => ['--bcrypt-cost=4'] });
    await using cluster = await startCluster(3);
    await cluster.members[0].client.get('started');
    const ours = converse(cluster.members.find(({ node }) => !node.isLeader).url);
    const hashes = [];
    for await (const step of converse(etcd.url)) {
      expect.soft((await ours.next()).value, JSON.stringify([step.path, step.request])).toEqual(step);
      hashes.push(hashOf(step));
    }
    await ours.return();
    await expect(asLines(hashes)).toMatchFileSnapshot(`./etcd-${name}-answers.txt`);
  });
});
