/** What is older than the previous release is refused with the steps. The tests of frames show that 0.14.0 is not. */

import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect as dialSocket } from 'node:net';
import { adminServer } from '@raft/admin-http';
import { clientProtocol, releaseHeader } from '@raft/base/client-protocol';
import { release15 } from '@raft/base/helpers';
import { run } from '@raft/cli';
import { connect } from '@raft/client';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { leastVersion } from '@raft/kv/internal';
import { joinCluster } from '@raft/node';
import { checkReply, supportedVersions } from '@raft/wire/internal';
import { checkHandshake } from '@raft/wire/transport';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { versionIn } from '../../compat/checkout.mjs';
import { framed, onFrames, socketOf } from '../../compat/local-frames.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { newFolder } from '../../vitest/folders.ts';
import { recordingLogger } from '../../vitest/recording-logger.ts';

const steps = expect.stringContaining('Back up, stop all members and clients, upgrade them, and start them');
const refused = { code: 'RAFT_UNSUPPORTED_VERSION', message: steps };
const tooOld = release15.number - 2;

function memberOf(ids: string[], id: string, network = new MemoryNetwork(), options = {}) {
  const peers = ids.map((id, i) => ({ id, address: 'memory', port: i + 1 }));
  const transport = memoryTransport({ network, port: ids.indexOf(id) + 1 });
  const parts = { transport, storage: memoryStorage(), stateMachine: new KvStateMachine() };
  const node = new RaftNode({ nodeId: id, peers, heartbeatIntervalMs: 20, ...parts, ...options });
  onTestFinished(() => node.stop({ graceful: false }));
  return { node, ...parts };
}

async function servedMember() {
  const { node } = memberOf(['a'], 'a');
  await node.start();
  const server = adminServer(node, { port: 0 });
  await server.start();
  onTestFinished(() => server.stop());
  return server;
}

test('the release number is not behind the version of the core', () => {
  expect(release15.number).toBeGreaterThanOrEqual(Number(versionIn(root, 'core').split('.')[1]));
});

test.each([
  [tooOld, { accepted: false, refusal: { reason: 'version', message: steps } }],
  [release15.number - 1, { accepted: true }],
  [release15.number + 5, { accepted: true }],
  [undefined, { accepted: true }],
])("both ends of a members' handshake judge the release %s alike", (release, result) => {
  const hello = { versions: supportedVersions, nonce: new Uint8Array(), clusterId: 'c', nodeId: 'a', targetId: 'b' };
  expect(checkHandshake({ ...hello, release }, { clusterId: 'c', nodeId: 'b' })).toMatchObject(result);
  expect(checkReply({ ...hello, version: 1, nodeId: 'b', refusal: null, release }, hello)).toMatchObject(result);
});

test.each([
  ['states an old release', { release: tooOld }],
  ['states none, like 0.13.0', { release: undefined }],
])('a member that %s is named with the steps, and gets no entries', async (_, fields) => {
  const network = new MemoryNetwork();
  const ids = ['a', 'b', 'c'];
  const lines = [];
  const [a, b] = ['a', 'b'].map((id) => memberOf(ids, id, network, { logger: recordingLogger(lines) }));
  const old = memberOf(ids, 'c', network);
  await Promise.all([a, b, old].map(({ node }) => node.start()));
  await old.node.barrier();
  const send = old.transport.send.bind(old.transport);
  old.transport.send = (to, message) => {
    const isReport = message.type === 'callResponse' && message.body.includes('"unanswered"');
    send(to, isReport ? { ...message, body: JSON.stringify({ ...JSON.parse(message.body), ...fields }) } : message);
  };
  const restarted = [];
  for (const { node } of [a, b]) await node.stop({ graceful: false });
  for (const [id, { storage }] of Object.entries({ a, b })) {
    restarted.push(memberOf(ids, id, network, { storage, logger: recordingLogger(lines) }).node);
  }
  await Promise.all(restarted.map((node) => node.start()));
  // The old member may have been the leader, and a command that is forwarded to it has an unknown outcome.
  await expect.poll(() => restarted.some((node) => node.isLeader)).toBe(true);
  const { index } = await restarted.find((node) => node.isLeader).apply({ type: 'set', key: 'k', value: 1 });
  expect(lines).toContainEqual(
    expect.objectContaining({ level: 'error', fields: expect.objectContaining({ peer: 'c' }), message: steps }),
  );
  expect(old.node.stats().lastLogIndex).toBeLessThan(index);
});

test.each([{ release: tooOld, frameSetting: 'any' }, {}])(
  'a client refuses a node with the status %j',
  async (fields) => {
    const server = new WebSocketServer({ host: '127.0.0.1', port: 0, handleProtocols: () => clientProtocol });
    onTestFinished(() => server.close());
    server.on('connection', (ws) => ws.send(JSON.stringify([['status', { nodeId: 'a', ...fields }]])));
    await once(server, 'listening');
    await expect(connect({ endpoints: `127.0.0.1:${server.address().port}` })).rejects.toMatchObject(refused);
  },
);

test('a node refuses a client that states an old release', async () => {
  const { url } = await servedMember();
  const ws = new WebSocket(`${url}/client`, clientProtocol, { headers: { [releaseHeader]: String(tooOld) } });
  const [, response] = await once(ws, 'unexpected-response');
  expect(JSON.parse((await response.toArray()).join(''))).toMatchObject({ code: refused.code, detail: steps });
});

test.each([{ release: tooOld, code: null }, {}, { code: { applicationVersion: 7 } }])(
  'a shared directory refuses a process with the hello %j',
  async (fields) => {
    const dir = newFolder();
    await using _owner = await joinCluster({ dir, thread: false });
    const socket = dialSocket(socketOf(dir));
    onTestFinished(() => void socket.destroy());
    const hello = { type: 'hello', id: null, hasStateMachine: false, canTakeOver: true, ...fields };
    socket.write(framed(JSON.stringify(hello)));
    expect(JSON.parse(await new Promise((resolve) => onFrames(socket, resolve)))).toMatchObject([['closing', refused]]);
  },
);

test.each([{ release: tooOld, maxCommandBytes: 1 }, {}])('the raft command refuses the status %j', async (fields) => {
  const status = JSON.stringify({ node: { nodeId: 'a' }, stats: {}, cluster: { hasQuorum: true }, ...fields });
  const server = createServer((_, response) => response.setHeader('content-type', 'application/json').end(status));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  let said = '';
  const note = (text: string) => {
    said += text;
  };
  const terminal = {
    out: note,
    note,
    progress: note,
    isTerminal: false,
    env: {},
    signal: new AbortController().signal,
  };
  expect(await run(['status', '--endpoint', `127.0.0.1:${server.address().port}`], terminal)).not.toBe(0);
  expect(said).toEqual(steps);
});

test('a new cluster of three applies its first command at no version that is older than clients assume', async () => {
  const network = new MemoryNetwork();
  const ids = ['a', 'b', 'c'];
  const stateMachine = new KvStateMachine();
  const apply = vi.spyOn(stateMachine, 'apply');
  const members = ids.map((id) => memberOf(ids, id, network, id === 'a' ? { stateMachine } : {}));
  await Promise.all(members.map(({ node }) => node.start()));
  await members[0].node.apply({ type: 'set', key: 'k', value: 1 });
  expect(apply.mock.calls[0][0].version).toBeGreaterThanOrEqual(leastVersion);
});
