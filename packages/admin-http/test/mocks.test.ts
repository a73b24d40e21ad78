import { expect, it } from 'vitest';
import { adminClient } from '../src/index.js';

const mocked = (body, type = 'application/json', status = 200) =>
  adminClient({
    url: 'http://raft.test/consensus',
    fetch: async () => new Response(body, { status, headers: { 'Content-Type': type } }),
  });

it.each(['snapshots', 'nodes'])("%s() accepts an empty list without a member's headers", async (name) => {
  expect(await mocked('[]')[name]()).toEqual([]);
});

it.each(['events', 'recentEvents'])('%s() accepts a well-formed event without the greeting', async (name) => {
  const events = mocked('id: 1\ndata: {"type":"leader.elected"}\n\n', 'text/event-stream')[name]();
  expect((await events.next()).value).toEqual({ type: 'leader.elected' });
  expect((await events.next()).done).toBe(true);
});

it.each([
  ['snapshot', '{}', '"index": number, "term": number'],
  ['snapshots', '[{"index":1}]', '"term": number'],
  ['snapshots', '{}', 'a JSON array'],
  ['status', 'OK', 'a JSON body'],
  ['reload', '{}', 'the header X-Raft-Admin-Api'],
  ['metrics', 'OK', "a sample in Prometheus's format"],
])('%s() says that %s lacks %s', async (name, body, missing) => {
  await expect(mocked(body)[name]()).rejects.toThrow(`(it lacks ${missing})`);
});

it('the error for an incomplete problem document names the required fields', async () => {
  const client = mocked('{"code":"RAFT_NO_LEADER"}', 'application/problem+json', 503);
  await expect(client.leader()).rejects.toThrow('"retryable": boolean');
});

it.each([
  ['', 'text/plain', 'text/event-stream'],
  ['', 'text/event-stream', ': events of this node'],
  ['data: {"type":"a"}\n\n', 'text/event-stream', 'lacks an id'],
  ['id: 1\ndata: hello\n\n', 'text/event-stream', 'JSON data with a "type"'],
  ['id: 1\ndata: {"type":"a"}\n', 'text/event-stream', 'an empty line'],
])('events() says what the stream %j of type %s lacks', async (body, type, missing) => {
  await expect(mocked(body, type).events().next()).rejects.toThrow(missing);
});
