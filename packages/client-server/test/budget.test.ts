import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { expect, it, onTestFinished, vi } from 'vitest';
import { times } from '../../../tooling/vitest/lists.ts';
import { ClientServer } from '../src/index.ts';

const MiB = 1024 * 1024;
const large = 'x'.repeat(200_000);
const get = (id) => ['read', id, 30_000, [{ type: 'get', key: 'large' }], {}];

/** Advances the fake time by 10 ms, after the server has done its work, which it spreads over event-loop iterations. */
async function tick() {
  for (let i = 0; i < 20; i++) await new Promise(setImmediate);
  vi.advanceTimersByTime(10);
}

async function settle() {
  for (let i = 0; i < 10; i++) await tick();
}

async function until(check) {
  for (let ticks = 0; ; ticks++) {
    try {
      return await check();
    } catch (error) {
      if (ticks === 1_000) throw error;
    }
    await tick();
  }
}

async function start(options = {}) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const parts = { stateMachine: new KvStateMachine(), storage: memoryStorage() };
  const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
  const node = new RaftNode({ nodeId: 'a', peers: [{ id: 'a', address: 'memory', port: 1 }], transport, ...parts });
  await Promise.all([node.start(), until(() => expect(node.isLeader).toBe(true))]);
  onTestFinished(() => node.stop({ graceful: false }));
  const kv = new KvClient(node);
  await kv.txn({ then: [{ type: 'set', key: 'large', value: large }] });
  const server = new ClientServer(node, { maxBufferedBytes: 4 * MiB, ...options });

  /** A client that reads nothing until `drain`, unless it is `prompt`. */
  function client(isPrompt = false, socketBytes = 0) {
    let prompt = isPrompt;
    const self = { messages: [], unsent: [], unsentBytes: 0, mostUnsent: 0, isPaused: false, isTerminated: false };
    const drain = () => {
      prompt = true;
      self.unsentBytes = 0;
      for (const sent of self.unsent.splice(0)) sent();
    };
    const connection = server.accept({
      send(frame, sent) {
        for (const message of JSON.parse(frame)) {
          self.messages.push(message[0] === 'error' ? message : message.slice(0, 2));
        }
        if (self.unsentBytes + frame.length < socketBytes) return sent();
        self.unsent.push(sent);
        self.unsentBytes += frame.length;
        self.mostUnsent = Math.max(self.mostUnsent, self.unsentBytes);
        if (prompt) setImmediate(drain);
      },
      pause: () => Object.assign(self, { isPaused: true }),
      resume: () => Object.assign(self, { isPaused: false }),
      close: () => connection.ended(),
      terminate() {
        self.isTerminated = true;
        connection.ended();
      },
    });
    onTestFinished(() => connection.ended());
    const stall = () => {
      prompt = false;
      return self;
    };
    const send = (messages) => connection.receive(JSON.stringify(messages));
    return Object.assign(self, {
      connection,
      stall,
      drain,
      send,
      of: (type) => self.messages.filter(([one]) => one === type),
    });
  }
  return { node, kv, client };
}

it('answers many gets of a large value in turn, as the client reads them', async () => {
  const slow = (await start()).client();
  slow.send(times(100, get));
  await until(() => expect(slow.unsentBytes).toBeGreaterThan(MiB));
  await settle();
  slow.drain();
  await until(() => expect(slow.of('result')).toHaveLength(100));
  expect(slow.mostUnsent).toBeLessThan(1.5 * MiB);
});

it('gives a large value to many watches in turn', async () => {
  const { kv, client, node } = await start();
  const slow = client();
  const from = node.clusterInfo().lastApplied + 1;
  slow.send(times(100, (id) => ['watch', id, [{ key: 'large' }], { from, progressIntervalMs: 60_000, credit: 4 }]));
  await kv.set('large', large);
  await until(() => expect(slow.unsentBytes).toBeGreaterThan(MiB));
  await settle();
  slow.drain();
  await until(() => expect(slow.of('batch')).toHaveLength(100));
  expect(slow.mostUnsent).toBeLessThan(1.5 * MiB);
});

it('runs no query for a client that does not read, and refuses it at its deadline', async () => {
  const { client, node } = await start();
  const slow = client();
  slow.send(times(8, get));
  await until(() => expect(slow.unsentBytes).toBeGreaterThan(MiB));
  const query = vi.spyOn(node.options.stateMachine, 'query');
  // Some of the first gets may run only after the drain. A key of its own tells this one from them.
  slow.send([['read', 100, 30, [{ type: 'get', key: 'late' }], {}]]);
  await settle();
  slow.drain();
  await until(() => expect(slow.of('error')).toMatchObject([['error', 100, { code: 'RAFT_OVERLOADED' }]]));
  expect(query.mock.calls.map(([{ key }]) => key)).not.toContain('late');
});

it('serves a client that reads beside others that do not', async () => {
  const { client } = await start();
  // Their sockets take a status, which can come at any time. Clients with one unsent would get only half of the budget.
  const stalled = times(Math.ceil((4 * MiB) / large.length), () => client(true, 8_192));
  const unsentBytes = () => stalled.reduce((sum, one) => sum + one.unsentBytes, 0);
  await settle();
  // One request each fills the budget on any machine. With more, how full it gets depends on how many run in one
  // event-loop iteration.
  for (const one of stalled) one.stall().send([get(0)]);
  await until(() => expect(unsentBytes()).toBeGreaterThan(4 * MiB));
  for (const one of stalled) one.send(times(9, (i) => get(i + 1)));
  await settle();
  expect(unsentBytes()).toBeLessThan(4.5 * MiB);
  const prompt = client(true);
  prompt.send([get(1)]);
  await until(() => expect(prompt.of('result')).toHaveLength(1));
  expect(prompt.isTerminated).toBe(false);
  expect(stalled.some(({ isTerminated }) => isTerminated)).toBe(true);
});

it('stops reading from a client whose requests have used its share, and refuses what has arrived beyond it', async () => {
  const eager = (await start()).client(true);
  const waiting = (id) => ['read', id, 300, [{ type: 'count', junk: times(26_000, () => ({})) }], { minIndex: 1e9 }];
  eager.send([waiting(1)]);
  await until(() => expect(eager.isPaused).toBe(true));
  eager.send([waiting(2)]);
  await until(() =>
    expect(eager.of('error').map(([, id, { code }]) => [id, code])).toEqual([
      [2, 'RAFT_OVERLOADED'],
      [1, 'RAFT_TIMEOUT'],
    ]),
  );
  await until(() => expect(eager.isPaused).toBe(false));
});

it('reads on in a large frame only when there is room for it', async () => {
  const { client } = await start();
  const first = client(true);
  const second = client(true);
  for (const { connection } of [first, second]) connection.arriving(100_000);
  expect(first.isPaused).toBe(false);
  expect(second.isPaused).toBe(true);
  first.send([['ping']]);
  await until(() => expect(second.isPaused).toBe(false));
});

it('drops the large results of commands that it has no room for, and says that they were applied', async () => {
  const { client, kv, node } = await start();
  const slow = client();
  const txn = {
    type: 'txn',
    then: [
      { type: 'increment', key: 'n' },
      { type: 'get', key: 'large' },
    ],
  };
  slow.send([['session', 's', 0, node.term], ...times(30, (i) => ['apply', i, i + 1, 30_000, [txn]])]);
  await until(async () => expect((await kv.get('n'))?.value).toBe(30));
  slow.drain();
  await until(() => expect(slow.of('result').length + slow.of('error').length).toBe(30));
  expect(slow.of('result').length).toBeLessThan(15);
  expect(slow.of('error')[0][2]).toMatchObject({ code: 'RAFT_OVERLOADED', indeterminate: true });
});

it('counts a watch with a large query as several, and rejects a budget that is too small', async () => {
  const { client, node } = await start({ maxClientWatches: 10 });
  const prompt = client(true);
  prompt.send([['watch', 1, [{ prefix: large }], { from: 1, progressIntervalMs: 0, credit: 1 }]]);
  await until(() => expect(prompt.of('error')).toMatchObject([['error', 1, { code: 'RAFT_OVERLOADED' }]]));
  expect(() => new ClientServer(node, { maxBufferedBytes: 64 })).toThrow('maxBufferedBytes must be');
});
