import { once } from 'node:events';
import { connect } from 'node:http2';
import { createAuthority, issueCertificate, issueClientCertificate } from '@raft/security';
import { Etcd3 } from 'etcd3';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { etcdServer } from '../src/index.ts';
import { bytes, rawWatch, startCluster } from './cluster.ts';

vi.setConfig({ testTimeout: 60_000 });
const eventually = (check: () => unknown) => vi.waitFor(check, { timeout: 30_000 });
const single = await startCluster(1, { progressIntervalMs: 100 }, { maxCommandBytes: 3 * 2 ** 20 });
const [{ node, kv, client, url }] = single.members;
const revisionsOf = (responses) =>
  responses.flatMap(({ events }) => events.map((event) => Number(event.kv.mod_revision)));
afterAll(single.stop);

describe('watches', () => {
  it('a reader that pauses misses nothing, and progress waits for its events', async () => {
    // What the reader misses must fit the history, and exceed the connection's buffers.
    await kv.limitHistory({ maxBytes: 16 * 1024 * 1024 });
    using watch = await rawWatch(url);
    watch.stream.write({ create_request: { key: bytes('slow') } });
    await eventually(() => expect(watch.responses).toHaveLength(1));
    watch.stream.pause();
    const written = [];
    while (written.length < 100)
      written.push(Number((await client.put('slow').value(Buffer.alloc(80_000))).header.revision));
    watch.stream.write({ progress_request: {} });
    watch.stream.resume();
    await eventually(() => expect(watch.responses.at(-1).watch_id).toBe('-1'));
    expect(revisionsOf(watch.responses)).toEqual(written);
  });
});

it('writes through a follower are applied once while the leader is lost, and its watch goes on', async () => {
  await using cluster = await startCluster(3);
  await cluster.members[0].client.put('start').value('1');
  const leader = cluster.members.find((member) => member.node.isLeader);
  const [follower, last] = cluster.members.filter((member) => member !== leader);
  using watch = await rawWatch(follower.url);
  watch.stream.write({ create_request: { key: bytes('n'), start_revision: 3 } });
  const write = async (lane: number) => {
    for (let i = 0; i < 20; i++) {
      if (lane === 0 && i === 5) void leader.node.stop({ graceful: false });
      await follower.client.put('n').value('x');
    }
  };
  await Promise.all([0, 1, 2, 3, 4].map(write));
  expect((await follower.client.get('n').exec()).kvs[0].version).toBe('100');
  await eventually(() => expect(revisionsOf(watch.responses)).toEqual(Array.from({ length: 100 }, (_, i) => i + 3)));

  // Without a majority, a stream that requires a leader ends.
  const session = connect(follower.url);
  onTestFinished(() => session.destroy());
  const path = '/etcdserverpb.Watch/Watch';
  const stream = session.request({
    ':method': 'POST',
    ':path': path,
    'content-type': 'application/grpc',
    hasleader: 'true',
  });
  const ended = once(stream, 'response');
  await last.node.stop({ graceful: false });
  expect((await ended)[0]).toMatchObject({ 'grpc-status': '14', 'grpc-message': 'etcdserver: no leader' });
});

it('client certificates give the roles', async () => {
  const authority = await createAuthority({ keyBits: 2048 });
  const [tls, reader, writer] = await Promise.all([
    issueCertificate({ authority, nodeId: 'n0', hosts: ['localhost'] }),
    issueClientCertificate({ authority, name: 'reader', role: 'read' }),
    issueClientCertificate({ authority, name: 'writer', role: 'write' }),
  ]);
  await using strict = etcdServer(node, { port: 0, tls });
  await using lenient = etcdServer(node, { port: 0, tls, defaultRole: 'read' });
  await Promise.all([strict.start(), lenient.start()]);
  const as = (own, server = strict) => {
    const chain = own && { certChain: Buffer.from(own.cert), privateKey: Buffer.from(own.key) };
    const credentials = { rootCertificate: Buffer.from(authority.cert), ...chain };
    const one = new Etcd3({
      hosts: server.url,
      credentials,
      grpcOptions: { 'grpc.ssl_target_name_override': 'localhost' },
    });
    onTestFinished(() => one.close());
    return one;
  };
  const denied = 'etcdserver: permission denied';
  await as(writer).put('tls').value('1');
  expect(await as(reader).get('tls').string()).toBe('1');
  await expect(as(reader).put('tls').value('2').exec()).rejects.toThrow(denied);
  const hidden = { failure: [{ request_txn: { success: [{ request_delete_range: { key: bytes('tls') } }] } }] };
  await expect(as(reader).kv.txn(hidden)).rejects.toThrow(denied);
  await expect(as(tls).get('tls').string()).rejects.toThrow(denied);
  expect(await as(tls, lenient).get('tls').string()).toBe('1');
  await expect(as(undefined, lenient).get('tls').string()).rejects.toThrow();
});
