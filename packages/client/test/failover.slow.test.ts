import { expect, it } from 'vitest';
import { range } from '../../../tooling/vitest/lists.ts';
import type { RemoteNode } from '../src/index.js';
import { Cluster, type Member, portOf, until } from './support/cluster.js';
import { TcpProxy } from './support/proxy.js';

/**
 * Keeps 50 commands in flight and a watch open during `fault`. Each command must be applied and seen once, in order.
 */
async function survives(cluster: Cluster, remote: RemoteNode, fault: () => unknown): Promise<void> {
  const watch = remote.watch<number>('all');
  const seen: number[] = [];
  const watching = (async () => {
    for await (const { events } of watch) seen.push(...events);
  })();
  let next = 0;
  let end = Number.POSITIVE_INFINITY;
  const writers = range(50).map(async () => {
    while (next < end) {
      const n = next++;
      expect((await remote.apply(n)).value).toBe(n + 1);
      if (n % 50 === 0) expect((await remote.read('count', { consistency: 'local' })).value).toBeGreaterThan(n);
      await new Promise((resolve) => setTimeout(resolve, 40 * Math.random()));
    }
  });
  await until(() => expect(next).toBeGreaterThan(60));
  await fault();
  end = next + 100;
  await Promise.all(writers);
  await until(() => expect(seen.length).toBeGreaterThanOrEqual(end));
  await watch.return(undefined);
  await watching;
  expect(seen).toEqual(range(end));
  await until(() => expect(cluster.leader.journal.commands).toEqual(range(end)));
}

const faults: Record<string, (leader: Member) => unknown> = {
  dies: ({ node, proxy }) => Promise.all([proxy.close(), node.stop({ graceful: false })]),
  'stops gracefully': ({ node }) => node.stop(),
  'transfers leadership': ({ node }) => node.transferLeadership(),
  hangs: (leader) => {
    leader.isIsolated = true;
    leader.proxy.drops = 'everything';
  },
  'is cut off from its peers': (leader) => {
    leader.isIsolated = true;
  },
  'loses its responses': async ({ proxy, journal }) => {
    const before = journal.entries.length;
    proxy.drops = 'responses';
    await until(() => expect(journal.entries.length).toBeGreaterThan(before));
    proxy.cut();
  },
};

it.each(Object.keys(faults))('nothing is lost, repeated or reordered when the leader %s', async (name) => {
  await using cluster = await Cluster.start(3);
  await until(() => expect(cluster.leader.node.clusterInfo().nodes.every(({ adminUrl }) => adminUrl)).toBe(true));
  // The client has to discover the other members.
  const remote = await cluster.connect({ endpoints: cluster.follower.proxy.address, pingTimeoutMs: 60_000 });
  await until(() =>
    remote.read('count', { consistency: 'local' }).then(() => expect(cluster.leader.proxy.clients.size).toBe(1)),
  );
  await survives(cluster, remote, () => faults[name]!(cluster.leader));
});

it('works through one address that leads to a follower, while the advertised URLs are dead', async () => {
  await using cluster = await Cluster.start(3);
  for (const { proxy } of cluster.members) proxy.close();
  const front = await TcpProxy.start();
  const { follower } = cluster;
  front.target = () => portOf(follower);
  const remote = await cluster.connect({ endpoints: `http://${front.address}/consensus/` });
  await survives(cluster, remote, async () => {
    const other = cluster.members.find((member) => member !== follower && member !== cluster.leader)!;
    await follower.node.transferLeadership(other.node.nodeId);
  });
  expect(await remote.read('count', { consistency: 'lease' })).toHaveProperty('value');
  await expect(remote.apply(0, { forward: false })).rejects.toMatchObject({ code: 'RAFT_NOT_LEADER' });
  front.close();
});

it('a lagging node does not serve a state older than the client has seen', async () => {
  await using cluster = await Cluster.start(3);
  const remote = await cluster.connect();
  const { follower } = cluster;
  follower.isIsolated = true;
  await remote.apply('new');
  for (const member of cluster.members) if (member !== follower) member.proxy.close();
  const read = remote.read('last', { consistency: 'local' });
  await until(() => expect(follower.node.leader).toBeNull());
  await until(() =>
    expect(remote.apply('no', { timeoutMs: 20 })).rejects.toMatchObject({ code: 'RAFT_ELECTION_TIMEOUT' }),
  );
  follower.isIsolated = false;
  expect((await read).value).toBe('new');
});

it('gives up a silent connection, and names the problem of each endpoint', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect({ pingTimeoutMs: 500 });
  const { proxy } = cluster.leader;
  proxy.drops = 'everything';
  await until(() =>
    expect(remote.read('count', { timeoutMs: 50 })).rejects.toMatchObject({
      code: 'RAFT_CONNECTION_FAILED',
      retryable: true,
      message: expect.stringContaining(`${proxy.address}: no response`),
    }),
  );
  proxy.drops = 'nothing';
  expect((await remote.apply('back')).value).toBe(1);
});
