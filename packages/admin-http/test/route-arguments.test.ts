/** What routes ask of the node, and how they report its outcome. */

import { RaftError } from '@raft/core';
import { describe, expect, it, vi } from 'vitest';
import { adminClient } from '../src/index.js';
import { apiOf, jsonOf, newNode, startApi, startNode, statusOf } from './support/single-node.js';

const member = { id: 'n2', address: 'memory', port: 2 };
const clientOf = (api) =>
  adminClient({ url: 'http://localhost/consensus', fetch: (url, init) => api.fetch(new Request(url, init)) });

describe('the timeout', () => {
  it.each([
    ['1500', 1_500],
    ['250ms', 250],
    ['1.25s', 1_250],
    ['2m', 120_000],
    ['1h', 3_600_000],
  ])('%s is %d ms', async (timeout, timeoutMs) => {
    const { node, post } = await startApi();
    const barrier = vi.spyOn(node, 'barrier');
    await post(`/barrier?timeout=${timeout}`);
    expect(barrier).toHaveBeenCalledWith(expect.objectContaining({ timeoutMs }));
  });

  it.each(['', '-1s', '2y', '2 parsecs', '1.s', 's'])('"%s" is rejected', async (timeout) => {
    const { get } = await startApi();
    expect(await jsonOf(get(`/status?timeout=${timeout}`))).toMatchObject({
      status: 400,
      detail: expect.stringMatching(/timeout: must be a duration such as 500ms, 2s or 1m$/),
    });
  });
});

describe('a change of membership', () => {
  it.each([
    [undefined, { reachTimeoutMs: 5_000 }],
    [{ wait: true }, { reachTimeoutMs: Infinity }],
    [{ expectedIndex: 0 }, { reachTimeoutMs: 5_000, expectedIndex: 0 }],
    [{ dryRun: true }, { reachTimeoutMs: 5_000, dryRun: true }],
  ])('with the options %j reaches the node with them', async (options, expected) => {
    const { node, api } = await startApi();
    const addNode = vi.spyOn(node, 'addNode').mockResolvedValue({ index: 3 });
    await clientOf(api).addNode(member, options);
    const common = { signal: expect.any(AbortSignal), timeoutMs: 30_000 };
    expect(addNode.mock.calls).toEqual([['n2', 'memory', 2, { ...common, ...expected }]]);
  });

  const late = (reached) => new RaftError('RAFT_CATCH_UP_TIMEOUT', 'late', { details: { reached } });

  it.each([
    ['has caught up', async () => ({ index: 3 }), false],
    ['is not running yet', async () => ({ index: 1, pending: true }), true],
  ])('that replaces a member succeeds if the member %s', async (_, outcome, pending) => {
    const { node, api } = await startApi();
    vi.spyOn(node, 'replaceNode').mockImplementation(outcome);
    expect(await clientOf(api).replaceNode(member)).toEqual({ pending });
  });

  it.each([
    ['runs and does not catch up', late(true)],
    ['was not reset', new RaftError('RAFT_NO_LEADER', 'no leader', { details: { reached: false } })],
  ])('that replaces a member fails if the member %s', async (_, error) => {
    const { node, api } = await startApi();
    vi.spyOn(node, 'replaceNode').mockRejectedValue(error);
    await expect(clientOf(api).replaceNode(member)).rejects.toMatchObject({ code: error.code });
  });
});

describe('a command or query', () => {
  it.each([
    [{ consistency: 'local' }, { consistency: 'local' }],
    [{ max_staleness: 0 }, { maxStalenessMs: 0 }],
    [{ max_staleness: '2s' }, { maxStalenessMs: 2_000 }],
    [{}, {}],
  ])('is read with the bounds %j', async (fields, expected) => {
    const { node, post } = await startApi();
    const read = vi.spyOn(node, 'read').mockResolvedValue({ index: 1 });
    await post('/read', { query: 'q', ...fields });
    expect(read.mock.calls).toEqual([['q', { signal: expect.any(AbortSignal), ...expected }]]);
  });

  it.each([
    ['/apply', { command: 1, session: 's' }, 'session: session and sequence go together'],
    ['/apply', { command: 1, sequence: 1 }, 'session: session and sequence go together'],
    ['/apply', { command: 1, session: 's', sequence: 0 }, 'sequence: '],
    ['/read', { query: 1, query_base64: 'AA==' }, 'not both'],
    ['/read', { query: 1, max_staleness: -1 }, 'max_staleness: '],
    ['/watch', { from: -1 }, 'from: '],
  ])('to %s with %j is rejected', async (path, body, problem) => {
    const { post } = await startApi();
    expect(await jsonOf(post(path, body))).toMatchObject({ status: 400, detail: expect.stringContaining(problem) });
  });
});

describe('/map', () => {
  it('finds the map once the node runs', async () => {
    const node = newNode();
    const { get } = apiOf(node);
    expect((await get('/map')).status).toBe(503);
    await node.start();
    expect([await jsonOf(get('/map')), await jsonOf(get('/map'))]).toEqual([{ available: true }, { available: true }]);
  });

  it('asks again after a failure that may pass', async () => {
    const { node, get } = await startApi();
    vi.spyOn(node, 'read').mockRejectedValueOnce(new RaftError('RAFT_NO_LEADER', 'no leader'));
    expect((await get('/map')).status).toBe(503);
    expect(await jsonOf(get('/map'))).toEqual({ available: true });
  });

  it('does not take another state machine for the map', async () => {
    const node = await startNode({ apply() {}, query: () => ({}), async *snapshot() {}, async restore() {} });
    expect(await jsonOf(apiOf(node).get('/map'))).toEqual({ available: false });
  });
});

it('the end of a log is described without its commands, and is null for a non-member', async () => {
  const { node, get } = await startApi();
  const { index, term } = await node.apply({ type: 'set', key: 'k', value: 'secret' });
  const { entries, commitIndex } = await jsonOf(get('/cluster/log/n1'));
  const numbers = { bytes: expect.any(Number), wallTime: expect.any(Number) };
  expect([commitIndex, entries.at(-1)]).toEqual([index, { index, term, type: expect.any(String), ...numbers }]);
  expect(await jsonOf(get('/cluster/log/n9'))).toBeNull();
});

it.each([
  ['GET', '/config', 'show'],
  ['POST', '/config/reload', 'reload'],
  ['POST', '/config/check', 'check'],
])('%s %s says that a node without a file has no configuration to %s', async (method, path, verb) => {
  const { get, post } = await startApi();
  const problem = await jsonOf(method === 'GET' ? get(path) : post(path));
  expect(problem).toMatchObject({ status: 404, detail: expect.stringContaining(`no configuration to ${verb};`) });
});

it.each([
  ['/status', true],
  ['/nothing', false],
])('the error for %s without the prefix names the right path only if there is one', async (path, hasOne) => {
  const { api } = await startApi();
  const { detail } = await jsonOf(api.fetch(new Request(`http://localhost${path}`)));
  expect(detail.includes(`use /consensus${path}`)).toBe(hasOne);
});

it('a route with a fixed name is not taken for the id of a member', async () => {
  const { get } = await startApi();
  expect(await statusOf(get('/nodes/add'))).toBe(405);
});

it('recent events end the stream with follow=false', async () => {
  const { node, get } = await startApi();
  await node.snapshot();
  expect(await (await get('/events?recent=100&follow=false')).text()).toContain('event: snapshot.completed');
});

it('a watch starts at the given index', async () => {
  const { node, post } = await startApi();
  await node.apply({ type: 'set', key: 'before', value: 1 });
  const { index } = await node.apply({ type: 'set', key: 'at', value: 1 });
  expect(await jsonOf(post('/watch', { query: { prefix: '' }, from: index }))).toMatchObject({
    events: [{ key: 'at' }],
  });
});

it.each(['?recent=1', '?follow=false'])('the stream of /events%s goes on with new events', async (query) => {
  const { node, get } = await startApi();
  const { body } = await get(`/events${query}`);
  await node.snapshot();
  let text = '';
  for await (const chunk of body.pipeThrough(new TextDecoderStream())) {
    text += chunk;
    if (text.includes('snapshot.completed')) break;
  }
  expect(text).toContain('event: snapshot.completed');
});

it('does not call an unknown route a missing node, and keeps the code by which clients know it', async () => {
  const { get } = await startApi();
  expect(await jsonOf(get('/nothing'))).toMatchObject({ status: 404, title: 'not found', code: 'RAFT_NODE_NOT_FOUND' });
});
