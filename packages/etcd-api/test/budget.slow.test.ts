import { once } from 'node:events';
import { connect } from 'node:http2';
import protobuf from 'protobufjs';
import { describe, expect, it, vi } from 'vitest';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { times } from '../../../tooling/vitest/lists.ts';
import { Messages } from '../src/protocol/messages.ts';
import { bytes, rawWatch, startCluster } from './cluster.ts';

const MiB = 1024 * 1024;
const messages = new Messages();

/** A call whose response is not read. */
function stalledCall(session, method, type, request) {
  const message = Buffer.isBuffer(request) ? request : messages.encoder(type)(request);
  const stream = session.request({
    ':method': 'POST',
    ':path': `/etcdserverpb.${method}`,
    'content-type': 'application/grpc',
  });
  stream
    .on('error', () => {})
    .end(Buffer.concat([Buffer.from(`00${message.length.toString(16).padStart(8, '0')}`, 'hex'), message]));
  return stream;
}

describe('a long response', () => {
  it('is streamed as the client reads it, and arrives whole', async () => {
    await using cluster = await startCluster(1);
    const [{ client, kv }] = cluster.members;
    const { ID } = await client.leaseClient.leaseGrant({ TTL: 600, ID: '-5' });
    const values = [Buffer.of(), Buffer.from('"größe"'), Buffer.alloc(20_000, 0xfe), Buffer.alloc(1.4 * MiB, 0xfd)];
    for (const [i, value] of values.entries()) await client.kv.put({ key: bytes(`k\xff${i}`), value, lease: ID });
    for (let i = 0; i < 6; i++) {
      await kv.txn({ then: times(1_000, (j) => ({ type: 'set', key: `k${i}${j + 1_000}`, value: j })) });
    }
    const all = { request_range: { key: bytes('k'), range_end: bytes('l') } };
    const { responses } = await client.kv.txn({ success: [{ request_txn: { success: [all] } }] });
    const { kvs, count } = responses[0].response_txn.responses[0].response_range;
    expect([count, kvs.length, String(kvs[5_999].value)]).toEqual(['6004', 6_004, '999']);
    expect(kvs.slice(-4).map(({ value, lease }, i) => value.equals(values[i]) && lease)).toEqual(Array(4).fill('-5'));
  });

  it('that is not read takes a bounded part of the budget, and holds up no other client', async () => {
    await using cluster = await startCluster(1, { maxBufferedBytes: 8 * MiB });
    const [{ client, url, node }] = cluster.members;
    await client.put('large').value(Buffer.alloc(MiB, 0xfe));
    const session = connect(url).on('error', () => {});
    const query = vi.spyOn(node.options.stateMachine, 'query');
    const get = () => stalledCall(session, 'KV/Range', 'RangeRequest', { key: bytes('large'), serializable: true });
    for (let i = 0; i < 2; i++) await once(get(), 'response');
    times(50, get);
    await new Promise((resolve) => session.ping(resolve));
    expect((await client.get('large').buffer()).length).toBe(MiB);
    expect(query.mock.calls.length).toBeLessThan(6);
    session.destroy();
  });
});

/** The gRPC status and message of a call, on a connection without a client's retries and circuit breaker. */
async function statusOf(session, method, type, request) {
  const stream = stalledCall(session, method, type, request).resume();
  const [headers] = await once(stream, 'response');
  const [trailers] = 'grpc-status' in headers ? [headers] : await once(stream, 'trailers');
  return `${trailers['grpc-status']} ${trailers['grpc-message'] ?? 'OK'}`;
}

it('refuses requests beyond the budget, and takes them again afterwards', async () => {
  await using cluster = await startCluster(1, { maxBufferedBytes: 2 * MiB });
  const [{ client, node, url }] = cluster.members;
  await client.put('first').value('1');
  const session = connect(url);
  const put = () => statusOf(session, 'KV/Put', 'PutRequest', { key: bytes('k'), value: Buffer.alloc(400_000, 0xfe) });
  // The node is given the first command only when the second has been refused.
  const refusals = [];
  const { sessionCalls } = node;
  const apply = sessionCalls.apply.bind(sessionCalls);
  const held = vi.spyOn(sessionCalls, 'apply').mockImplementation(async (command, ...rest) => {
    if (command.original.request?.request?.op === 'put' && refusals.length === 0) refusals.push(await put());
    return apply(command, ...rest);
  });
  expect([await put(), refusals]).toEqual(['0 OK', ['8 etcdserver: too many requests']]);
  held.mockRestore();
  expect(await put()).toBe('0 OK');
  session.destroy();
});

it('drops only the large response to a write whose connection has no room, and says that it timed out', async () => {
  await using cluster = await startCluster(1, { maxBufferedBytes: 2 * MiB });
  const [{ client, kv, url }] = cluster.members;
  await client.put('large').value(Buffer.alloc(1.2 * MiB, 0xfe));
  await client.put('medium').value(Buffer.alloc(20_000, 0xfe));
  const session = connect(url).on('error', () => {});
  const unread = stalledCall(session, 'KV/Range', 'RangeRequest', { key: bytes('large') });
  await once(unread, 'response');
  const [small, large] = ['small', 'medium'].map((key) =>
    statusOf(session, 'KV/Put', 'PutRequest', { key: bytes(key), value: bytes('1'), prev_kv: true }),
  );
  expect(await large).toBe('14 etcdserver: request timed out');
  unread.resume();
  expect([await small, (await kv.get('medium')).value]).toEqual(['0 OK', 1]);
  session.destroy();
});

it('refuses a nested transaction with too many items before it is decoded', async () => {
  await using cluster = await startCluster(1);
  const session = connect(cluster.members[0].url);
  const field = (tag, content) => Buffer.from(protobuf.Writer.create().uint32(tag).bytes(content).finish());
  // An operation whose transaction has 30,001 empty comparisons. The decoder would fail at the last byte.
  const nested = field(0x22, Buffer.from(`${'0a00'.repeat(30_001)}0f`, 'hex'));
  for (const branch of [0x12, 0x1a]) {
    const status = await statusOf(session, 'KV/Txn', 'TxnRequest', field(branch, nested));
    expect(status).toBe('3 etcdserver: too many operations in txn request');
  }
  session.destroy();
});

it('limits watchers, streams and connections', async () => {
  await using cluster = await startCluster(1, { maxWatchers: 6, maxStreams: 7, maxConnections: 2 });
  const [{ url }] = cluster.members;
  using watch = await rawWatch(url);
  for (const key of 'abc') watch.stream.write({ create_request: { key: bytes(key) } });
  await eventually(() => expect(watch.responses.map(({ canceled }) => canceled)).toEqual([false, false, true]));
  expect(watch.responses[2].cancel_reason).toContain('limit of 6 watchers');
  watch.stream.write({ cancel_request: { watch_id: 0 } });
  watch.stream.write({ create_request: { key: bytes('c') } });
  await eventually(() => expect(watch.responses[4]).toMatchObject({ created: true, canceled: false }));

  const session = connect(url);
  expect((await once(session, 'remoteSettings'))[0].maxConcurrentStreams).toBe(7);
  expect((await once(stalledCall(session, 'Watch/Watch', 'Empty', {}), 'response'))[0]['grpc-status']).toBe('8');
  const third = connect(url).on('error', () => {});
  await new Promise((resolve) => third.once('close', resolve));
  session.destroy();
});

it("answers a write beyond the quota or the meter with etcd's kind of error", async () => {
  await using cluster = await startCluster(1);
  const [{ url, kv }] = cluster.members;
  await kv.txn({ then: times(200, (i) => ({ type: 'set', key: `k${i}`, value: i })) });
  await kv.setLimits({ quotaBytes: 1_000, maxKeysVisited: 100 });
  const session = connect(url);
  expect(await statusOf(session, 'KV/Put', 'PutRequest', { key: bytes('new') })).toBe(
    '8 etcdserver: mvcc: database space exceeded',
  );
  const all = { key: bytes('k'), range_end: bytes('l') };
  expect(await statusOf(session, 'KV/DeleteRange', 'DeleteRangeRequest', all)).toContain(
    '8 etcdserver: the request would visit',
  );
  session.destroy();
});
