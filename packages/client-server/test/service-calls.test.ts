/** The node's methods and events through `call` messages, and what the permit learns of commands. */

import { encodeBinaryFrame } from '@raft/base/client-protocol';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftError, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ClientServer } from '../src/index.ts';

const errorOf = (id, code) => ['error', id, expect.objectContaining({ code })];
const callOf = (id, name, args = [], options = {}) => ['call', id, name, args, options];
const reader = { checkRead() {}, write() {} };

async function start({ permit = undefined, ...options } = {}) {
  const node = new RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
    storage: memoryStorage(),
    stateMachine: new KvStateMachine(),
    // It comes with the node's first tick, and would send a status in the middle of a test.
    silentEvents: ['cluster.quorum.achieved'],
  });
  await node.start();
  onTestFinished(() => node.stop({ graceful: false }));
  await node.barrier();
  const server = new ClientServer(node, options);
  const all = [];
  const connection = server.accept(
    {
      send: (frame, sent) => sent(all.push(...JSON.parse(frame))),
      pause() {},
      resume() {},
      close: () => connection.ended(),
      terminate: () => connection.ended(),
    },
    { permit, carriesBytes: true },
  );
  onTestFinished(() => connection.ended());
  const send = (...messages) => connection.receive(JSON.stringify(messages));
  /** Resolves with the next message other than a status. */
  async function next() {
    const at = () => all.findIndex(([type]) => type !== 'status');
    await expect.poll(at, { interval: 1 }).not.toBe(-1);
    return all.splice(0, at() + 1).at(-1);
  }
  const respond = (message) => next(send(message));
  return { node, server, connection, all, send, next, respond };
}

describe('a call', () => {
  it('reaches its method with its arguments, and only with the options that the operation has', async () => {
    const { node, respond } = await start();
    const removeNode = vi.spyOn(node, 'removeNode').mockResolvedValue({ index: 7 });
    const call = callOf(1, 'removeNode', ['b', 'surplus'], { dryRun: true, timeoutMs: 5, force: true });
    expect(await respond(call)).toEqual(['return', 1, { index: 7 }]);
    expect(removeNode.mock.calls).toEqual([['b', { dryRun: true, timeoutMs: 5, signal: expect.any(AbortSignal) }]]);
  });

  it.each([
    ['a method that is no operation', callOf(1, 'stop'), 'RAFT_UNSUPPORTED_VERSION'],
    ['an inherited name', callOf(1, 'constructor'), 'RAFT_UNSUPPORTED_VERSION'],
    ['overlong arguments', callOf(1, 'removeNode', ['x'.repeat(20_000)]), 'RAFT_VALIDATION'],
    ['metrics that are not enabled', callOf(1, 'metrics'), 'RAFT_INVALID_CONFIG'],
    ['a method that rejects', callOf(1, 'promoteNode', ['z']), 'RAFT_NODE_NOT_FOUND'],
  ])('of %s fails alone, and frees its id', async (_, call, code) => {
    const { respond } = await start();
    expect(await respond(call)).toEqual(errorOf(1, code));
    expect(await respond(callOf(1, 'why'))).toEqual(['return', 1, expect.any(String)]);
  });

  it.each([[['call', 1, 7, [], {}]], [['call', 1, 'why', {}, {}]], [['call', 1, 'why', [], null]]])(
    'that is malformed, as %j, closes the connection',
    async (call) => {
      const { respond } = await start();
      expect(await respond(call)).toMatchObject(['closing', { code: 'RAFT_VALIDATION' }]);
    },
  );

  it('whose arguments are nested too deeply to be measured is rejected as invalid', async () => {
    const { connection, next } = await start();
    connection.receive(`[["call",1,"waitFor",${'['.repeat(50_000)}${']'.repeat(50_000)},{}]]`);
    expect(await next()).toEqual(errorOf(1, 'RAFT_VALIDATION'));
  });

  it("gives the server's metrics", async () => {
    const { respond } = await start({ metrics: async () => ({ body: 'raft_term 1' }) });
    expect(await respond(callOf(1, 'metrics'))).toEqual(['return', 1, 'raft_term 1']);
  });

  it('is forbidden by a permit that cannot judge it', async () => {
    const { respond } = await start({ permit: reader });
    expect(await respond(callOf(1, 'why'))).toEqual(errorOf(1, 'RAFT_FORBIDDEN'));
  });

  it('does not run if the permit rejects its route, which it gets with the subject', async () => {
    const perform = vi.fn().mockRejectedValue(new RaftError('RAFT_FORBIDDEN', 'no'));
    const { node, respond } = await start({ permit: { ...reader, perform } });
    const removeNode = vi.spyOn(node, 'removeNode');
    expect(await respond(callOf(1, 'removeNode', ['b'], { dryRun: true }))).toEqual(errorOf(1, 'RAFT_FORBIDDEN'));
    expect(perform.mock.calls).toEqual([['POST /nodes/remove', 'b (dry run)', expect.any(Function)]]);
    expect(removeNode).not.toHaveBeenCalled();
  });

  it("that changes the node sends the new status first, which has the leader's address", async () => {
    const { all, send, respond } = await start();
    await respond(callOf(1, 'why'));
    send(callOf(2, 'barrier'));
    // On a slow machine, a periodic status may come as well.
    await expect.poll(() => all.map(([type]) => type).join(), { interval: 1 }).toMatch(/^(status,)+return/);
    expect(all[0][1].service.leaderNode).toMatchObject({ id: 'a', address: 'memory' });
  });

  it.each([
    ['it is cancelled', ({ send }) => send(['cancel', 1])],
    ['the connection ends', ({ connection }) => connection.ended()],
  ])('is aborted when %s', async (_, end) => {
    const client = await start();
    const snapshot = vi.spyOn(client.node, 'snapshot').mockReturnValue(new Promise(() => {}));
    client.send(callOf(1, 'snapshot'));
    await expect.poll(() => snapshot.mock.calls, { interval: 1 }).toHaveLength(1);
    const [[{ signal }]] = snapshot.mock.calls;
    expect(signal.aborted).toBe(false);
    end(client);
    expect(signal.aborted).toBe(true);
  });
});

describe('a backup', () => {
  async function startBackup() {
    const client = await start();
    const source = { pulled: 0, isClosed: false };
    vi.spyOn(client.node, 'backup').mockImplementation(async function* () {
      try {
        for (const byte of [1, 255]) yield Uint8Array.of(byte, ++source.pulled);
      } finally {
        source.isClosed = true;
      }
    });
    return { ...client, source, first: await client.respond(callOf(1, 'backup')) };
  }

  it('comes in base64, one chunk for each request, and then frees its id', async () => {
    const { first, source, respond } = await startBackup();
    expect([first, source.pulled]).toEqual([['return', 1, 'AQE='], 1]);
    expect(await respond(['next', 1])).toEqual(['return', 1, '/wI=']);
    expect(await respond(['next', 1])).toEqual(['return', 1, null]);
    expect(await respond(callOf(1, 'why'))).toEqual(['return', 1, expect.any(String)]);
  });

  it('is closed when it is cancelled, and gives no further chunk', async () => {
    const { source, send, respond } = await startBackup();
    send(['cancel', 1], ['next', 1]);
    expect(await respond(callOf(2, 'why'))).toEqual(['return', 2, expect.any(String)]);
    expect(source).toEqual({ pulled: 1, isClosed: true });
  });

  it('closes the connection if its id is used again while it is open', async () => {
    const { respond } = await startBackup();
    expect(await respond(callOf(1, 'why'))).toMatchObject(['closing', { code: 'RAFT_VALIDATION' }]);
  });
});

it('a connection gets the events that it has asked for last, each after a status', async () => {
  const { node, all, respond } = await start();
  await respond(callOf(1, 'events', [['snapshot.started']]));
  await respond(callOf(2, 'events', [['snapshot.completed']]));
  await node.snapshot();
  const expected = [
    ['status', undefined],
    ['event', 'snapshot.completed'],
  ];
  await expect.poll(() => all.map(([kind, { type }]) => [kind, type]), { interval: 1 }).toEqual(expected);
});

it.each([
  ['succeed', ['a', 'b'], 'fulfilled'],
  ['end with a rejected one', ['a', 7], 'rejected'],
  ['begin with a rejected one', [7, 'b'], 'rejected'],
])('the permit can audit the commands of a message that %s', async (_, keys, status) => {
  const outcomes = [];
  const write = (count, propose) => void Promise.allSettled(propose()).then(([one]) => outcomes.push(count, one));
  const { node, connection } = await start({ permit: { ...reader, write } });
  const commands = keys.map((key) => Buffer.from(JSON.stringify({ type: 'set', key, value: 1 })));
  const messages = [
    ['session', 's', 0, node.term],
    ['commands', 1, 1, 9_000, { lengths: commands.map(({ length }) => length) }],
  ];
  connection.receive(encodeBinaryFrame(JSON.stringify(messages), commands));
  const reason = status === 'rejected' && { reason: expect.objectContaining({ code: 'RAFT_COMMAND_REJECTED' }) };
  await expect.poll(() => outcomes, { interval: 1 }).toEqual([2, { status, ...reason }]);
});

it('a client above the limit of connections learns the limit, and when to try again', async () => {
  const { server } = await start({ maxClientConnections: 1 });
  const details = { limit: 1, retryAfterMs: 5_000 };
  expect(() => server.checkRoom()).toThrow(expect.objectContaining({ code: 'RAFT_OVERLOADED', details }));
});
