/** What the node does for each message of the client protocol: roles, options, flow control and limits. */

import { once } from 'node:events';
import { release15 } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import { accessControl, tokenAuthenticator } from '@raft/security';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { times } from '../../../tooling/vitest/lists.ts';
import { startCluster } from './support/cluster.js';

const watchOf = (id, fields = {}) => ['watch', id, ['all'], { from: 1, progressIntervalMs: 0, credit: 1, ...fields }];
const readOf = (id, fields = {}) => ['read', id, 9_000, ['k'], fields];
const applyOf = (id, ...fields) => ['apply', id, id, 9_000, [{ payload: { key: 'k', value: id } }], ...fields];
const errorOf = (id, code) => ['error', id, expect.objectContaining({ code })];

/** A connection without the client's logic. Rejects with the HTTP status if the handshake fails. */
async function open({ server, node }, token = undefined) {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const ws = new WebSocket(`${server.url}/client`, ['other', 'raft-client.v1'], { headers }).on('error', () => {});
  onTestFinished(() => ws.terminate());
  const received = [];
  const statuses = [];
  ws.on('message', (data) => {
    for (const message of JSON.parse(String(data))) (message[0] === 'status' ? statuses : received).push(message);
  });
  await new Promise((resolve, reject) => {
    ws.on('message', resolve).on('unexpected-response', (_, response) => reject(response.resume().statusCode));
  });
  const send = (...messages) => ws.send(JSON.stringify([['session', 's', 0, node.term], ...messages]));
  /** Resolves with the next `count` messages other than statuses. */
  const next = (count = 1) =>
    eventually(() => expect(received.length).toBeGreaterThanOrEqual(count)).then(() => received.splice(0, count));
  /** Resolves with all messages that came before the response to a new request. */
  const drain = async () => {
    send(['index', 0]);
    await eventually(() => expect(received.at(-1)?.[0]).toBe('index'));
    return received.splice(0).slice(0, -1);
  };
  return { ws, statuses, send, next, drain };
}

/** Makes every watch of the node give the batches of `batchAt` at once, and counts the open ones. */
function endlessWatches(node, batchAt = (index) => ({ events: [index], index })) {
  const watches = { open: 0 };
  vi.spyOn(node, 'watch').mockImplementation((_, { from }) => {
    let index = from;
    watches.open++;
    return { next: async () => ({ value: await batchAt(index++) }), return: async () => void watches.open-- };
  });
  return watches;
}

describe('roles', () => {
  const tokens = ['read', 'write', 'admin'].map((role) => ({ token: `${role}-token`, role, name: role }));
  async function secured() {
    const authenticator = tokenAuthenticator({ tokens });
    const cluster = await startCluster(['a'], { access: accessControl({ authenticator }) });
    return Object.assign(cluster, { authenticator, watches: endlessWatches(cluster.leader.node) });
  }

  it.each(tokens)('$role may read and watch, and apply only if it is not read', async ({ token, role }) => {
    await using cluster = await secured();
    await expect(open(cluster.leader)).rejects.toBe(401);
    const { send, next } = await open(cluster.leader, token);
    const outcome = (id) => (role === 'read' ? errorOf(id, 'RAFT_FORBIDDEN') : expect.arrayContaining(['result', id]));
    for (const [message, expected] of [
      [applyOf(1), outcome(1)],
      [applyOf(2, { urgent: true }), outcome(2)],
      [readOf(3), ['result', 3, expect.any(Number), 0, [role === 'read' ? null : 2]]],
      [watchOf(4), ['batch', 4, 1, [[1]]]],
    ]) {
      send(message);
      expect(await next()).toEqual([expected]);
    }
  });

  it.each([
    ['a read', [['ping'], readOf(1)]],
    ['a watch', [watchOf(1)]],
    ['a command', [applyOf(1)]],
    ['an urgent command', [applyOf(1, { urgent: true })]],
    ['silence', []],
  ])('a revoked token ends the connection and its watches at %s', async (_, messages) => {
    await using cluster = await secured();
    const { send, next } = await open(cluster.leader, 'write-token');
    send(watchOf(9));
    await next();
    const { node } = cluster.leader;
    const apply = vi.spyOn(node, 'apply');
    const read = vi.spyOn(node, 'read');
    cluster.authenticator.replace({ apiKey: 'new-token' });
    send(...messages);
    expect(await next()).toMatchObject([['closing', { code: 'RAFT_UNAUTHENTICATED' }]]);
    const calls = [apply, read, node.watch].map(({ mock }) => mock.calls.length);
    expect([calls, cluster.watches.open]).toEqual([[0, 0, 1], 0]);
  });
});

it('a read has the consistency that was asked for; only a lease read on a follower becomes linearizable', async () => {
  await using cluster = await startCluster(['a']);
  const { node } = cluster.leader;
  const { send, next } = await open(cluster.leader);
  const read = vi.spyOn(node, 'read').mockResolvedValue({ value: undefined, index: 7 });
  for (const isLeader of [true, false]) {
    vi.spyOn(node, 'isLeader', 'get').mockReturnValue(isLeader);
    for (const consistency of [undefined, 'linearizable', 'lease', 'bounded', 'local']) {
      send(readOf(1, { consistency, minIndex: 5, maxStalenessMs: 6 }));
      expect(await next()).toEqual([['result', 1, 7, 0, []]]);
      const { signal: _, gate: __, ...options } = read.mock.lastCall[1];
      const served = consistency === 'lease' && !isLeader ? 'linearizable' : consistency;
      expect(options).toEqual({ consistency: served, minIndex: 5, maxStalenessMs: 6, timeoutMs: 9_000 });
    }
  }
});

it('commands reach the node in order, with their session, term and options, and urgent ones first', async () => {
  await using cluster = await startCluster(['a']);
  const { node } = cluster.leader;
  const { ws, send, next } = await open(cluster.leader);
  const apply = vi.spyOn(node, 'apply').mockResolvedValue({ value: 'done', index: 7, term: 3 });
  const fields = { term: 9, forward: false, trace: 't', requestId: 'r' };
  send(applyOf(1), ['session', 'other', 1, 4, true], applyOf(2, fields), applyOf(3, { urgent: true }));
  expect(await next(3)).toEqual([3, 1, 2].map((id) => ['result', id, 7, 3, ['done']]));
  const other = { id: 'other', acknowledged: 1, inOrder: true };
  expect(apply.mock.calls.map(([, options]) => options)).toMatchObject([
    { session: { ...other, sequence: 3 }, term: 4, urgent: true },
    { session: { id: 's', sequence: 1, acknowledged: 0, inOrder: false }, term: node.term, timeoutMs: 9_000 },
    { session: { ...other, sequence: 2 }, ...fields },
  ]);
  ws.terminate();
  await eventually(() => expect(apply.mock.lastCall[1].signal.aborted).toBe(true));
});

it('a small frame does not overtake large ones that wait to be parsed', async () => {
  await using cluster = await startCluster(['a']);
  const { send, next } = await open(cluster.leader);
  const apply = vi.spyOn(cluster.leader.node, 'apply').mockResolvedValue({ value: 0, index: 1, term: 1 });
  // Each command seems to take 20 ms, so the next frame has to wait for its turn.
  const now = performance.now.bind(performance);
  vi.spyOn(performance, 'now').mockImplementation(() => now() + 20 * apply.mock.calls.length);
  for (const id of [1, 2, 3, 4]) send(applyOf(id).with(4, ['x'.repeat(id < 4 ? 10_000 : 1)]));
  expect(await next(4)).toMatchObject([1, 2, 3, 4].map((id) => ['result', id, 1, 1, [0]]));
  expect(apply.mock.calls.map(([, { session }]) => session.sequence)).toEqual([1, 2, 3, 4]);
});

it('the status describes the node, names no leader without a quorum, and follows a ping', async () => {
  await using cluster = await startCluster(['a'], { maxBodyBytes: 5_000 });
  const { node } = cluster.leader;
  const index = await node.barrier();
  const { statuses, send, next } = await open(cluster.leader);
  const identity = { nodeId: 'a', clusterId: node.clusterId, clusterUuid: expect.stringMatching(/./) };
  const rest = {
    service: expect.objectContaining({ role: 'leader' }),
    members: 1,
    takesBytes: true,
    urls: ['http://a.test/consensus'],
    maxFrameBytes: 5_000,
    frameSetting: 'admin_api.max_body_size',
    maxCommandBytes: 1_048_576,
    release: release15.number,
  };
  expect(statuses[0]).toEqual(['status', { ...identity, term: node.term, leader: 'a', index, ...rest }]);
  send(['index', 1]);
  expect(await next()).toEqual([['index', 1, index]]);
  const info = { ...node.clusterInfo(), hasQuorum: false, restoredIndex: 900 };
  vi.spyOn(node, 'clusterInfo').mockReturnValue(info);
  send(['ping'], ['index', 2]);
  expect(await next()).toEqual([['index', 2, 900]]);
  expect(statuses.at(-1)).toMatchObject(['status', { leader: null, restoredIndex: 900 }]);
});

it('a client is told when the leader changes, and when the node or the server stops', async () => {
  await using cluster = await startCluster(['a', 'b']);
  const { leader, follower } = cluster;
  const first = await open(leader);
  const second = await open(follower);
  await leader.node.transferLeadership();
  await eventually(() => expect(first.statuses.at(-1)[1].leader).toBe(follower.node.nodeId));
  await Promise.all([leader.node.stop({ graceful: false }), follower.server.stop()]);
  for (const { next } of [first, second]) expect(await next()).toMatchObject([['closing', { code: 'RAFT_STOPPED' }]]);
  await expect(open(leader)).rejects.toBe(503);
});

describe('a watch', () => {
  it('gets one batch per credit, at most 16 at once, and none after it is cancelled', async () => {
    await using cluster = await startCluster(['a']);
    const watches = endlessWatches(cluster.leader.node);
    const { send, next, drain } = await open(cluster.leader);
    const indexes = async (count) => [...(await next(count)), ...(await drain())].map(([, , index]) => index);
    send(watchOf(1, { from: 5, credit: 2 }));
    expect(await indexes(2)).toEqual([5, 6]);
    send(['credit', 1, 100]);
    expect(await indexes(16)).toEqual(times(16, (i) => 7 + i));
    send(['cancel', 1], ['cancel', 1], ['credit', 1, 1]);
    expect([await indexes(0), watches.open]).toEqual([[], 0]);
  });

  it('counts towards the limit of all connections until it ends in any way', async () => {
    await using cluster = await startCluster(['a'], { maxClientWatches: 1, maxClientConnections: 2 });
    const endings = {
      2: () => Promise.reject(new RaftError('RAFT_COMPACTED', 'gone')),
      3: () => ({ events: [1n], index: 3 }),
    };
    const watches = endlessWatches(cluster.leader.node, (index) => endings[index]?.() ?? { events: [], index });
    const one = await open(cluster.leader);
    const other = await open(cluster.leader);
    for (const [{ send, next }, messages, expected] of [
      [one, [watchOf(1, { from: 2 })], errorOf(1, 'RAFT_COMPACTED')],
      [one, [watchOf(1, { from: 3 })], errorOf(1, 'RAFT_INVALID_COMMAND')],
      [one, [watchOf(1)], ['batch', 1, 1, [[]]]],
      [one, [watchOf(1)], errorOf(1, 'RAFT_VALIDATION')],
      [other, [watchOf(1)], errorOf(1, 'RAFT_OVERLOADED')],
      [one, [['cancel', 1], watchOf(2)], ['batch', 2, 1, [[]]]],
    ]) {
      send(...messages);
      expect(await next()).toEqual([expected]);
    }
    one.ws.terminate();
    await eventually(() => expect(watches.open).toBe(0));
    const third = await open(cluster.leader);
    third.send(watchOf(1));
    expect(await third.next()).toEqual([['batch', 1, 1, [[]]]]);
  });
});

it('a connection may have 8,192 pending calls, and each result or error makes room', async () => {
  await using cluster = await startCluster(['a']);
  const { send, next, drain } = await open(cluster.leader);
  const pending = [];
  cluster.leader.node.read = () => new Promise((resolve, reject) => pending.push({ resolve, reject }));
  send(...times(8_193, readOf));
  expect(await next()).toEqual([errorOf(8_192, 'RAFT_OVERLOADED')]);
  pending[0].resolve({ value: 1, index: 1 });
  // Details that are not JSON are left out.
  pending[1].reject(new RaftError('RAFT_STALE_READ', 'no', { details: { by: 1n } }));
  expect(await next(2)).toEqual([['result', 0, 1, 0, [1]], errorOf(1, 'RAFT_STALE_READ')]);
  send(...times(3, readOf));
  expect([await next(), await drain()]).toEqual([[errorOf(2, 'RAFT_OVERLOADED')], []]);
});

it('a connection is closed after a minute without a frame', async () => {
  await using cluster = await startCluster(['a']);
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const { ws, drain } = await open(cluster.leader);
  for (const _ of [1, 2]) {
    vi.advanceTimersByTime(60_000);
    await drain();
  }
  vi.advanceTimersByTime(61_000);
  expect((await once(ws, 'close'))[0]).toBe(1_006);
});

it('a message with any field of the wrong type closes the connection, and nothing of its frame is done', async () => {
  await using cluster = await startCluster(['a']);
  const read = vi.spyOn(cluster.leader.node, 'read');
  const valid = [
    ['session', 's', 0, 1],
    applyOf(1),
    readOf(1),
    watchOf(1),
    ['credit', 1, 1],
    ['cancel', 1],
    ['index', 1],
  ];
  const malformed = [
    {},
    ...valid.flatMap((message) => message.map((value, at) => message.with(at, typeof value === 'object' ? null : -1))),
    ['credit', 1, 0.5],
    ...['term', 'forward', 'trace', 'requestId', 'urgent'].map((name) => applyOf(1, { [name]: -1 })),
    applyOf(1, 'fields'),
    ...['from', 'progressIntervalMs', 'credit'].map((name) => watchOf(1, { [name]: '1' })),
  ];
  for (const message of malformed) {
    const { send, next } = await open(cluster.leader);
    send(readOf(9), message);
    send(readOf(10));
    expect(await next(), JSON.stringify(message)).toMatchObject([['closing', { code: 'RAFT_VALIDATION' }]]);
  }
  expect(read).not.toHaveBeenCalled();
});
