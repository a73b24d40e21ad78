import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, constants } from 'node:http2';
import { createConnection } from 'node:net';
import { Client, credentials, status } from '@grpc/grpc-js';
import type { LocalIdentity } from '@raft/core';
import { heartbeat, RecordingLogger, TestNode } from '@raft/testing/internal';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { holdTimeouts } from '../../../tooling/vitest/timeouts.ts';
import { type GrpcTransportOptions, grpcTransport } from '../src/index.js';
import { caller, ForeignClient, questions } from './support/foreign-client.js';

const used: { stop(): Promise<void> }[] = [];
const clients: ForeignClient[] = [];

afterEach(async () => {
  for (const client of clients.splice(0)) client.close();
  await Promise.all(used.splice(0).map((node) => node.stop()));
});

async function start(options: GrpcTransportOptions = {}, identity: Partial<LocalIdentity> = {}) {
  const logger = new RecordingLogger();
  const transport = grpcTransport({ host: '127.0.0.1', port: 0, ...options });
  const node = new TestNode({ clusterId: 'test', nodeId: 'node', incarnation: 'data', ...identity }, transport, {
    logger,
  });
  used.push(node);
  await node.start();
  const client = new ForeignClient(transport.address());
  clients.push(client);
  return { node, client, logger };
}

const vote = { term: 7, pre_vote: true, last_index: 3, last_term: 2 };

describe('a client generated from raft.proto', () => {
  it("requests a vote and gets the node's response", async () => {
    const { node, client } = await start();
    const answered = client.call('RequestVote', { caller, request: vote });
    const [asked] = await questions(node, 1);
    expect(asked).toMatchObject({ from: { id: 'foreign' }, message: { type: 'voteRequest', term: 7, preVote: true } });
    node.transport.send('foreign', heartbeat(1));
    node.transport.send('foreign', { type: 'voteResponse', term: 7, preVote: true, granted: true });
    expect(await answered).toMatchObject({ term: 7, pre_vote: true, granted: true });
  });

  it('appends entries and installs snapshots', async () => {
    const { node, client } = await start();
    const appended = client.call('AppendEntries', { caller, request: { term: 7, prev_index: 0, commit: 0, round: 1 } });
    await questions(node, 1);
    const response = { term: 7, round: 1, accepted: true, index: 0, hintIndex: 0, hintTerm: 0 };
    node.transport.send('foreign', { type: 'appendResponse', ...response });
    expect(await appended).toMatchObject({ accepted: true, round: 1 });
    const snapshot = { index: 5, term: 3, size: 4, configuration: { voters: ['node'] } };
    const request = { term: 7, snapshot, offset: 0, data: Buffer.from('data') };
    const installed = client.call('InstallSnapshot', { caller, request });
    expect((await questions(node, 2))[1]?.message).toMatchObject({ type: 'snapshotRequest', offset: 0 });
    const answer = { term: 7, round: 0, snapshotIndex: 5, offset: 4, installed: true };
    node.transport.send('foreign', { type: 'snapshotResponse', ...answer });
    expect(await installed).toMatchObject({ installed: true });
  });

  it.each([
    ['another cluster', { cluster_id: 'other' }, /in cluster test, not in other/],
    ['a call for another node', { target_id: 'other' }, /node is at this address/],
    ['a version that is not supported', { min_version: 8, max_version: 9 }, /the dialler supports version 8 to 9/],
  ])('gets an error for %s', async (_what, change, details) => {
    const { node, client } = await start();
    const refused = client.call('RequestVote', { caller: { ...caller, ...change }, request: vote });
    await expect(refused).rejects.toMatchObject({
      code: status.FAILED_PRECONDITION,
      details: expect.stringMatching(details),
    });
    expect(node.received).toStrictEqual([]);
  });

  it('gets an error when the node does not respond', async () => {
    const { client } = await start({ timeoutMs: 50 });
    await expect(client.call('RequestVote', { caller, request: vote })).rejects.toMatchObject({
      code: status.DEADLINE_EXCEEDED,
    });
  });

  it('can make the request that the README shows', async () => {
    const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');
    const [, example] = readme.match(/```json\n(.*?)```/s)!;
    const call = JSON.parse(example!) as { caller: { cluster_id: string; target_id: string }; request: object };
    const { node, client } = await start({}, { clusterId: call.caller.cluster_id, nodeId: call.caller.target_id });
    const answered = client.call('RequestVote', call);
    expect(await questions(node, 1)).toMatchObject([{ message: { type: 'voteRequest', preVote: true } }]);
    node.transport.send('tool', { type: 'voteResponse', term: 8, preVote: true, granted: true });
    expect(await answered).toMatchObject({ granted: true });
  });

  it('gets an error as soon as the node stops, before the connection closes gracefully', async () => {
    const { node, client } = await start();
    const { address, port } = node.transport.address();
    const session = connect(`http://${address}:${port}`);
    const goaway = once(session, 'goaway');
    await once(session, 'remoteSettings');
    const waiting = client.call('RequestVote', { caller, request: vote }).catch((error: unknown) => error);
    await questions(node, 1);
    await node.stop();
    expect(await waiting).toMatchObject({ code: status.UNAVAILABLE, details: 'this node is stopping' });
    const [code] = await goaway;
    expect(code).toBe(constants.NGHTTP2_NO_ERROR);
  });

  it('cannot make unary calls when a cluster secret is set', async () => {
    const { node, client } = await start({ clusterSecret: 'known to every node' });
    const refused = client.call('RequestVote', { caller, request: vote });
    await expect(refused).rejects.toMatchObject({ code: status.UNAUTHENTICATED });
    expect(node.received).toStrictEqual([]);
  });

  it('sends on a stream, and messages of a later version are ignored', async () => {
    const { node, client, logger } = await start();
    const stream = client.connect();
    stream.on('error', () => {});
    stream.write({ handshake: caller });
    const [reply] = await once(stream, 'data');
    expect(reply).toMatchObject({ handshake_reply: { version: 1, node_id: 'node', refusal: null } });
    const unknown = Buffer.from([(99 << 3) | 2 | 128, 6, 0]);
    const known = Buffer.from([(5 << 3) | 2, 2, 8, 9]);
    stream.write({ envelopes: [unknown, known] });
    expect(await node.receives(1)).toMatchObject([{ message: { type: 'heartbeatRequest', term: 9 } }]);
    expect(logger.at('info').join()).toMatch(/do not know|does not know/);
    stream.cancel();
  });

  it('gets the reason when its stream is rejected', async () => {
    const { client } = await start();
    const stream = client.connect();
    stream.on('error', () => {});
    stream.write({ handshake: { ...caller, cluster_id: 'other' } });
    const [reply] = await once(stream, 'data');
    expect(reply).toMatchObject({ handshake_reply: { refusal: { reason: 'REFUSAL_REASON_CLUSTER' } } });
  });
});

it.each([
  ['an HTTP/1.1 request', 'GET / HTTP/1.1\r\nhost: raft\r\n\r\n'],
  ['the start of a TLS handshake, and garbage', `\x16\x03\x01${'x'.repeat(100)}`],
])('a node with a secret closes a connection that sends %s, and throws nothing', async (_, text) => {
  const { node } = await start({ clusterSecret: 'sixteen characters or more' });
  const thrown = vi.fn();
  process.on('uncaughtExceptionMonitor', thrown);
  const socket = createConnection(node.transport.address().port, '127.0.0.1').on('error', () => {});
  socket.resume().write(text);
  await new Promise((resolve) => socket.once('close', resolve));
  process.off('uncaughtExceptionMonitor', thrown);
  expect(thrown).not.toHaveBeenCalled();
});

it('a node that is stopping refuses new connections', async () => {
  const { node } = await start();
  const open = () => connect(`http://127.0.0.1:${port}`).on('error', () => {});
  const { port } = node.transport.address();
  holdTimeouts();
  // A request that never ends keeps the stop waiting.
  const early = open();
  await once(early, 'remoteSettings');
  const check = { ':method': 'POST', ':path': '/grpc.health.v1.Health/Check', 'content-type': 'application/grpc' };
  early.request(check).on('error', () => {});
  for (const _ of [1, 2]) await new Promise((resolve) => early.ping(resolve));
  const stopped = node.stop();
  await once(early, 'goaway');
  const late = open();
  // To a peer, a connection that is accepted and then cut off looks like a mismatch of settings.
  const outcome = await once(late, 'connect').catch(({ code }) => code);
  vi.advanceTimersByTime(500);
  await stopped;
  expect(outcome).toBe('ECONNREFUSED');
});

it('the health service reports known services, and notifies watchers when the node stops', async () => {
  const { node } = await start();
  const { address, port } = node.transport.address();
  const client = new Client(`${address}:${port}`, credentials.createInsecure());
  const raw = (bytes: Buffer) => bytes;
  const requestFor = (service: string) => Buffer.concat([Buffer.from([10, service.length]), Buffer.from(service)]);
  const check = (service: string) =>
    new Promise((resolve) => {
      client.makeUnaryRequest('/grpc.health.v1.Health/Check', raw, raw, requestFor(service), (error, answer) =>
        resolve(error?.code ?? [...(answer ?? [])]),
      );
    });
  const watch = async (service: string) => {
    const answers = client.makeServerStreamRequest('/grpc.health.v1.Health/Watch', raw, raw, requestFor(service));
    return ((await answers.toArray()) as Buffer[]).map((answer) => [...answer]);
  };
  expect(await check('')).toStrictEqual([8, 1]);
  expect(await check('raft.v1.RaftTransport')).toStrictEqual([8, 1]);
  expect(await check('other')).toBe(status.NOT_FOUND);
  const watched = [watch(''), watch('other')];
  // Answered after those that came before it.
  await check('');
  await node.stop();
  expect(await Promise.all(watched)).toStrictEqual([
    [
      [8, 1],
      [8, 2],
    ],
    [[8, 3]],
  ]);
  client.close();
});

it('reflection lists the service when it is enabled', async () => {
  const { node } = await start({ reflection: true });
  const { address, port } = node.transport.address();
  const client = new Client(`${address}:${port}`, credentials.createInsecure());
  const raw = (bytes: Buffer) => bytes;
  const stream = client.makeBidiStreamRequest('/grpc.reflection.v1.ServerReflection/ServerReflectionInfo', raw, raw);
  stream.on('error', () => {});
  // list_services: "*"
  stream.write(Buffer.from([(7 << 3) | 2, 1, 42]));
  const [answer] = (await once(stream, 'data')) as [Buffer];
  expect(answer.toString('latin1')).toContain('raft.v1.RaftTransport');
  stream.cancel();
  client.close();
});
