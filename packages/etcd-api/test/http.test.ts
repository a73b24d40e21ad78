/** What the port does besides gRPC's calls, where etcd is no reference: its HTTP, its limits and its maintenance. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { Agent } from 'node:http';
import { Readable } from 'node:stream';
import { RaftNode } from '@raft/core';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { bytes, startCluster } from './cluster.ts';
import { another, frame, grpc, literal, preface, rawConnection, rawPost, sessionOf } from './connections.ts';
import { decoded, get, open, post } from './gateway.ts';

vi.setConfig({ testTimeout: 60_000 });
const MiB = 1024 * 1024;
const cluster = await startCluster(3);
const { members } = cluster;
const [{ node, url, kv, client }] = members;
await client.get('started');
afterAll(cluster.stop);

describe('HTTP/1.1', () => {
  it('gives a version that kubeadm accepts, also if the request arrives byte by byte', async () => {
    const socket = rawConnection(url).setNoDelay();
    for (const byte of 'GET /version HTTP/1.0\r\n\r\n') {
      await new Promise((sent) => socket.write(byte, () => setImmediate(sent)));
    }
    expect(String(Buffer.concat(await socket.toArray()))).toMatch(
      /200 OK.*{"etcdserver":"3.5.24","etcdcluster":"3.5.0"}$/s,
    );
  });

  it('counts calls and reports the leader under the names of etcd', async () => {
    const server = await another(members[0]);
    await post(server.url, 'kv/range', { key: bytes('a') });
    await post(server.url, 'kv/range');
    const range = 'grpc_method="Range",grpc_service="etcdserverpb.KV",grpc_type="unary"';
    expect((await get(server.url, '/metrics')).body.split('\n')).toEqual(
      expect.arrayContaining([
        'etcd_server_has_leader 1',
        `etcd_server_is_leader ${Number(node.isLeader)}`,
        'etcd_server_leader_changes_seen_total 1',
        `etcd_server_quota_backend_bytes ${node.stats().quotaBytes}`,
        `grpc_server_started_total{${range}} 2`,
        `grpc_server_handled_total{grpc_code="OK",${range}} 1`,
        `grpc_server_handled_total{grpc_code="InvalidArgument",${range}} 1`,
      ]),
    );
  });

  it('says that a member without a leader is alive, and neither healthy nor ready', async () => {
    const leader = vi.spyOn(node, 'leader', 'get').mockReturnValue(null);
    onTestFinished(() => leader.mockRestore());
    expect(await get(url, '/health')).toEqual({ status: 503, body: { health: 'false', reason: 'RAFT NO LEADER' } });
    expect((await get(url, '/readyz')).body).toContain('[-]linearizable_read failed: etcdserver: no leader');
    const paths = ['/readyz', '/readyz?exclude=linearizable_read', '/livez', '/health?serializable=true'];
    expect(await Promise.all(paths.map(async (path) => (await get(url, path)).status))).toEqual([503, 200, 200, 200]);
  });

  it('rejects a write from a web page, and a request that is too large or has too many parts', async () => {
    const page = await post(url, 'kv/put', { key: bytes('page') }, { headers: { origin: 'https://example.org' } });
    expect([page.status, await kv.get('page')]).toEqual([403, null]);
    const errorOf = async (path, body) => (await post(url, path, body)).body.error;
    expect(await errorOf('kv/put', `{"key":"YQ==","value":"${'A'.repeat(2.2 * MiB + 0.8)}"}`)).toContain('too large');
    expect(await errorOf('kv/put', `{"key":"${'A'.repeat(3 * MiB)}`)).toMatch(
      /larger than max.*a write may have 1572864 bytes.*etcd_api\.max_request_size/,
    );
    expect(await errorOf('kv/txn', `{"compare":[${'{},'.repeat(150_000)}{}]}`)).toContain('too many operations');
    expect(await errorOf('kv/txn', `{"success":${'['.repeat(50_000)}${']'.repeat(50_000)}}`)).toContain('not valid');
    expect(await errorOf('watch', '{"create_request":3}')).toMatchObject({ grpc_code: 3, http_code: 400 });
  });

  it('streams a long list, and sends each message of a watch as one chunk', async () => {
    await kv.txn({
      then: Array.from({ length: 1_000 }, (_, i) => ({ type: 'set', key: `list/${i}`, value: 'x'.repeat(200) })),
    });
    const keys = { key: bytes('list/'), range_end: bytes('list0') };
    const { kvs, header } = (await post(url, 'kv/range', keys)).body;
    expect(new Set(kvs.map(({ key }) => decoded(key))).size).toBe(1_000);
    const socket = rawConnection(url).setEncoding('latin1');
    let text = '';
    socket.on('data', (chunk) => (text += chunk));
    socket.write(
      rawPost(
        'watch',
        `{"create_request":{"key":"bGlzdC8=","range_end":"bGlzdDA=","start_revision":${header.revision}}}`,
      ),
    );
    await eventually(() => expect(text).toMatch(/]}}\n\r\n$/));
    const chunks = text
      .split('\r\n\r\n')[1]
      .split('\r\n')
      .filter((_, i) => i % 2 === 1);
    expect(chunks.map((chunk) => JSON.parse(chunk).result.events?.length)).toEqual([undefined, 1_000]);
  });

  it('counts watches and waiting locks as watchers until their connection closes', async () => {
    const server = await another(members[0], { maxWatchers: 5 });
    const socket = rawConnection(server.url);
    socket.write(rawPost('watch', '{"create_request":{"key":"YQ=="}}'));
    await once(socket, 'data');
    expect((await post(server.url, 'lock/lock', { name: bytes('crowded') })).status).toBe(429);
    socket.destroy();
    const lock = () => post(server.url, 'lock/lock', { name: bytes('crowded') });
    await eventually(async () => expect((await lock()).status).toBe(200));
  });

  it('serves pipelined requests in order, and only a few', async () => {
    const socket = rawConnection(url).setEncoding('latin1');
    let text = '';
    socket.on('data', (chunk) => (text += chunk));
    const range = rawPost('kv/range', '{"key":"cGlwZQ==","serializable":true}');
    socket.write(rawPost('kv/put', '{"key":"cGlwZQ=="}') + range);
    await eventually(() => expect(text).toContain('"count":"1"'));
    socket.write(rawPost('watch', '{}') + range.repeat(16));
    await new Promise((resolve) => socket.once('close', resolve));
  });
});

describe('HTTP/2', () => {
  const range = ['/etcdserverpb.KV/Range', [10, 1, 97]] as const;

  it('serves pages, the gateway and the health service too', async () => {
    const session = sessionOf(url);
    const textOf = async (stream) => String(Buffer.concat(await stream.toArray()));
    expect(await textOf(session.request({ ':path': '/health' }))).toBe('{"health":"true","reason":""}');
    expect(await textOf(session.request({ ':path': '/health', ':method': 'HEAD' }))).toBe('');
    const status = session.request({ ':path': '/v3/maintenance/status', ':method': 'POST' }).end();
    expect(Number(JSON.parse(await textOf(status)).dbSize)).toBe(node.stats().stateBytes || 1);
    for (const method of ['Check', 'Watch']) {
      expect(await once(grpc(session, `/grpc.health.v1.Health/${method}`), 'data')).toEqual([
        Buffer.of(0, 0, 0, 0, 2, 8, 1),
      ]);
    }
    const [unknown] = await once(grpc(session, '/grpc.health.v1.Health/Check', [10, 1, 97]), 'response');
    expect(unknown['grpc-status']).toBe('5');
  });

  it("serves the authority of Go's client 3.5.0, and keeps the header table in step", async () => {
    const start = [0x83, 0x86, 0x04, ...literal(range[0])];
    const contentType = literal('application/grpc');
    const odd = literal('#initially=[http://127.0.0.1:2379]');
    // 'https://www.example.com' from RFC 7541, C.4: 23 characters.
    const huffman = [0x91, ...Buffer.from('9d29ad171863c78f0b97c8e9ae82ae43d3', 'hex')];
    const blocks = [
      [...start, 0x00, ...literal(':authority'), ...odd, 0x0f, 0x10, ...contentType],
      [...start, 0x01, ...odd, 0x5f, ...contentType],
      // The table shrinks to the sizes of these two entries, so with a longer authority the content type would be evicted.
      [0x3f, 60 + 65 - 31, ...start, 0x41, ...huffman, 0xbf],
      [...start, 0xbe, 0xbf],
      // One byte less evicts it, which a shorter authority would not. The connection then fails.
      [0x3f, 60 + 65 - 32, ...start, 0xbe, 0xbf],
    ];
    const socket = rawConnection(url);
    let received = Buffer.alloc(0);
    socket.on('data', (chunk) => (received = Buffer.concat([received, chunk])));
    socket.write(Buffer.concat([preface, frame(4, 0, 0, [])]));
    for (const [i, block] of blocks.entries()) {
      const id = 2 * i + 1;
      const sent = Buffer.concat([frame(1, 4, id, block), frame(0, 1, id, [0, 0, 0, 0, 3, ...range[1]])]);
      for (const part of [sent.subarray(0, 5), sent.subarray(5, 20), sent.subarray(20)]) {
        await new Promise((resolve) => socket.write(part, () => setImmediate(resolve)));
      }
      const data = Buffer.of(0, 0, 0, 0, 0, id, 0, 0, 0, 0);
      const goaway = Buffer.of(7, 0, 0, 0, 0, 0);
      await eventually(() => expect(received.includes(i < 4 ? data : goaway), `request ${i}`).toBe(true));
    }
  });

  it('at a stop, sends GOAWAY, ends streams, finishes writes and takes a waiter out of its line', async () => {
    const server = await another(members[0]);
    const session = sessionOf(server.url);
    const seen = [];
    const watch = grpc(session, '/etcdserverpb.Watch/Watch', [10, 3, 10, 1, 97]);
    await once(watch, 'data');
    session.on('goaway', (code) => seen.push(`goaway ${code}`));
    watch.on('trailers', (trailers) => seen.push(trailers['grpc-message'])).resume();
    await post(url, 'lock/lock', { name: bytes('stop') });
    const waiter = post(server.url, 'lock/lock', { name: bytes('stop') }, { agent: new Agent({ keepAlive: true }) });
    await eventually(async () => expect(await client.getAll().prefix('stop/').count()).toBe(2));
    const sessions = Object.getPrototypeOf(node.session());
    const { apply } = sessions;
    let stopped;
    vi.spyOn(sessions, 'apply').mockImplementationOnce(function (...args) {
      stopped = server.stop();
      return apply.apply(this, args);
    });
    expect((await post(server.url, 'kv/put', { key: bytes('last') })).status).toBe(200);
    await stopped;
    expect((await waiter).body.error).toBe('etcdserver: server stopped');
    await eventually(() => expect(seen).toEqual(expect.arrayContaining(['etcdserver: server stopped'])));
    expect(seen[0]).toBe('goaway 0');
    await eventually(async () => expect(await client.getAll().prefix('stop/').count()).toBe(1));
  });
});

describe('maintenance', () => {
  it('a member with encrypted storage sends no snapshot', async () => {
    using _encrypted = vi.spyOn(node, 'isEncrypted', 'get').mockReturnValue(true);
    const [error] = await once(await client.maintenance.snapshot(), 'data').catch((thrown) => [thrown]);
    expect(error).toMatchObject({ code: 9, message: expect.stringContaining('--backup-key') });
  });

  it('a snapshot has the size and the hash that etcdctl expects, and is restored', async () => {
    await client.put('saved').value('yes');
    const stream = open(url, 'maintenance/snapshot');
    await stream.done;
    const file = Buffer.concat((await stream.messages(1)).map(({ result }) => Buffer.from(result.blob, 'base64')));
    expect(file.length % 512).toBe(32);
    expect(file.subarray(-32)).toEqual(createHash('sha256').update(file.subarray(0, -32)).digest());
    for (const wrong of [file.subarray(0, -1), Buffer.concat([file, bytes('x')])]) {
      await expect(RaftNode.verifyBackup(Readable.from([wrong]))).rejects.toThrow('more bytes follow');
    }
    await using restored = await startCluster(1, {}, {}, [file]);
    expect(await restored.members[0].client.get('saved').string()).toBe('yes');
  });

  it('members have the same hash at a revision, and it changes with a value', async () => {
    const { revision } = (await client.put('hashed').value('1')).header;
    await client.put('hashed').value('2');
    await Promise.all(members.map((member) => member.client.get('hashed')));
    const hashOf = async (member, at) => (await post(member.url, 'maintenance/hashkv', { revision: at })).body.hash;
    const hashes = await Promise.all(members.map((member) => hashOf(member, revision)));
    expect(new Set(hashes).size).toBe(1);
    expect(await hashOf(members[0], 0)).not.toBe(hashes[0]);
  });

  it('a write that the quota refuses raises NOSPACE on all members, until it is disarmed or space is freed', async () => {
    await client.put('ballast').value('x'.repeat(1_000));
    await kv.setLimits({ quotaBytes: node.stats().stateBytes + 500 });
    onTestFinished(() => kv.setLimits({ quotaBytes: null }));
    const reasons = () => Promise.all(members.map(async (member) => (await get(member.url, '/health')).body.reason));
    const overflow = async () =>
      expect((await post(url, 'kv/put', { key: bytes('more'), value: Buffer.alloc(5_000) })).status).toBe(429);
    expect(await reasons()).toEqual(['', '', '']);
    await overflow();
    expect(await reasons()).toEqual(Array(3).fill('ALARM NOSPACE'));
    expect((await get(url, '/health?exclude=NOSPACE')).status).toBe(200);
    expect((await client.maintenance.status()).errors).toEqual([
      expect.stringMatching(/^memberID:\d+ alarm:NOSPACE $/),
    ]);
    const { alarms } = (await post(url, 'maintenance/alarm')).body;
    expect(alarms).toMatchObject([{ alarm: 'NOSPACE' }]);
    expect((await post(url, 'maintenance/alarm', { action: 'DEACTIVATE', ...alarms[0] })).body.alarms).toEqual(alarms);
    expect(await reasons()).toEqual(['', '', '']);
    await overflow();
    await client.delete().key('ballast');
    expect(await reasons()).toEqual(['', '', '']);
  });

  it('a lock has one holder at a time, on all members and across a move of the leader', async () => {
    const target = members.find((member) => !member.node.isLeader);
    const { member_id: targetID } = (await target.client.maintenance.status()).header;
    let holders = 0;
    let turns = 0;
    const contender = async ({ url: own }) => {
      const { key } = (await post(own, 'lock/lock', { name: bytes('turns') })).body;
      expect(++holders).toBe(1);
      if (++turns === 3) await target.client.maintenance.moveLeader({ targetID });
      await post(own, 'kv/range', { key });
      holders--;
      await post(own, 'lock/unlock', { key });
    };
    await Promise.all([...members, ...members, ...members].map(contender));
    expect([turns, target.node.isLeader]).toEqual([9, true]);
  });
});
