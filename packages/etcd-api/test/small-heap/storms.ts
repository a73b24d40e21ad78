import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@raft/client';
import { KvClient } from '@raft/kv';
import { times } from '../../../../tooling/vitest/lists.ts';
import { Messages } from '../../src/protocol/messages.ts';

export const text = 'x'.repeat(900_000);
/** Twenty times as large once it is parsed. */
export const junk = times(300_000, () => ({}));

const messages = new Messages();
const bytes = (key) => Buffer.from(key);
const prefix = (key) => ({ key: bytes(`${key}/`), range_end: bytes(`${key}0`) });
const large = (i) => `large/${i % 12}`;
const call = { timeoutMs: 8_000 };

/** Each request ends as 'answered', or as the code of its error. */
const outcomes = (count, request) =>
  Promise.all(
    times(count, (i) =>
      request(i).then(
        () => 'answered',
        (error) => error.code ?? String(error),
      ),
    ),
  );

function native(role, count, request) {
  return async ({ adminPort }, share) => {
    await using remote = await connect({
      endpoints: `127.0.0.1:${adminPort}`,
      token: `${role}-token`,
      pingTimeoutMs: 60_000,
    });
    return await outcomes(Math.ceil(count * share), (i) => request(new KvClient(remote), i, remote));
  };
}

/** Opens watches, and waits until each has the next value of its key. */
function nativeWatches(count, value) {
  return async (place, share) => {
    const write = native('write', 1, (kv) => kv.set('watched', value, call));
    await write(place, 1);
    const watching = native('read', count, async (kv) => {
      const signal = AbortSignal.timeout(10_000);
      for await (const _ of kv.watch({ key: 'watched', signal })) return;
    })(place, share);
    await sleep(1_000);
    return [...(await write(place, 1)), ...(await watching)];
  };
}

function http(role, count, path, body) {
  return ({ adminPort }, share) => {
    const request = { method: 'POST', headers: { authorization: `Bearer ${role}-token` }, body: JSON.stringify(body) };
    return outcomes(Math.ceil(count * share), async () => {
      const response = await fetch(`http://127.0.0.1:${adminPort}/consensus/${path}?timeout=8s`, request);
      if (!response.ok) throw await response.json();
      for await (const _ of response.body);
    }).then((all) => all.map((one) => (one.startsWith('TypeError') ? 'disconnected' : one)));
  };
}

/** Sends each request on a stream of its own. A client that does not read gives up after three seconds. */
function etcd(count, method, type, requestsOf, after = async (_place) => {}) {
  return async (place, share, reads) => {
    const session = connectHttp2(`http://127.0.0.1:${place.etcdPort}`, { maxSessionMemory: 4_000 }).on(
      'error',
      () => {},
    );
    await once(session, 'remoteSettings');
    const encode = messages.encoder(type);
    const frame = Buffer.concat(
      requestsOf().flatMap((request) => {
        const message = encode(request);
        return [Buffer.from(`00${message.length.toString(16).padStart(8, '0')}`, 'hex'), message];
      }),
    );
    const ends = reads && method !== 'Watch/Watch';
    const all = times(Math.ceil(count * share), async () => {
      const stream = session.request({
        ':method': 'POST',
        ':path': `/etcdserverpb.${method}`,
        'content-type': 'application/grpc',
      });
      let status = 'disconnected';
      const note = (headers) => {
        if (headers['grpc-status'] !== undefined) {
          status = headers['grpc-status'] === '0' ? 'answered' : `gRPC ${headers['grpc-status']}`;
        }
      };
      stream
        .on('error', () => {})
        .on('response', note)
        .on('trailers', note)
        .end(frame);
      if (reads) stream.resume();
      await Promise.race([
        new Promise((resolve) => stream.once('close', resolve)),
        sleep(ends ? 15_000 : 3_000, null, { ref: false }),
      ]);
      return status;
    });
    await after(place);
    return await Promise.all(all).finally(() => session.destroy());
  };
}

const range = (count, request) => etcd(count, 'KV/Range', 'RangeRequest', () => [request]);
const txn = (count, request) => etcd(count, 'KV/Txn', 'TxnRequest', () => [request]);
const put = { request_put: { key: bytes('x'), value: bytes('1') } };
const writeWatched = async (place) => {
  await sleep(1_000);
  await native('write', 2, (kv) => kv.set('watched', text, call))(place, 1);
};

/** The most expensive requests that the limits allow, or that come closest, each many times at once. */
export const storms = {
  'gets of a large value': native('read', 1_000, (kv, i) => kv.get(large(i), call)),
  'gets of many small objects': native('read', 40, (_, __, remote) => remote.read({ type: 'get', key: 'junk' }, call)),
  'gets of bytes': native('read', 300, (kv) => kv.get('bytes', call)),
  'full pages': native('read', 100, (kv, i) => kv.range({ prefix: i % 2 ? 'small/' : 'large/', limit: 10_000 }, call)),
  'pages of the past': native('read', 100, (kv) => kv.range({ limit: 10_000, revision: 40 }, call)),
  'large queries that wait': native('read', 40, (_, __, remote) =>
    remote.read({ type: 'count', junk }, { timeoutMs: 2_000, minIndex: 1e9 }),
  ),
  "etcd's lists through the client protocol": native('read', 50, (_, __, remote) => {
    const bounds = { minModified: 0, maxModified: 0, minCreated: 0, maxCreated: 0, keysOnly: false, countOnly: false };
    const request = {
      op: 'range',
      key: 's',
      end: '\0',
      limit: 70_000,
      revision: 0,
      order: 'descending',
      sortBy: 'text',
      ...bounds,
    };
    return remote.read({ type: 'etcd', request }, call);
  }),
  'watches of a large value': nativeWatches(1_000, text),
  'too many watches': nativeWatches(12_000, 1),
  'large writes': native('write', 150, (kv, i) => kv.set(large(i), text, call)),
  'writes of many small objects': native('write', 20, (kv) => kv.set('junk', junk, call)),
  'writes beyond the quota': native('write', 100, (kv, i) => kv.set(`fill/${i}`, `€${text}`, call)),
  'transactions with large results': native('write', 100, (kv) =>
    kv.txn({ then: times(8, (i) => ({ type: 'get', key: large(i) })) }, call),
  ),
  'transactions with many results': native('write', 30, (kv) =>
    kv.txn({ then: times(2, () => ({ type: 'range', prefix: 'small/', limit: 10_000 })) }, call),
  ),
  'transactions that parse': native('write', 4, (kv) =>
    kv.txn({ if: times(1_000, () => ({ key: 'junk', op: '!=', value: [] })) }, call),
  ),
  'deletes that are rolled back': native('write', 5, (kv) =>
    kv.txn(
      {
        then: [
          { type: 'deleteRange', prefix: 'small/' },
          { type: 'increment', key: 'junk' },
        ],
      },
      call,
    ),
  ),
  'reads over HTTP': http('read', 300, 'read', { query: { type: 'get', key: large(0) } }),
  'large bodies over HTTP': http('read', 60, 'read', { query: { type: 'count', junk } }),
  'large results over HTTP': http('write', 100, 'apply', {
    command: { type: 'txn', then: times(8, (i) => ({ type: 'get', key: large(i) })) },
  }),
  "etcd's gets": range(1_000, { key: bytes(large(0)) }),
  "etcd's lists of everything": range(30, { key: bytes('\0'), range_end: bytes('\0') }),
  "etcd's sorted lists": range(20, { ...prefix('small'), sort_order: 2, sort_target: 4, limit: 1 }),
  "etcd's lists in a transaction": txn(20, { success: times(128, () => ({ request_range: prefix('small') })) }),
  "etcd's comparisons": txn(20, {
    compare: times(128, () => ({ ...prefix('small'), result: 3, target: 2 })),
    success: [put],
  }),
  "etcd's empty operations": txn(20, { success: times(400_000, () => ({ request_range: {} })) }),
  "etcd's large writes": etcd(150, 'KV/Put', 'PutRequest', () => [
    { key: bytes('bytes'), value: Buffer.alloc(1_500_000, 0xfe), prev_kv: true },
  ]),
  "etcd's watchers of a large value": etcd(
    10,
    'Watch/Watch',
    'WatchRequest',
    () => times(200, () => ({ create_request: { key: bytes('watched'), prev_kv: true } })),
    writeWatched,
  ),
  "etcd's watchers of the past": etcd(30, 'Watch/Watch', 'WatchRequest', () =>
    times(1_000, () => ({ create_request: { ...prefix('small'), start_revision: 2 } })),
  ),
};
