import { once } from 'node:events';
import { connect } from 'node:http2';
import { gzipSync } from 'node:zlib';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { createAuthority, issueCertificate, issueClientCertificate } from '@raft/security';
import { Etcd3 } from 'etcd3';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { quickStartTest } from '../../../tooling/vitest/readme.ts';
import { etcdServer } from '../src/index.ts';
import { bytes, rawWatch, startCluster } from './cluster.ts';

vi.setConfig({ testTimeout: 60_000 });
const single = await startCluster(1, { progressIntervalMs: 100 }, { maxCommandBytes: 3 * 2 ** 20 });
const [{ node, kv, client, url }] = single.members;
const revisionsOf = (responses) =>
  responses.flatMap(({ events }) => events.map((event) => Number(event.kv.mod_revision)));
afterAll(single.stop);

quickStartTest(new URL('..', import.meta.url), ['{"limit":100}', { limit: 200 }]);

it('keys written through either face are read and watched through the other', async () => {
  const native = kv.watch({ prefix: 'both/', from: (await kv.revision()) + 1 });
  const watcher = await client.watch().key('both/native').create();
  const [[put]] = await Promise.all([once(watcher, 'put'), kv.set('both/native', 'text')]);
  expect(String(put.value)).toBe('"text"');
  await client.put('both/json').value('{ "a": 1 }');
  await client.put('both/bytes').value('plain');
  const values = [];
  for await (const { value } of native) if (values.push(value) === 3) break;
  expect(values).toEqual(['text', { a: 1 }, Buffer.from('plain')]);
  expect(await client.get('both/json').string()).toBe('{ "a": 1 }');
  await watcher.cancel();
});

it('a write waits for a node that is starting', async () => {
  const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
  const parts = { stateMachine: new KvStateMachine(), storage: memoryStorage(), transport };
  await using late = new RaftNode({ nodeId: 'a', peers: [{ id: 'a', address: 'memory', port: 1 }], ...parts });
  await using server = etcdServer(late, { port: 0 });
  await server.start();
  const early = new Etcd3({ hosts: server.url });
  onTestFinished(() => early.close());
  const read = vi.spyOn(late, 'read');
  const written = early.put('early').value('1').exec();
  await eventually(() => expect(read).toHaveBeenCalled());
  await late.start();
  expect((await written).header.revision).toBe('2');
});

describe('limits', () => {
  const nested = (depth: number) => ({ success: depth === 1 ? [] : [{ request_txn: nested(depth - 1) }] });
  const ranges = (length: number) => ({ success: Array(length).fill({ request_range: { key: bytes('a') } }) });

  it('a request may have 1.5 MiB', async () => {
    await client.put('large').value(Buffer.alloc(1_572_000, 255));
    expect(await client.get('large').buffer()).toHaveLength(1_572_000);
    await expect(client.put('large').value(Buffer.alloc(1_573_000)).exec()).rejects.toThrow(
      'etcdserver: request is too large',
    );
  });

  it('a transaction may have 128 operations and 32 levels', async () => {
    expect((await client.kv.txn(ranges(128))).responses).toHaveLength(128);
    expect((await client.kv.txn(nested(32))).succeeded).toBe(true);
    for (const txn of [ranges(129), nested(33)]) {
      await expect(client.kv.txn(txn)).rejects.toThrow('too many operations');
    }
  });

  it('a malformed call gets a status, and the connection stays usable', async () => {
    const session = connect(url);
    onTestFinished(() => session.destroy());
    const statusOf = async (body: Uint8Array, more = {}) => {
      const headers = { ':method': 'POST', ':path': '/etcdserverpb.KV/Range', 'content-type': 'application/grpc' };
      const stream = session
        .request({ ...headers, ...more })
        .end(body)
        .resume();
      const [response] = await once(stream, 'response');
      return response['grpc-status'] ?? (await once(stream, 'trailers'))[0]['grpc-status'];
    };
    const zipped = gzipSync(Buffer.of(10, 1, 97));
    const frame = Buffer.of(1, 0, 0, 0, zipped.length, ...zipped);
    expect(await statusOf(Buffer.of(0, 1, 0, 0, 0))).toBe('8');
    expect(await statusOf(Buffer.of(0, 0, 0, 0, 9, 1))).toBe('13');
    expect(await statusOf(Buffer.of(0, 0, 0, 0, 2, 10, 99))).toBe('13');
    expect(await statusOf(frame, { 'grpc-encoding': 'zstd' })).toBe('12');
    expect(await statusOf(frame, { 'grpc-encoding': 'gzip' })).toBe('0');
  });

  it('options are checked', async () => {
    expect(() => etcdServer(node, { host: '0.0.0.0', port: -1 })).toThrow(/port: must be.*allowUnauthenticated/);
    await expect(etcdServer(node, { port: Number(new URL(url).port) }).start()).rejects.toThrow('the port is free');
  });
});

describe('watches', () => {
  it('an idle watch is told the revision, and a large revision comes in fragments', async () => {
    using watch = await rawWatch(url);
    const range = { key: bytes('f/'), range_end: bytes('f0') };
    for (const i of [1, 2, 3]) await client.put(`f/${i}`).value(Buffer.alloc(600_000));
    watch.stream.write({ create_request: { ...range, progress_notify: true, fragment: true, prev_kv: true } });
    const { header } = await client.put('elsewhere').value('1');
    await eventually(() => expect(watch.responses.at(-1)).toMatchObject({ created: false, header }));
    await client.kv.deleteRange(range);
    const withEvents = () => watch.responses.filter(({ events }) => events.length > 0);
    await eventually(() => expect(withEvents().map(({ fragment }) => fragment)).toEqual([true, true, false]));
  });

  it("a client's compaction works beside the automatic one", async () => {
    const revision = Number((await client.put('c').value('1')).header.revision);
    await kv.limitHistory({ maxChanges: 2 });
    for (const value of '234') await client.put('c').value(value);
    using watch = await rawWatch(url);
    watch.stream.write({ create_request: { key: bytes('c'), start_revision: revision } });
    await eventually(() =>
      expect(watch.responses[1]).toMatchObject({ canceled: true, compact_revision: String(revision + 2) }),
    );
    await client.kv.compact({ revision });
    await expect(client.kv.compact({ revision })).rejects.toThrow('has been compacted');
  });

  it('a burst that outruns the history does not end a watch that is open', async () => {
    await kv.limitHistory({ maxChanges: 2 });
    using watch = await rawWatch(url);
    const create = { create_request: { key: bytes('burst') } };
    watch.stream.write(create);
    await eventually(() => expect(watch.responses).toHaveLength(1));
    await kv.setMany(Array.from({ length: 8 }, () => ({ key: 'burst', value: 'x'.repeat(600_000) })));
    await eventually(() => expect(revisionsOf(watch.responses)).toHaveLength(8));
    const first = Number(watch.responses[0].header.revision) + 1;
    expect(revisionsOf(watch.responses)).toEqual(revisionsOf(watch.responses).map((_, i) => first + i));
    watch.stream.write(create);
    await eventually(() => expect(watch.responses.at(-1).created).toBe(true));
    const { header } = await client.put('burst').value('1');
    await eventually(() => expect(revisionsOf(watch.responses).at(-1)).toBe(Number(header.revision)));
  });

  it('a reader that pauses misses nothing, and progress waits for its events', { tags: ['variant'] }, async () => {
    // What the reader misses must fit the history, and exceed the connection's buffers.
    await kv.limitHistory({ maxBytes: 16 * 1024 * 1024 });
    using watch = await rawWatch(url);
    watch.stream.write({ create_request: { key: bytes('slow') } });
    await eventually(() => expect(watch.responses).toHaveLength(1));
    watch.stream.pause();
    const written = [];
    while (written.length < 100) {
      written.push(Number((await client.put('slow').value(Buffer.alloc(80_000))).header.revision));
    }
    watch.stream.write({ progress_request: {} });
    watch.stream.resume();
    await eventually(() => expect(watch.responses.at(-1).watch_id).toBe('-1'));
    expect(revisionsOf(watch.responses)).toEqual(written);
  });
});

it('writes through a follower are applied once while the leader is lost, and its watch goes on', {
  tags: ['variant'],
}, async () => {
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

it('client certificates give the roles', { tags: ['variant'] }, async () => {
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
