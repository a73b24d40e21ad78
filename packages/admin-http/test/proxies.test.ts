// @module-tag variant

import { buffer } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { foreignAnswers, startGateway } from '../../../tooling/vitest/gateway.ts';
import { adminClient } from '../src/index.js';
import { wholeBackup } from '../src/responses/whole-backup.js';
import { type Cluster, startCluster } from './support/cluster.js';

let cluster: Cluster;
beforeAll(async () => {
  const metrics = () => ({ contentType: 'text/plain', body: 'raft_term{node="a"} 1\n' });
  cluster = await startCluster(['a'], { config: () => ({ any: 1 }), reload: () => ['any'], checkReload() {}, metrics });
});
afterAll(() => cluster[Symbol.asyncDispose]());

async function behindGateway() {
  const gateway = await startGateway(cluster.leader.server.url);
  return { gateway, client: adminClient({ url: gateway.url }) };
}

const member = { id: 'b', address: '127.0.0.1', port: 1 };
const changes = [
  ...['addNode', 'updateNode', 'replaceNode'].map((name) => [name, member]),
  ...['removeNode', 'promoteNode', 'demoteNode', 'transferLeadership', 'apply'].map((name) => [name, 'b']),
  ...['stepDown', 'snapshot', 'reload', 'barrier'].map((name) => [name]),
];
const reads = [
  ...'cluster health why leader nodes configuration snapshots config metrics checkReload'
    .split(' ')
    .map((name) => [name]),
  ['checkRole', 'admin'],
  ['read', 'key'],
  ['removeNode', 'b', { dryRun: true }],
];
const unanswered = { code: 'RAFT_CONNECTION_FAILED', retryable: true, indeterminate: false };
const inDoubt = { code: 'RAFT_CONNECTION_FAILED', retryable: false, indeterminate: true };

it.each(Object.keys(foreignAnswers))('%s from a gateway is neither a result nor a final error', async (kind) => {
  const { gateway, client } = await behindGateway();
  gateway.answerFor = ({ url }) => (url.includes('/status') ? undefined : foreignAnswers[kind]);
  for (const [name, ...args] of changes) await expect(client[name](...args), name).rejects.toMatchObject(inDoubt);
  const lists = kind === '200 with an empty list' ? ['nodes', 'snapshots'] : [];
  for (const [name, ...args] of reads.filter(([name]) => !lists.includes(name))) {
    await expect(client[name](...args), name).rejects.toMatchObject(unanswered);
  }
  for (const name of ['backup', 'events', 'recentEvents']) {
    await expect(client[name]().next(), name).rejects.toMatchObject(unanswered);
  }
  gateway.answerFor = () => foreignAnswers[kind];
  await expect(client.status()).rejects.toMatchObject(unanswered);
  await expect(client.reload()).rejects.toMatchObject(inDoubt);
});

it('the error names the status and the login page, without its query', async () => {
  const { gateway, client } = await behindGateway();
  gateway.answerFor = () => foreignAnswers['a redirect to a login page'];
  await expect(client.snapshot()).rejects.toMatchObject({
    message: expect.stringMatching(/HTTP 200 after a redirect to \S+\/login, .* may have taken effect/),
    details: { httpStatus: 200 },
  });
});

it("a redirect that keeps the method gives the member's response, and one that drops it gives none", async () => {
  const { gateway, client } = await behindGateway();
  const redirect =
    (status) =>
    () =>
    (response, { url }) =>
      response.writeHead(status, { Location: new URL(url, cluster.leader.server.url).href }).end();
  gateway.answerFor = redirect(308);
  await expect(client.barrier()).resolves.toHaveProperty('index');
  await expect(client.apply({ type: 'forget' })).rejects.toMatchObject({ code: 'RAFT_COMMAND_REJECTED' });
  gateway.answerFor = redirect(301);
  await expect(client.barrier()).rejects.toMatchObject(inDoubt);
});

it.each([[[]], [['x-raft-admin-api']], [['x-raft-admin-api', 'cache-control']]])(
  "a member's results count without the headers %j",
  async (hidden) => {
    const { gateway, client } = await behindGateway();
    gateway.hides = hidden;
    for (const [name, ...args] of reads) await client[name](...args);
    expect(await client.reload()).toEqual(['any']);
  },
);

it("during an upgrade, an old member's results count although a new one gives the status", async () => {
  const { gateway, client } = await behindGateway();
  const status = await client.status();
  const json = (body, mark) => (response) =>
    response
      .writeHead(200, { 'Content-Type': 'application/json', 'Cache-Control': 'no-store', ...mark })
      .end(JSON.stringify(body));
  const respondWith = (result, versions) => {
    const cluster = { ...status.cluster, nodes: versions.map((version) => ({ version })) };
    gateway.answerFor = ({ url }) =>
      url.includes('/status') ? json({ ...status, cluster }, { 'X-Raft-Admin-Api': '1' }) : json(result, {});
  };
  respondWith(['any'], ['0.6.0', '0.7.0']);
  expect(await client.reload()).toEqual(['any']);
  respondWith(['any'], ['0.7.0', null]);
  await expect(client.reload()).rejects.toMatchObject(inDoubt);
  for (const [name, result] of [
    ['reload', { applied: [], restart: [] }],
    ['config', { node_id: 'a' }],
    ['snapshots', []],
  ]) {
    respondWith(result, ['0.7.0', null]);
    expect(await client[name]()).toEqual(result);
  }
});

it("a gateway's JSON is no reload where members send no mark", async () => {
  const { gateway, client } = await behindGateway();
  gateway.hides = ['x-raft-admin-api'];
  gateway.answerFor = ({ method }) => (method === 'POST' ? foreignAnswers['200 with JSON'] : undefined);
  await expect(client.reload()).rejects.toMatchObject(inDoubt);
});

it.each(['end', 'destroy'])('a stream that a gateway cuts off with %s() is an error', async (ending) => {
  const { gateway, client } = await behindGateway();
  const cut = (type, part) => () => (response) =>
    response.writeHead(200, { 'Content-Type': type }).write(part, () => response[ending]());
  gateway.answerFor = cut('application/octet-stream', (await buffer(client.backup())).subarray(0, -8));
  await expect(buffer(client.backup())).rejects.toMatchObject(unanswered);
  gateway.answerFor = cut('text/event-stream', ': events of this node\n\nid: 1\ndata: {"ty');
  await expect(client.events().next()).rejects.toMatchObject(unanswered);
});

it('a backup passes in chunks of any size, and no beginning of it does', async () => {
  const backup = await buffer(cluster.leader.client.backup());
  const passed = (chunks) => buffer(ReadableStream.from(chunks).pipeThrough(wholeBackup()));
  expect(await passed([...backup].map((byte) => Uint8Array.of(byte)))).toEqual(backup);
  for (let length = 0; length < backup.length; length++) {
    await expect(passed([backup.subarray(0, length)])).rejects.toThrow('cut off');
  }
});

it('streams ask proxies not to hold them back, and metrics state their length', async () => {
  const { client } = cluster.leader;
  for (const path of ['/backup', '/events?recent=1&follow=false']) {
    const { headers } = await client.send('GET', path);
    expect([headers.get('x-accel-buffering'), headers.get('cache-control')]).toEqual(['no', 'no-store, no-transform']);
  }
  expect((await client.send('GET', '/metrics')).headers.get('content-length')).toBe('22');
});
