import { Agent, request } from 'node:http';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type Cluster, startAlone, startCluster } from './support/cluster.js';

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster(['a', 'b', 'c'], { config: () => ({ node_id: 'a' }), maxBodyBytes: 10_000 });
});
afterAll(() => cluster[Symbol.asyncDispose]());

interface Answer {
  readonly status: number;
  readonly headers: Headers;
  // biome-ignore lint/suspicious/noExplicitAny: what a test expects is what says its shape
  readonly body: any;
}

async function ask(method: string, path: string, body?: unknown, of = cluster.follower): Promise<Answer> {
  const sent = body === undefined ? {} : { body: typeof body === 'string' ? body : JSON.stringify(body) };
  const response = await fetch(of.server.url + path, { method, ...sent });
  const text = await response.text();
  const isJson = response.headers.get('content-type')?.includes('json') === true;
  return { status: response.status, headers: response.headers, body: isJson ? JSON.parse(text) : text };
}

describe('status routes', () => {
  it.each([
    '/livez',
    '/readyz',
    '/health',
    '/health/detailed',
    '/status',
    '/leader',
    '/nodes',
    '/nodes/b',
    '/log',
    '/snapshots',
    '/configuration',
    '/config',
    '/why',
    '/openapi.json',
    '/metrics?format=json',
  ])('GET %s answers on every node', async (path) => {
    for (const member of [cluster.follower, cluster.leader]) {
      await expect.poll(async () => (await ask('GET', path, undefined, member)).status).toBe(200);
    }
  });

  it('the probes list their checks when asked, and leave some out', async () => {
    expect((await ask('GET', '/readyz?verbose')).body).toMatch(/\[\+\] leader: . is the leader[\s\S]*ok\n$/);
    expect((await ask('GET', '/readyz?verbose&exclude=leader,applied')).body).not.toContain('leader');
  });

  it('a node is not ready while its reads fail, or it is no member, but stays ready in a burst', async () => {
    const { node } = cluster.leader;
    const readyz = async () => (await ask('GET', '/readyz', undefined, cluster.leader)).body;
    const stats = node.stats();
    const burst = vi.spyOn(node, 'stats').mockReturnValue({ ...stats, leaderCommitIndex: stats.lastApplied + 1_001 });
    await expect.poll(readyz, { timeout: 20_000 }).toBe('ok\n');
    burst.mockRestore();
    const lagging = vi.spyOn(node, 'readIndex').mockResolvedValue(stats.lastApplied + 100);
    await expect.poll(readyz, { timeout: 20_000 }).toContain('[-] applied');
    expect((await ask('GET', '/readyz?exclude=applied', undefined, cluster.leader)).status).toBe(200);
    lagging.mockRestore();
    await using alone = await startAlone('z');
    expect(await (await fetch(`${alone.members[0]!.server.url}/readyz`)).text()).toContain('[-] member');
  });

  it('a node that has found a leader again is not ready by a read from before it lost one', async () => {
    await using own = await startCluster(['a']);
    const member = own.leader;
    const readiness = () => ask('GET', '/readyz', undefined, member);
    await expect.poll(async () => (await readiness()).status).toBe(200);
    const partition = vi.spyOn(member.node, 'leader', 'get').mockReturnValue(null);
    expect((await readiness()).status).toBe(503);
    partition.mockRestore();
    // The node is so far behind that its read does not end.
    vi.spyOn(member.node, 'waitFor').mockReturnValue(new Promise(() => {}));
    expect(await readiness()).toMatchObject({ status: 503, body: expect.stringContaining('no read has completed') });
  });

  it('the leader is named with its URL', async () => {
    const leaderId = cluster.leader.node.nodeId;
    await expect
      .poll(async () => (await ask('GET', '/leader')).body)
      .toMatchObject({ leaderId, leaderUrl: `http://${leaderId}.test/consensus`, isLeader: false });
  });

  it('the log shows entries without their commands', async () => {
    await ask('POST', '/apply', { type: 'set', payload: { key: 'secret', value: 'hidden' } });
    const { body } = await ask('GET', '/log?limit=1', undefined, cluster.leader);
    expect(body).toHaveLength(1);
    expect(JSON.stringify(body)).not.toContain('hidden');
  });
});

describe('commands and queries', () => {
  it('are applied and answered through any node', async () => {
    const written = await ask('POST', '/apply', { type: 'set', payload: { key: 'x', value: 7 } });
    expect(written).toMatchObject({ status: 200, body: { value: expect.any(Number), index: expect.any(Number) } });
    expect((await ask('POST', '/read', { query: 'x' }, cluster.leader)).body.value).toBe(7);
    const bounded = { query: 'x', consistency: 'bounded', max_staleness: '1s' };
    expect((await ask('POST', '/read', bounded)).body.value).toBe(7);
  });

  it('at a level that only the middleware has, are rejected with the level to write', async () => {
    const { status, body } = await ask('POST', '/read', { query: 'x', consistency: 'strong' });
    expect([status, body.detail]).toEqual([400, expect.stringContaining('Write linearizable for strong')]);
  });

  it('with a session and a number, are applied once however often they are sent', async () => {
    const command = { type: 'set', payload: { key: 'once', value: 1 }, session: 'client-1', sequence: 1 };
    const first = await ask('POST', '/apply', command);
    const again = await ask('POST', '/apply', command, cluster.leader);
    expect(again.body).toMatchObject({ value: first.body.value });
  });
});

describe('errors', () => {
  it.each([
    ['an unknown field', 400, 'POST', '/nodes/remove', { node_id: 'z', force: true }, /force/],
    ['a missing field', 400, 'POST', '/nodes/add', { node_id: 'z' }, /address/],
    ['a wrong type', 400, 'POST', '/nodes/add', { node_id: 'z', address: 'h', port: '70' }, /port/],
    ['a broken body', 400, 'POST', '/apply', '{"type":', /JSON/],
    ['a number without its session', 400, 'POST', '/apply', { type: 'set', sequence: 1 }, /go together/],
    ['an odd timeout', 400, 'GET', '/status?timeout=soon', undefined, /timeout/],
    ['an unknown path', 404, 'GET', '/nothing', undefined, /openapi/],
    ['a route without the prefix', 404, 'GET', '/../metrics', undefined, /use \/consensus\/metrics/],
    ['an unknown member', 404, 'POST', '/nodes/promote', { node_id: 'z' }, /z/],
    ['a member at another address', 409, 'POST', '/nodes/add', { node_id: 'a', address: 'h', port: 9 }, /updateNode/],
    ['an old configuration', 412, 'POST', '/nodes/remove', { node_id: 'a', expected_index: 99 }, /99/],
    ['a body that is too large', 413, 'POST', '/apply', { type: 'x'.repeat(20_000) }, /10000/],
    ['a command that the state machine rejects', 422, 'POST', '/apply', { type: 'forget' }, /forgotten/],
  ] as const)('%s: %i', async (_, status, method, path, body, detail) => {
    const answer = await ask(method, path, body);
    expect(answer.status).toBe(status);
    expect(answer.headers.get('content-type')).toBe('application/problem+json');
    expect(answer.body).toMatchObject({ status, detail: expect.stringMatching(detail) });
  });

  it('a body far too large is answered, and the next request on the same connection too', async () => {
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    const sockets = new Set();
    const post = (path: string, body: string): Promise<number> =>
      new Promise((resolve, reject) => {
        const sent = request(cluster.leader.server.url + path, { method: 'POST', agent }, (response) => {
          response.resume().on('end', () => resolve(response.statusCode ?? 0));
        });
        sent.on('socket', (socket) => sockets.add(socket));
        sent.on('error', reject).end(body);
      });
    expect(await post('/apply', ' '.repeat(4_000_000))).toBe(413);
    expect(await post('/barrier', '{}')).toBe(200);
    expect(sockets.size).toBe(1);
    agent.destroy();
  });

  it('a wrong method: 405 with what is allowed', async () => {
    const answer = await ask('POST', '/status');
    expect([answer.status, answer.headers.get('allow')]).toEqual([405, 'HEAD, GET']);
    expect(answer.body).toMatchObject({ code: 'METHOD_NOT_ALLOWED', retryable: false, indeterminate: false });
    expect((await ask('GET', '/nodes/add')).headers.get('allow')).toBe('POST');
  });

  it('a health check that restarts nodes which merely lost quorum: 503 for what needs a leader, and still alive', async () => {
    await using lonely = await startCluster(['a', 'b', 'c']);
    const { leader } = lonely;
    const others = lonely.members.filter((member) => member !== leader);
    await Promise.all(others.map(({ node }) => node.stop({ graceful: false })));
    await expect
      .poll(async () => (await ask('GET', '/leader', undefined, leader)).status, { timeout: 30_000 })
      .toBe(503);
    expect((await ask('POST', '/apply?timeout=50ms', { type: 'set' }, leader)).status).toBe(503);
    expect((await ask('GET', '/readyz', undefined, leader)).status).toBe(503);
    expect((await ask('GET', '/livez', undefined, leader)).status).toBe(200);
  });
});

describe('membership and leadership', () => {
  it('members come, are promoted and demoted, and go; leadership moves', async () => {
    await using own = await startCluster(['a', 'b', 'c']);
    const d = await own.add('d', 9);
    await d.node.start();
    const { client } = own.follower;
    const added = await fetch(`${own.follower.server.url}/add-node`, {
      method: 'POST',
      body: JSON.stringify({ node_id: 'd', address: 'memory', port: 9, learner: true }),
    });
    expect(added.status).toBe(201);
    await client.promoteNode('d');
    await client.demoteNode('d');
    const { index } = await client.configuration();
    await client.removeNode('d', { expectedIndex: index });
    expect((await client.nodes()).map(({ id }) => id)).toEqual(['a', 'b', 'c']);
    const target = own.follower.node.nodeId;
    expect(await client.transferLeadership(target)).toMatchObject({ leader: target });
    expect((await own.follower.client.stepDown()).leader).not.toBe(target);
    await own.leader.client.apply({ type: 'set', payload: { key: 'y', value: 1 } });
    expect((await own.leader.client.snapshot()).index).toBeGreaterThan(0);
    expect(await own.leader.client.snapshots()).toHaveLength(1);
  });
});

/** The first event in a stream of them. */
async function firstEvent(response: Response): Promise<{ readonly id: string }> {
  let text = '';
  for await (const chunk of response.body!.pipeThrough(new TextDecoderStream())) {
    text += chunk;
    const id = /id: (\S+)\nevent: \S+\ndata: /.exec(text)?.[1];
    if (id !== undefined) return { id };
  }
  throw new Error(`the stream ended after: ${text}`);
}

it('events are streamed, and go on after a broken connection', async () => {
  const { server, node, client } = cluster.leader;
  const stop = new AbortController();
  const writing = setInterval(() => node.apply({ type: 'set', payload: {} }).catch(() => {}), 20);
  try {
    const { value } = await client.events(stop.signal).next();
    expect(value).toMatchObject({ nodeId: node.nodeId, data: expect.any(Object) });
    const { id } = await firstEvent(await fetch(`${server.url}/events`, { signal: stop.signal }));
    const headers = { 'last-event-id': id };
    const next = await firstEvent(await fetch(`${server.url}/events`, { headers, signal: stop.signal }));
    const numberOf = (one: string): number => Number(one.split('-')[1]);
    expect(numberOf(next.id)).toBe(numberOf(id) + 1);
  } finally {
    clearInterval(writing);
    stop.abort();
  }
});
