/** The role, the consistency, the errors and the limits of every method. */
import { once } from 'node:events';
import { connect } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { RaftError } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { isMap } from '@raft/kv/etcd';
import { createAuthority, issueCertificate } from '@raft/security';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { etcdServer } from '../src/index.ts';
import { bytes, rawWatch, startCluster } from './cluster.ts';

/** A field of protobuf that holds a message or bytes, of fewer than 128 bytes. */
const field = (number: number, ...content: number[]) => [(number << 3) | 2, content.length, ...content];
const key = field(1, 107);
const [rangeStep, putStep, deleteStep] = [1, 2, 3].map((number) => field(number, ...key));
const [inSuccess, inFailure] = [2, 3].map((number) => (step: number[]) => field(number, ...step));
const asTxn = (request: number[]) => field(4, ...request);

/** Starts a server, and calls it without a client's retries. A call gives its error, or 'ok' once a response begins. */
async function serve(node, options = {}, tls = undefined) {
  const server = etcdServer(node, { port: 0, host: '127.0.0.1', ...options });
  await server.start();
  const session = connect(server.url, tls);
  onTestFinished(() => {
    session.destroy();
    return server.stop();
  });
  return async (method: string, message: number[] = [], headers = {}) => {
    const path = `/etcdserverpb.${method}`;
    const stream = session.request({
      ':method': 'POST',
      ':path': path,
      'content-type': 'application/grpc',
      ...headers,
    });
    stream.end(Buffer.of(0, 0, 0, 0, message.length, ...message)).resume();
    const [response] = await once(stream, 'response');
    if (response[':status'] !== 200) return response[':status'];
    return 'grpc-status' in response ? `${response['grpc-status']} ${response['grpc-message']}` : 'ok';
  };
}

it('each method needs its role, and a call that is denied writes nothing', async () => {
  const methods = {
    read: [
      ['KV/Range', key],
      ['KV/Txn', [...inSuccess(rangeStep), ...inFailure(asTxn(inSuccess(rangeStep)))]],
      ['Watch/Watch', field(1, ...key)],
      ...['Lease/LeaseTimeToLive', 'Lease/LeaseLeases'].map((name) => [name]),
      ...['Cluster/MemberList', 'Maintenance/Status', 'Maintenance/Alarm'].map((name) => [name]),
    ],
    write: [
      ['KV/Put', key],
      ['KV/DeleteRange', key],
      ...[putStep, deleteStep, asTxn(inSuccess(putStep)), asTxn(inFailure(putStep))].flatMap((step) => [
        ['KV/Txn', [...inSuccess(rangeStep), ...inSuccess(step)]],
        ['KV/Txn', [...inFailure(rangeStep), ...inFailure(step)]],
      ]),
      ['KV/Compact', [8, 1]],
      ...['Grant', 'KeepAlive', 'Revoke'].map((name) => [`Lease/Lease${name}`, name === 'Grant' ? [16, 7] : [8, 7]]),
    ],
  };
  await using cluster = await startCluster(1);
  const [{ node, machine, client }] = cluster.members;
  await client.get('started');
  const authority = await createAuthority({ keyBits: 2048 });
  // This certificate names no role, so it has the default one.
  const tls = await issueCertificate({ authority, nodeId: 'n0', hosts: ['127.0.0.1'] });
  for (const [defaultRole, allowed] of [
    [undefined, []],
    ['read', ['read']],
    ['write', ['read', 'write']],
  ]) {
    const call = await serve(node, { tls: { current: tls, onChange: () => () => {} }, defaultRole }, tls);
    const digest = machine.digest();
    for (const [role, calls] of Object.entries(methods)) {
      const expected = allowed.includes(role) ? 'ok' : '7 etcdserver: permission denied';
      for (const [method, message] of calls) {
        expect(await call(method, message), `${defaultRole}: ${method}`).toBe(expected);
      }
    }
    expect(machine.digest() === digest).toBe(defaultRole !== 'write');
  }
  const withoutClientCertificates = await serve(node, { tls: { cert: tls.cert, key: tls.key } }, { ca: tls.ca });
  expect(await withoutClientCertificates('KV/Put', key)).toBe('ok');
  expect(() => etcdServer(node, { tls, defaultRole: 'owner' })).toThrow('defaultRole must be one of');
});

it('a member that is cut off answers only the reads that may be stale, and the others once it is current', async () => {
  await using cluster = await startCluster(3);
  await Promise.all(cluster.members.map(({ client }) => client.get('started')));
  const { node, client } = cluster.members.find((member) => !member.node.isLeader);
  cluster.network.isolate(node.nodeId);
  const current = cluster.members.find((member) => member.node.isLeader).client;
  const { ID } = await current.leaseClient.leaseGrant({ TTL: 60 });
  await current.kv.put({ key: bytes('k'), lease: ID });
  const [strict, stale] = [false, true].map((serializable) => ({ request_range: { key: bytes('k'), serializable } }));
  const compare = [{ key: bytes('k'), target: 'Version', result: 'Equal', version: 1 }];
  const revisionOf = async (call) => Number((await call).header.revision);
  const linearizable = [
    client.kv.range(strict.request_range),
    client.kv.txn({ success: [strict] }),
    client.kv.txn({ compare, success: [stale, strict], failure: [stale] }),
    client.kv.txn({ compare, success: [stale], failure: [strict] }),
    client.kv.txn({ success: [{ request_txn: { success: [stale] } }] }),
    client.leaseClient.leaseLeases(),
    client.leaseClient.leaseTimeToLive({ ID }),
  ].map(revisionOf);
  const members = vi.fn();
  // The client's schema lacks the field `linearizable`.
  const listed = (await serve(node))('Cluster/MemberList', [8, 1]).then(members);
  const local = [
    client.kv.range(stale.request_range),
    client.kv.txn({ compare, success: [stale], failure: [stale] }),
    client.maintenance.status(),
    client.maintenance.alarm({ action: 'Get' }),
  ].map(revisionOf);
  expect(await Promise.all(local)).toEqual([1, 1, 1, 1]);
  expect((await client.cluster.memberList({})).members).toHaveLength(3);
  await sleep(50);
  expect(members).not.toHaveBeenCalled();
  cluster.network.heal();
  expect(await Promise.all(linearizable)).toEqual(Array(7).fill(2));
  await listed;
  expect(members).toHaveBeenCalledWith('ok');
});

it('each member lists all with their URLs, and reports the leader, the term and its indexes', async () => {
  await using cluster = await startCluster(2);
  const expected = cluster.members.map(({ node, url }, i) => ({
    name: node.nodeId,
    peerURLs: [`raft://memory:${i + 1}`],
    clientURLs: [url],
    isLearner: false,
  }));
  for (const { node, client, machine } of cluster.members) {
    await eventually(async () => expect((await client.cluster.memberList({})).members).toMatchObject(expected));
    const index = String(await node.barrier());
    await machine.restore(machine.snapshot(), { index: Number(index) });
    expect((await client.cluster.memberList({})).members).toMatchObject(expected);
    const ids = Object.fromEntries((await client.cluster.memberList({})).members.map(({ name, ID }) => [name, ID]));
    expect(ids.n0).not.toBe(ids.n1);
    expect(await client.maintenance.status()).toMatchObject({
      header: { member_id: ids[node.nodeId], raft_term: String(node.term) },
      version: '3.5.24',
      leader: ids[node.leader],
      raftTerm: String(node.term),
      raftIndex: index,
      raftAppliedIndex: index,
      dbSize: '1',
      isLearner: false,
    });
  }
});

describe('a lease', () => {
  it('lasts at least two seconds, is renewed in the order of the requests, and is one with the native ones', async () => {
    await using cluster = await startCluster(1);
    const [{ client, kv }] = cluster.members;
    const [least, minute] = await Promise.all([1, 60].map((TTL) => client.leaseClient.leaseGrant({ TTL })));
    expect([least.TTL, (await kv.timeToLive(minute.ID)).ttlMs]).toEqual(['2', 60_000]);
    await sleep(5);
    expect(Number((await client.leaseClient.leaseTimeToLive(minute)).TTL)).toSatisfy((left) => left < 60 && left > 9);
    const stream = await client.leaseClient.leaseKeepAlive();
    const renewals = [];
    stream.on('data', ({ ID, TTL }) => renewals.push([ID, TTL]));
    const brief = await kv.grant({ ttlMs: 999 });
    const expected = [
      [brief.id, '1'],
      ['5', '0'],
      [minute.ID, '60'],
    ];
    for (const [ID] of expected) stream.write({ ID });
    await once(stream.end(), 'end');
    expect(renewals).toEqual(expected);
  });

  it('has ended at its deadline, also if its keys are not deleted yet', async () => {
    await using cluster = await startCluster(1);
    const [{ client, kv, machine }] = cluster.members;
    vi.spyOn(machine, 'nextWakeTime').mockReturnValue(undefined);
    await client.get('started');
    await kv.set('k', 1, { ttlMs: 1 });
    const { lease: ID } = await kv.get('k');
    await sleep(5);
    const put = { key: bytes('other'), lease: ID };
    await expect(client.kv.put(put)).rejects.toThrow('lease not found');
    await expect(client.kv.txn({ success: [{ request_put: put }] })).rejects.toThrow('lease not found');
    expect((await client.leaseClient.leaseTimeToLive({ ID })).TTL).toBe('-1');
    const stream = await client.leaseClient.leaseKeepAlive();
    expect(await stream.end({ ID }).toArray()).toMatchObject([{ TTL: '0' }]);
    await expect(client.leaseClient.leaseGrant({ ID, TTL: 60 })).rejects.toThrow('lease already exists');
    await client.leaseClient.leaseRevoke({ ID });
    expect(await kv.count()).toBe(0);
  });

  it('never gets an id that a client has chosen', async () => {
    await using cluster = await startCluster(1);
    const [{ client, kv }] = cluster.members;
    await eventually(async () => expect((await client.cluster.memberList({})).members[0].clientURLs).toHaveLength(1));
    const grant = async (ID = 0) => (await client.leaseClient.leaseGrant({ ID, TTL: 60 })).ID;
    const first = Number(await grant());
    const second = Number(await grant());
    const chosen = await grant(second + 2 * (second - first));
    expect(await grant()).not.toBe(chosen);
    expect((await kv.timeToLive(chosen)).ttlMs).toBe(60_000);
  });
});

describe('a watch stream', () => {
  it('tells the revision only to the watchers that asked for it, and not while one starts in the future', async () => {
    await using cluster = await startCluster(1, { progressIntervalMs: 5 });
    const [{ client, url }] = cluster.members;
    using watch = await rawWatch(url);
    const told = () =>
      watch.responses.filter((one) => !one.created && one.events.length === 0).map((one) => one.watch_id);
    for (const more of [{}, { progress_notify: true }, { progress_notify: true, start_revision: 3 }]) {
      watch.stream.write({ create_request: { key: bytes('k'), ...more } });
    }
    watch.stream.write({ progress_request: {} });
    await eventually(() => expect(told().length).toBeGreaterThan(2));
    expect(new Set(told())).toEqual(new Set(['1']));
    await client.put('other').value('1');
    await eventually(() => expect(new Set(told())).toEqual(new Set(['1', '2', '-1'])));
    expect(told().filter((id) => id === '-1')).toHaveLength(1);
  });

  it('gives a cancelled watcher nothing, splits no revision unasked, and ends when the server stops', async () => {
    await using cluster = await startCluster(1);
    const [{ client, url, server }] = cluster.members;
    for (const name of 'abc') await client.put(name).value(Buffer.alloc(300_000));
    const all = { key: bytes('a'), range_end: bytes('z') };
    using watch = await rawWatch(url);
    watch.stream.write({ create_request: all });
    for (const watch_id of [0, 9]) watch.stream.write({ cancel_request: { watch_id } });
    watch.stream.write({ create_request: { ...all, start_revision: 1, prev_kv: true } });
    await eventually(() => expect(watch.responses).toHaveLength(5));
    await client.kv.deleteRange(all);
    await eventually(() => expect(watch.responses).toHaveLength(6));
    const summary = watch.responses.map(({ watch_id, header, events }) =>
      [watch_id, header.revision, events.length].join(),
    );
    expect(summary).toEqual(['0,4,0', '0,4,0', '1,4,0', '1,3,2', '1,4,1', '1,5,3']);
    await server.stop();
    await eventually(() =>
      expect(watch.responses[6].error).toMatchObject({ code: 14, details: 'etcdserver: server stopped' }),
    );
    await expect(server.start()).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  });

  it('rejects a range that ends where it starts', async () => {
    await using cluster = await startCluster(1);
    using watch = await rawWatch(cluster.members[0].url);
    watch.stream.write({ create_request: { key: bytes('a'), range_end: bytes('a') } });
    const rejection = { canceled: true, cancel_reason: 'mvcc: watcher range is empty' };
    await eventually(() => expect(watch.responses).toMatchObject([rejection]));
  });

  it('reads a long history without a gap or a repeat', async () => {
    await using cluster = await startCluster(1);
    const [{ client, kv, url }] = cluster.members;
    await client.get('started');
    const sets = (length, value) => Array.from({ length }, (_, i) => ({ type: 'set', key: `k${i}`, value }));
    for (let i = 0; i < 12; i++) await kv.txn({ then: sets(900, i) });
    for (let i = 0; i < 4; i++) await kv.txn({ then: sets(2, 'x'.repeat(300_000)) });
    using watch = await rawWatch(url);
    for (const name of ['k1', 'k899']) watch.stream.write({ create_request: { key: bytes(name), start_revision: 1 } });
    watch.stream.write({ progress_request: {} });
    await eventually(() => expect(watch.responses.at(-1).watch_id).toBe('-1'));
    const versions = (id) =>
      watch.responses.flatMap((one) => (one.watch_id === id ? one.events : [])).map(({ kv }) => +kv.version);
    expect([versions('0'), versions('1')]).toEqual([16, 12].map((length) => Array.from({ length }, (_, i) => i + 1)));
  });
});

describe('on one member', async () => {
  const cluster = await startCluster(1);
  const [{ node, client }] = cluster.members;
  await client.get('started');
  afterAll(cluster.stop);

  it.each([
    ['RAFT_OVERLOADED', { indeterminate: true }, '14 etcdserver: request timed out'],
    ['RAFT_OVERLOADED', {}, '8 etcdserver: too many requests'],
    ['RAFT_COMMAND_TOO_LARGE', {}, '3 etcdserver: request is too large'],
    ...['RAFT_NO_LEADER', 'RAFT_NO_QUORUM', 'RAFT_ELECTION_TIMEOUT'].map((code) => [
      code,
      {},
      '14 etcdserver: no leader',
    ]),
    ['RAFT_UNSUPPORTED_VERSION', {}, "14 etcdserver: some members do not support etcd's protocol: upgrade all members"],
    ['RAFT_STOPPED', {}, '14 etcdserver: server stopped'],
    ['RAFT_VALIDATION', { fatal: true }, '14 etcdserver: server stopped'],
    ['RAFT_TIMEOUT', { indeterminate: false, retryable: false }, '14 etcdserver: request timed out'],
    ['RAFT_NOT_LEADER', { retryable: true }, '14 etcdserver: request timed out'],
    ['RAFT_INVALID_COMMAND', {}, '3 5%25 %C3%A9'],
    ['RAFT_COMMAND_REJECTED', {}, '2 RAFT_COMMAND_REJECTED: 5%25 %C3%A9'],
  ])('a write that fails with %s %j is not repeated, and gives %s', async (code, options, expected) => {
    const call = await serve(node, { advertiseUrl: cluster.members[0].url });
    await eventually(async () => expect((await client.cluster.memberList({})).members[0].clientURLs).toHaveLength(1));
    vi.spyOn(Object.getPrototypeOf(node.session()), 'apply').mockRejectedValueOnce(
      new RaftError(code, '5% é', options),
    );
    expect(await call('KV/Put', key)).toBe(expected);
  });

  it.each([
    ['RAFT_NO_LEADER', 'ok'],
    ['RAFT_NOT_STARTED', 'ok'],
    ['RAFT_UNSUPPORTED_VERSION', 'ok'],
    ['RAFT_OVERLOADED', '8 etcdserver: too many requests'],
    ['RAFT_STOPPED', '14 etcdserver: server stopped'],
  ])('a read that fails once with %s gives %s', async (code, expected) => {
    const call = await serve(node, { advertiseUrl: cluster.members[0].url });
    await client.get('after the server has read its URL');
    vi.spyOn(node, 'read').mockRejectedValueOnce(new RaftError(code, 'no'));
    expect(await call('KV/Range', key)).toBe(expected);
  });

  it('only the renewal of a lease goes ahead of other writes', async () => {
    const call = await serve(node, { advertiseUrl: cluster.members[0].url });
    const apply = vi.spyOn(Object.getPrototypeOf(node.session()), 'apply');
    for (const method of ['Lease/LeaseKeepAlive', 'Lease/LeaseRevoke']) await call(method, [8, 7]);
    const urgent = apply.mock.calls.flatMap(([{ request }, options]) => (options?.urgent ? request.request.op : []));
    expect(urgent).toEqual(['keepAlive']);
  });

  it('a read gives up after five seconds', async () => {
    const call = await serve(node, { advertiseUrl: cluster.members[0].url });
    await client.get('after the server has read its URL');
    const read = vi.spyOn(node, 'read').mockRejectedValue(new RaftError('RAFT_NOT_STARTED', 'no'));
    const now = performance.now();
    vi.spyOn(performance, 'now').mockImplementation(() => now + 2_000 * read.mock.calls.length);
    expect([await call('KV/Range', key), read.mock.calls.length]).toEqual(['14 etcdserver: no leader', 3]);
  });

  it('only a call that requires a leader fails for the lack of one, after three seconds', async () => {
    vi.useFakeTimers({ toFake: ['setInterval'] });
    const call = await serve(node, { advertiseUrl: cluster.members[0].url });
    onTestFinished(() => void vi.useRealTimers());
    const leader = vi.spyOn(node, 'leader', 'get');
    const outcomes = [];
    const status = (hasleader) => call('Maintenance/Status', [], { hasleader });
    for (const [id, seconds] of [
      [null, 2],
      ['n0', 1],
      [null, 2],
      [null, 1],
      ['n0', 0],
    ]) {
      leader.mockReturnValue(id);
      vi.advanceTimersByTime(seconds * 1_000);
      outcomes.push(await status('true'));
      expect(await status('false')).toBe('ok');
    }
    expect(outcomes).toEqual(['ok', 'ok', 'ok', '14 etcdserver: no leader', 'ok']);
  });

  it('a range is sorted before it is cut to its limit', async () => {
    for (const [name, value] of ['a3', 'b4', 'c2', 'd1']) await client.put(`sorted/${name}`).value(value);
    const range = { key: bytes('sorted/'), range_end: bytes('sorted0'), limit: 1 };
    const firsts = ['Key', 'Value'].flatMap((sort_target) =>
      ['Ascend', 'Descend'].map((sort_order) => client.kv.range({ ...range, sort_target, sort_order })),
    );
    expect((await Promise.all(firsts)).map(({ kvs }) => String(kvs[0].value))).toEqual(['3', '1', '1', '4']);
  });

  it('a learner is shown as one', async () => {
    const info = node.clusterInfo();
    for (const suffrages of [
      ['learner', 'voter'],
      ['voter', 'learner'],
    ]) {
      const nodes = suffrages.map((suffrage, i) => ({ ...info.nodes[0], id: `n${i}`, suffrage }));
      vi.spyOn(node, 'clusterInfo').mockReturnValue({ ...info, nodes });
      const shown = [...(await client.cluster.memberList({})).members, await client.maintenance.status()];
      expect(shown.map(({ isLearner }) => (isLearner ? 'learner' : 'voter'))).toEqual([...suffrages, suffrages[0]]);
    }
  });

  it('a request is limited by its bytes if it writes, and by its longest lists on each level', async () => {
    const call = await serve(node, { maxRequestBytes: 20, maxTxnOperations: 3 });
    const keyOf = (length) => field(1, ...Array(length).fill(107));
    const [tooLarge, tooMany] = ['request is too large', 'too many operations in txn request'].map(
      (text) => `3 etcdserver: ${text}`,
    );
    const repeated = (count, part) => Array(count).fill(part).flat();
    for (const [method, message, expected] of [
      ...['KV/Put', 'KV/DeleteRange'].flatMap((name) => [
        [name, keyOf(18), 'ok'],
        [name, keyOf(19), tooLarge],
      ]),
      ['KV/Txn', inSuccess(field(2, ...keyOf(14))), 'ok'],
      ['KV/Txn', inSuccess(field(2, ...keyOf(15))), tooLarge],
      ...[inSuccess(rangeStep), inFailure(rangeStep), field(1, ...field(3, 107))].flatMap((part) => [
        ['KV/Txn', repeated(3, part), 'ok'],
        ['KV/Txn', repeated(4, part), tooMany],
        ['KV/Txn', inSuccess(asTxn(repeated(2, part))), 'ok'],
        ['KV/Txn', inSuccess(asTxn(repeated(3, part))), tooMany],
      ]),
    ]) {
      expect(await call(method, message), `${method} ${message}`).toBe(expected);
    }
  });

  it('what is invalid or not offered gets the error for it', async () => {
    const call = await serve(node);
    const duplicate = '3 etcdserver: duplicate key given in txn request';
    const deleteFrom = (first, end) => field(3, ...field(1, first), ...field(2, end));
    const both = (one, other) => [...inSuccess(one), ...inSuccess(other)];
    for (const [method, message, expected] of [
      ['KV/Range', [...key, 40, 3], '3 etcdserver: invalid sort option'],
      ['KV/Range', [...key, 48, 5], '3 etcdserver: invalid sort option'],
      ['KV/Txn', field(1, ...field(3, 107), 8, 4), '3 etcdserver: invalid compare result or target'],
      ['KV/Txn', field(1, ...field(3, 107), 16, 5), '3 etcdserver: invalid compare result or target'],
      ['KV/Txn', inSuccess([]), '3 etcdserver: key not found'],
      ['KV/Txn', both(putStep, deleteFrom(107, 108)), duplicate],
      ['KV/Txn', both(putStep, deleteFrom(106, 107)), 'ok'],
      ...[inSuccess, inFailure].flatMap((branch) => [
        ['KV/Txn', both(putStep, asTxn(branch(putStep))), duplicate],
        ['KV/Txn', both(putStep, asTxn(branch(deleteStep))), duplicate],
      ]),
      ['KV/Txn', inSuccess(asTxn([...inSuccess(putStep), ...inFailure(putStep)])), 'ok'],
      ['Maintenance/Alarm', [8, 1], '12 Raising an alarm is not offered'],
      ['Cluster/MemberAdd', [], '12 /etcdserverpb.Cluster/MemberAdd is not offered'],
    ]) {
      expect(await call(method, message), `${method} ${message}`).toContain(expected);
    }
    expect(await call('KV/Range', key, { 'content-type': 'text/plain' })).toBe(404);
    expect(await call('KV/Range', key, { hasleader: 'true' })).toBe('ok');
  });

  it.each([
    ['port', [0, 65_535], [-1, 65_536, 1.5]],
    ['maxRequestBytes', [1, 2 ** 28], [0, 2 ** 28 + 1]],
    ['maxTxnOperations', [1, 10_000], [0, 10_001]],
    ['progressIntervalMs', [1, 2 ** 31 - 1], [0, 2 ** 31]],
    ['advertiseUrl', ['http://a', 'https://a:1'], ['a:1', 'xhttp://a', 'http://a b']],
    ['host', ['localhost', '::1', '127.0.0.2'], ['0.0.0.0', '::', '127.0.0.1.example', 'my-localhost', '::1:2']],
    ['defaultRole', [undefined], ['read', 'owner']],
  ])('the option %s may be %j, but not %j', (name, accepted, rejected) => {
    for (const value of accepted) etcdServer(node, { [name]: value });
    const invalid = expect.objectContaining({ code: 'RAFT_INVALID_CONFIG' });
    for (const value of rejected) expect(() => etcdServer(node, { [name]: value }), String(value)).toThrow(invalid);
  });

  it('a server for other hosts needs client certificates, or consent', () => {
    expect(() => etcdServer(node, { host: '0.0.0.0', tls: { cert: '', key: '' } })).toThrow('allowUnauthenticated');
    expect(() => etcdServer(node, { host: '0.0.0.0', allowUnauthenticated: true }).url).toThrow('not listening');
  });
});

it('only the map, or a wrapper with its versions and watches, can be served', () => {
  const map = new KvStateMachine();
  const { versionOf, openWatch } = map;
  const others = [
    { versionOf },
    { openWatch },
    ...[() => 1, () => 2, expect.unreachable].map((one) => ({ openWatch, versionOf: one })),
  ];
  expect([map, { versionOf, openWatch }, ...others].map(isMap)).toEqual([true, true, ...others.map(() => false)]);
});
