import { describe, expect, it, vi } from 'vitest';
import { adminClient } from '../src/index.js';
import { resultIn } from '../src/responses/forms.js';
import { useFakeTime } from './support/fake-time.js';

const url = 'http://localhost/consensus';
const member = { id: 'n2', address: 'memory', port: 2 };
const failed = { code: 'RAFT_CONNECTION_FAILED' };

function clientOf(respond, options = {}) {
  const fetch = vi.fn(async (...args) => respond(...args));
  return { client: adminClient({ url, fetch, ...options }), sent: fetch.mock.calls };
}

describe('a request', () => {
  it('has the token without the line break of its file', async () => {
    const { client, sent } = clientOf(() => Response.json({ why: '' }), { token: ' secret\n' });
    await client.why();
    expect(sent[0][1].headers.Authorization).toBe('Bearer secret');
  });

  it('is not sent if JSON would change its command or query', async () => {
    const { client, sent } = clientOf(() => Response.json({ index: 1 }));
    await expect(client.apply({ type: 'tag', payload: new Set() })).rejects.toThrow('command.payload is a Set');
    await expect(client.read({ at: new Date(0) })).rejects.toThrow('query.at is a Date');
    expect(sent).toEqual([]);
  });

  it('has only the fields that are set, which older nodes need', async () => {
    const { client, sent } = clientOf(() => Response.json({ index: 1 }));
    await client.promoteNode('n2', { wait: false, dryRun: false });
    expect(JSON.parse(sent[0][1].body)).toEqual({ node_id: 'n2' });
  });

  it.each([
    [{}, {}, ''],
    [{}, { consistency: 'local' }, '?consistency=local'],
    [{ timeoutMs: 1_500.5 }, {}, '?timeout=1501ms'],
  ])('for a backup with %j and %j has the query "%s"', async (options, backupOptions, query) => {
    const { client, sent } = clientOf(() => new Response(null, { status: 502 }), options);
    await expect(client.backup(undefined, backupOptions).next()).rejects.toMatchObject(failed);
    expect(sent[0][0]).toBe(`${url}/backup${query}`);
  });

  it.each([
    [{}, 30_000],
    [{ timeoutMs: 2_000 }, 2_000],
  ])('with %j gives the node %d ms, and waits a second longer for its error', async (options, ms) => {
    useFakeTime();
    const never = (_, { signal }) => new Promise((_, reject) => (signal.onabort = () => reject(signal.reason)));
    const { client, sent } = clientOf(never, options);
    const outcome = client.status().catch((error) => error);
    await vi.advanceTimersByTimeAsync(ms + 999);
    expect([sent[0][0], sent[0][1].signal.aborted]).toEqual([`${url}/status?timeout=${ms}ms`, false]);
    await vi.advanceTimersByTimeAsync(1);
    expect(sent[0][1].signal.aborted).toBe(true);
    expect(await outcome).toMatchObject({ ...failed, message: expect.stringContaining(`within ${ms} ms`) });
  });
});

it.each([
  ['a status', (client) => client.status(), false],
  ['a read', (client) => client.read('q'), false],
  ['a check of the configuration', (client) => client.checkReload(), false],
  ['a dry run', (client) => client.removeNode('n2', { dryRun: true }), false],
  ['a command', (client) => client.apply('c'), true],
  ['a reload', (client) => client.reload(), true],
  ['a new member', (client) => client.addNode(member), true],
])('%s without a response is either safe to repeat or in doubt', async (_, call, isChange) => {
  const { client } = clientOf(() => Promise.reject(new Error('connection reset')));
  await expect(call(client)).rejects.toMatchObject({ ...failed, retryable: !isChange, indeterminate: isChange });
});

it('a URL may end with a slash', () => {
  expect(adminClient({ url: `${url}/` }).url).toBe(url);
});

describe("a response is not a member's", () => {
  it("if it has a result's fields and the status of a failure", async () => {
    const { client } = clientOf(() => Response.json({ why: 'maintenance' }, { status: 503 }));
    await expect(client.why()).rejects.toMatchObject({ ...failed, details: { httpStatus: 503 } });
  });

  it('if it confirms another role than the one asked for', async () => {
    const { client } = clientOf(() => Response.json({ role: 'read' }));
    await expect(client.checkRole('write')).rejects.toMatchObject(failed);
    await expect(client.checkRole('admin')).rejects.toMatchObject(failed);
  });
});

it('the 503 of an unhealthy node is its health', async () => {
  const health = { healthy: false, hasQuorum: false, checks: [] };
  expect(await clientOf(() => Response.json(health, { status: 503 })).client.health()).toEqual(health);
});

it.each(['raft_term 3', 'raft_term{node="n1"} 12.5', '# HELP\nraft_bytes 1.5e+21 1700000000'])(
  'the page %j of an earlier release counts as metrics',
  async (page) => expect(await clientOf(() => new Response(page)).client.metrics()).toBe(page),
);

it.each([
  ['/cluster/log/n1', { entries: [], commitIndex: 1 }],
  ['/cluster/log/n1', null],
  ['/watch', { index: 1, events: [] }],
  ['/watch', null],
])('%s can have the result %j, and not any other object', async (path, result) => {
  expect(await resultIn(Response.json(result), path)).toEqual(result);
  expect(await resultIn(Response.json({ login: true }), path)).toBeUndefined();
});
