/** Which problems end a connection, and which only a call. */
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { ClientServer } from '../src/index.ts';

const node = new RaftNode({
  nodeId: 'a',
  peers: [{ id: 'a', address: 'memory', port: 1 }],
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
  storage: memoryStorage(),
  stateMachine: new KvStateMachine(),
});
await node.start();
afterAll(() => node.stop({ graceful: false }));
afterEach(() => void vi.useRealTimers());

function accept(server = new ClientServer(node)) {
  const messages = [];
  const send = (frame, sent) => sent(messages.push(...JSON.parse(frame).filter(([type]) => type !== 'status')));
  const carrier = { send, pause: vi.fn(), resume() {}, close: () => connection.ended(), terminate() {} };
  const connection = server.accept(carrier);
  return { connection, messages, pause: carrier.pause };
}

it('a query that cannot be decoded fails alone, and a malformed frame ends the connection', async () => {
  const { connection, messages } = accept();
  connection.receive(JSON.stringify([['read', 1, 9_000, {}, {}]]));
  await vi.waitFor(() => expect(messages).toHaveLength(1), { timeout: 30_000, interval: 2 });
  connection.receive('[');
  expect(messages).toMatchObject([
    ['error', 1, { code: 'RAFT_INVALID_COMMAND' }],
    ['closing', { code: 'RAFT_VALIDATION', fatal: false }],
  ]);
});

it.each([
  ['throws', () => JSON.parse('')],
  ['rejects', () => Promise.reject(new Error('no words'))],
])('the client gets the original error if reword %s', async (_, reword) => {
  const { connection, messages } = accept(new ClientServer(node, { reword }));
  connection.receive(JSON.stringify([['read', 1, 9_000, {}, {}]]));
  await vi.waitFor(() => expect(messages).toHaveLength(1), { timeout: 30_000, interval: 2 });
  expect(messages).toMatchObject([['error', 1, { code: 'RAFT_INVALID_COMMAND' }]]);
  connection.ended();
});

it('a text frame may be passed as its bytes', () => {
  const { connection, messages } = accept();
  connection.receive(Buffer.from('[["index",1]]'));
  connection.receive(Buffer.from('['));
  expect(messages).toMatchObject([
    ['index', 1, expect.any(Number)],
    ['closing', { code: 'RAFT_VALIDATION' }],
  ]);
});

it('a frame above 64 KiB waits for room, and is refused after ten seconds', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const server = new ClientServer(node, { maxBufferedBytes: 4 * 1024 * 1024 });
  const first = accept(server);
  const { connection, messages, pause } = accept(server);
  first.connection.arriving(100_000);
  connection.arriving(64 * 1024);
  expect(pause).not.toHaveBeenCalled();
  connection.arriving(1);
  vi.advanceTimersByTime(9_999);
  expect(pause.mock.calls).toHaveLength(1);
  expect(messages).toEqual([]);
  vi.advanceTimersByTime(1);
  expect(messages).toMatchObject([['closing', { code: 'RAFT_OVERLOADED' }]]);
  first.connection.ended();
});

it.each([
  ['created', 'RAFT_NOT_STARTED'],
  ['starting', 'RAFT_NOT_STARTED'],
  ['stopped', 'RAFT_STOPPED'],
])('a node that is %s refuses a connection with %s', (state, code) => {
  using _ = vi.spyOn(node, 'state', 'get').mockReturnValue(state);
  expect(() => accept()).toThrow(expect.objectContaining({ code }));
});

it.each([
  [{ RAFT_OVERLOADED: 3, RAFT_OWN_LABEL: 1 }, [{ reason: 'RAFT_OVERLOADED', commands: 3 }]],
  [{ RAFT_OVERLOADED: -1, RAFT_TIMEOUT: '1', RAFT_ELECTION_TIMEOUT: 0.5, aborted: 1e300 }, []],
  [null, []],
])('of the unsent writes %j in a ping, the node counts %j', (unsent, counted) => {
  using count = vi.spyOn(node.parts.lifecycle.live.proposalMetrics, 'count');
  const { connection, messages } = accept();
  connection.receive(JSON.stringify([['ping', unsent]]));
  expect(count.mock.calls.map(([calls]) => calls)).toEqual(counted);
  expect(messages).toEqual([]);
  connection.ended();
});
