import { expect, it, vi } from 'vitest';
import { bytes, rawWatch, startCluster } from './cluster.ts';

const revisionOf = ({ header }) => Number(header.revision);

it('after a restore, revisions and lease ids go on above the lost ones, and a resumed watch is cancelled', async () => {
  await using lost = await startCluster(1);
  const [{ node, client: before }] = lost.members;
  await before.put('config').value('kept');
  const backup = [];
  for await (const chunk of node.backup()) backup.push(Buffer.from(chunk));
  const { ID } = await before.leaseClient.leaseGrant({ TTL: 60 });
  let reached = 0;
  for (let i = 0; i < 10; i++) reached = revisionOf(await before.put('config').value('lost'));

  await using restored = await startCluster(1, {}, {}, backup);
  const [{ client, url }] = restored.members;
  using watch = await rawWatch(url);
  watch.stream.write({ create_request: { key: bytes('config'), start_revision: reached + 1 } });
  const first = revisionOf(await client.put('other').value('new'));
  expect(first).toBeGreaterThan(reached);
  await vi.waitFor(() => expect(watch.responses.at(-1)).toMatchObject({ canceled: true }), { timeout: 30_000 });
  expect(Number(watch.responses.at(-1).compact_revision)).toBeGreaterThan(reached);
  await expect(client.kv.range({ key: bytes('config'), revision: reached })).rejects.toThrow('compacted');
  expect(String((await client.kv.range({ key: bytes('config'), revision: first - 1 })).kvs[0].value)).toBe('kept');
  expect(BigInt((await client.leaseClient.leaseGrant({ TTL: 60 })).ID)).toBeGreaterThan(BigInt(ID) + 1_000_000n);
});

it('a burst of large puts through a follower takes one entry each, and a renewal overtakes it', async () => {
  const patient = { electionTimeoutMinMs: 2_000, electionTimeoutMaxMs: 2_500, loopStallTimeoutMs: 60_000 };
  await using cluster = await startCluster(3, {}, { ...patient, applyTimeoutMs: 3_600_000, maxInflightBytes: 400_000 });
  await cluster.members[0].client.put('first').value('1');
  const { node, client } = cluster.members.find((member) => !member.node.isLeader);
  // Until then the members have writes of their own.
  const urlsOf = async () => (await client.cluster.memberList({})).members.flatMap(({ clientURLs }) => clientURLs);
  await vi.waitFor(async () => expect(await urlsOf()).toHaveLength(3), { timeout: 30_000 });
  const { ID } = await client.leaseClient.leaseGrant({ TTL: 600 });
  const renewals = await client.leaseClient.leaseKeepAlive();
  const renewed = new Promise((resolve) => renewals.on('data', resolve).on('error', () => {}));
  // The leader is given nothing until the whole burst waits, so the order does not depend on the machine's speed.
  const sent = [];
  const { transport } = node.options;
  const original = transport.send.bind(transport);
  const send = vi.spyOn(transport, 'send');
  const pending = () => node.lifecycle.running().proposals.pending;
  send.mockImplementation((to, message) =>
    message.type === 'proposeRequest' ? sent.push([to, message]) : original(to, message),
  );
  const { commitIndex } = node.clusterInfo();
  const value = Buffer.alloc(50_000, 0xfe);
  const puts = Promise.all(Array.from({ length: 100 }, (_, i) => client.put(`bulk/${i}`).value(value).exec()));
  await vi.waitFor(() => expect(pending()).toBe(100), { timeout: 30_000 });
  renewals.write({ ID });
  await vi.waitFor(() => expect(pending()).toBe(101), { timeout: 30_000 });
  send.mockRestore();
  for (const [to, message] of sent) original(to, message);
  const revisions = (await puts).map(revisionOf);
  expect(revisionOf(await renewed) - Math.min(...revisions)).toBeLessThan(10);
  // Besides these commands, members report their quotas, and the leader records the time.
  expect(node.clusterInfo().commitIndex - commitIndex).toBeLessThan(125);
});
