import { createServer } from 'node:http';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  addLeaderHeader,
  type ConsistencyLevel,
  consensusHeaders,
  consistency,
  type Middleware,
  readYourWrites,
  rejectCrossSite,
  requireLeader,
  requireQuorum,
} from '../src/index.js';
import { Cluster, portOf } from './support/cluster.js';

let cluster: Cluster;
beforeAll(async () => {
  cluster = await Cluster.start();
});
afterAll(() => cluster[Symbol.asyncDispose]());

interface Outcome {
  readonly response: Response | undefined;
  readonly headers: Headers;
}

async function run(middleware: Middleware, path = '/things?a=1', init?: RequestInit): Promise<Outcome> {
  const changes: ((headers: Headers) => void)[] = [];
  const request = new Request(`http://here${path}`, init);
  const response = await middleware(request, { onResponse: (change) => changes.push(change) });
  const headers = new Headers();
  for (const change of changes) change(headers);
  return { response, headers };
}

async function problem({ response }: Outcome): Promise<Record<string, unknown>> {
  expect(response?.headers.get('content-type')).toBe('application/problem+json');
  return (await response?.json()) as Record<string, unknown>;
}

const urlOf = ({ id }: { readonly id: string }): string => `http://${id}.test:8080`;

describe('requireLeader', () => {
  it('lets everything through on the leader', async () => {
    expect((await run(requireLeader(cluster.leader.node))).response).toBeUndefined();
  });

  it('names the leader and its URL elsewhere', async () => {
    const outcome = await run(requireLeader(cluster.follower.node, { urlOf }));
    const leader = cluster.leader.node.nodeId;
    const leaderUrl = `http://${leader}.test:8080`;
    expect(await problem(outcome)).toMatchObject({
      status: 503,
      code: 'RAFT_NOT_LEADER',
      retryable: true,
      leader,
      leaderUrl,
    });
    expect(outcome.response?.headers.get('retry-after')).toBe('1');
  });

  it('redirects to the raft port: they go to the same path and query where the leader serves HTTP', async () => {
    const { response } = await run(requireLeader(cluster.follower.node, { mode: 'redirect', urlOf }), '/a/b?c=d%20e');
    expect(response?.status).toBe(307);
    expect(response?.headers.get('location')).toBe(`http://${cluster.leader.node.nodeId}.test:8080/a/b?c=d%20e`);
  });

  it('goes to the leader whatever host the path seems to name', async () => {
    const { response } = await run(requireLeader(cluster.follower.node, { mode: 'redirect', urlOf }), '//evil.test/a');
    expect(response?.headers.get('location')).toBe(`http://${cluster.leader.node.nodeId}.test:8080//evil.test/a`);
  });

  it('has no URL if urlOf returns a promise, whose rejection is handled', async () => {
    const options = { mode: 'redirect', urlOf: () => Promise.reject(new Error('no registry')) };
    expect(await problem(await run(requireLeader(cluster.follower.node, options)))).toMatchObject({ leaderUrl: null });
  });

  it('does not forward a request twice', async () => {
    const init = { headers: { 'x-raft-forwarded-by': 'z' } };
    const outcome = await run(requireLeader(cluster.follower.node, { mode: 'forward', urlOf }), '/', init);
    expect(await problem(outcome)).toMatchObject({ code: 'RAFT_NOT_LEADER' });
  });

  it('passes on body and headers, but not those of the connection, and answers when the leader dies', async () => {
    const seen: { headers?: object; body?: string } = {};
    const server = createServer(async (request, response) => {
      if (request.url === '/dies') {
        request.socket.destroy();
        return;
      }
      const chunks: Buffer[] = [];
      for await (const chunk of request) chunks.push(chunk as Buffer);
      Object.assign(seen, { headers: request.headers, body: Buffer.concat(chunks).toString() });
      response.writeHead(201, { 'x-from': 'leader', 'keep-alive': 'timeout=9' }).end('made');
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const here = `http://127.0.0.1:${portOf(server.address())}`;
    const forwarding = requireLeader(cluster.follower.node, { mode: 'forward', urlOf: () => here });
    const init = { method: 'POST', body: 'text', headers: { 'x-mine': '1', te: 'trailers' } };
    const { response } = await run(forwarding, '/things', init);
    expect([response?.status, await response?.text(), response?.headers.get('x-from')]).toEqual([
      201,
      'made',
      'leader',
    ]);
    expect(response?.headers.get('keep-alive')).toBeNull();
    expect(seen).toMatchObject({
      body: 'text',
      headers: { 'x-mine': '1', 'x-raft-forwarded-by': cluster.follower.node.nodeId },
    });
    expect(seen.headers).not.toHaveProperty('te');
    const lost = await problem(await run(forwarding, '/dies', init));
    expect(lost).toMatchObject({ code: 'RAFT_CONNECTION_FAILED', indeterminate: true, retryable: false });
    expect(await problem(await run(forwarding, '/dies'))).toMatchObject({ indeterminate: false, retryable: true });
    server.close();
    server.closeAllConnections();
  });
});

describe('consistency', () => {
  const levels = ['strong', 'linearizable', 'bounded', 'bounded-staleness', 'weak', 'eventual'] as ConsistencyLevel[];
  it.each(levels)('%s is met before the application reads', async (level) => {
    const { value, index } = await cluster.leader.node.apply(1);
    const { follower } = cluster;
    expect((await run(consistency(follower.node, level, { maxStalenessMs: 0 }))).response).toBeUndefined();
    if (level === 'weak' || level === 'eventual') return;
    expect(follower.machine.query()).toBe(value);
    expect(follower.node.stats().lastApplied).toBeGreaterThanOrEqual(index);
  });

  it('can be chosen by header or query, and rejects unknown levels', async () => {
    const strict = consistency(cluster.follower.node);
    expect((await run(strict, '/?consistency=weak')).response).toBeUndefined();
    const odd = await problem(await run(strict, '/?consistency=sometimes'));
    expect(odd).toMatchObject({ status: 400, detail: expect.stringContaining('linearizable') });
    const init = { headers: { 'x-consistency-level': 'bounded', 'x-max-staleness': 'soon' } };
    expect(await problem(await run(strict, '/', init))).toMatchObject({ status: 400 });
  });
});

it('a client sees its own writes on another node when it sends the index back', async () => {
  const { index } = await cluster.leader.node.apply(1);
  const { follower } = cluster;
  const outcome = await run(readYourWrites(follower.node), '/', { headers: { 'x-consensus-index': String(index) } });
  expect(outcome.response).toBeUndefined();
  expect(Number(outcome.headers.get('x-consensus-index'))).toBeGreaterThanOrEqual(index);
  const far = { headers: { 'x-consensus-index': '99999999' } };
  expect(await problem(await run(readYourWrites(follower.node, { timeoutMs: 20 }), '/', far))).toMatchObject({
    status: 504,
  });
  const odd = { headers: { 'x-consensus-index': '-1' } };
  expect(await problem(await run(readYourWrites(follower.node), '/', odd))).toMatchObject({ status: 400 });
});

it("keeps the leader's index in a forwarded response", async () => {
  const changes: ((headers: Headers) => void)[] = [];
  await readYourWrites(cluster.follower.node)(new Request('http://here/'), { onResponse: (one) => changes.push(one) });
  const headers = new Headers({ 'x-consensus-index': '1000000' });
  for (const change of changes) change(headers);
  expect(headers.get('x-consensus-index')).toBe('1000000');
});

it('names the leader in headers', async () => {
  const { headers } = await run(addLeaderHeader(cluster.leader.node));
  expect(Object.fromEntries(headers)).toEqual({
    'x-consensus-leader': 'true',
    'x-consensus-leader-id': cluster.leader.node.nodeId,
  });
});

it('rejects without a quorum, and without a leader', async () => {
  await using lonely = await Cluster.start();
  const { leader } = lonely;
  expect((await run(requireQuorum(leader.node))).response).toBeUndefined();
  const others = lonely.members.filter((member) => member !== leader);
  await Promise.all(others.map(({ node }) => node.stop({ graceful: false })));
  await expect.poll(() => leader.node.clusterInfo().hasQuorum, { timeout: 20_000 }).toBe(false);
  expect(await problem(await run(requireQuorum(leader.node)))).toMatchObject({ status: 503, code: 'RAFT_NO_QUORUM' });
  await expect.poll(() => leader.node.leader, { timeout: 20_000 }).toBeNull();
  const modes = ['reject', 'redirect', 'forward'] as const;
  for (const mode of modes) {
    expect(await problem(await run(requireLeader(leader.node, { mode })))).toMatchObject({ code: 'RAFT_NO_LEADER' });
  }
});

it.each([
  ['linearizable', '/?consistency=weak', {}, { consistency: 'linearizable' }],
  ['strong', '/', { 'x-consistency-level': 'Bounded' }, { consistency: 'linearizable' }],
  ['bounded', '/?consistency=local', { 'x-max-staleness': '99999' }, { consistency: 'bounded', maxStalenessMs: 5_000 }],
  ['bounded', '/', { 'x-max-staleness': '10' }, { consistency: 'bounded', maxStalenessMs: 10 }],
  ['bounded', '/?consistency=strong', {}, { consistency: 'linearizable' }],
  [undefined, '/?consistency=weak', {}, { consistency: 'local' }],
])('with the minimum %s, a request for %s %j waits for %j', async (minimum, path, headers, expected) => {
  const calls = [];
  const node = { catchUp: async (options) => calls.push(options) };
  await run(consistency(node, 'bounded', { minimum }), path, { headers });
  expect(calls).toMatchObject([expected]);
});

it('a misspelled minimum fails when the route is defined', () => {
  expect(() => consistency(cluster.leader.node, 'local', { minimum: 'linearisable' })).toThrow('unknown consistency');
});

it.each([
  ['zürich 100%', 'zürich 100%'],
  ['東京', '%E6%9D%B1%E4%BA%AC'],
  ['a\r\nb', 'a%0D%0Ab'],
  [' a', '%20a'],
  ['\ud800', '%EF%BF%BD'],
])('the cluster id %j is sent as %s', async (clusterId, expected) => {
  const node = { nodeId: 'a', clusterId, leader: null, stats: () => ({ lastApplied: 0 }) };
  expect((await run(consensusHeaders(node))).headers.get('x-consensus-cluster-id')).toBe(expected);
});

it.each([
  ['POST', {}, undefined],
  ['GET', { 'sec-fetch-site': 'cross-site' }, undefined],
  ['PUT', { origin: 'http://here' }, undefined],
  ['PUT', { origin: 'http://friend', 'sec-fetch-site': 'cross-site' }, undefined],
  ['POST', { origin: 'http://other' }, 403],
  ['POST', { origin: 'null' }, 403],
  ['DELETE', { 'sec-fetch-site': 'same-site' }, 403],
])('rejectCrossSite gives %s with %j the status %s', async (method, headers, status) => {
  expect((await run(rejectCrossSite(['http://friend']), '/', { method, headers })).response?.status).toBe(status);
});
