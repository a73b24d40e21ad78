import { createHook } from 'node:async_hooks';
import { encodeBinaryFrame } from '@raft/base/client-protocol';
import { toLogForm } from '@raft/base/internal';
import { jsonCodec, MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { afterAll, expect, it, vi } from 'vitest';
import { drawBelow, seededRandom } from '../../../tooling/vitest/random.ts';
import { localClient } from '../../client/src/carrier.ts';
import { ClientServer } from '../src/index.ts';

const map = new KvStateMachine();
const node = new RaftNode({
  nodeId: 'a',
  peers: [{ id: 'a', address: 'memory', port: 1 }],
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
  storage: memoryStorage(),
  stateMachine: map,
});
await node.start();
await node.barrier();
afterAll(() => node.stop({ graceful: false }));

const server = new ClientServer(node);
const idle = { pause() {}, resume() {}, close() {}, terminate() {} };
const long = 'v'.repeat(600);
const set = (key, value: unknown = long) => ({ type: 'set', key, value });
const txn = { type: 'txn', then: [set('a'), set('b', { long }), { ...set('c'), encoding: 'base64' }] };
const logFormOf = (command) => toLogForm(command, map.raftHooks);
let sessions = 0;

function frameOf(commands: Buffer[], session = `s${sessions++}`) {
  const lengths = commands.map(({ length }) => length);
  const messages = [
    ['session', session, 0, node.clusterInfo().term],
    ['commands', 1, 1, 30_000, { lengths }],
  ];
  return encodeBinaryFrame(JSON.stringify(messages), commands);
}

/** The first `count` responses, or those up to the end of the connection. */
async function responsesTo(frame, count = 1) {
  const messages = [];
  let connection: ReturnType<ClientServer['accept']>;
  await new Promise<void>((resolve) => {
    function send(text, sent) {
      messages.push(...JSON.parse(text).filter(([type]) => type !== 'status'));
      sent();
      if (messages.length >= count || messages.at(-1)?.[0] === 'closing') resolve();
    }
    connection = server.accept({ ...idle, send }, { carriesBytes: true });
    connection.receive(frame);
  });
  connection.ended();
  return messages;
}

function clientOf(carriesBytes: boolean, carried = (frame) => frame) {
  const frames = [];
  const { client } = localClient('a', (_url, _settings, events) => {
    const connection = server.accept({ ...idle, send: (text, sent) => sent(events.frame(text)) }, { carriesBytes });
    const send = (frame) => frames.push(frame) && connection.receive(carried(frame));
    return { bytesRead: 0, send, sendBytes: send, terminate: connection.ended };
  });
  return { kv: new KvClient(client), frames, [Symbol.asyncDispose]: () => client.close() };
}

it('each command of a frame has its own index and outcome, and a repeated frame gets the same', async () => {
  const frame = frameOf([set('k'), set(''), txn].map(logFormOf));
  const first = await responsesTo(frame, 3);
  expect(first.map(([type, id]) => `${type} ${id}`)).toEqual(['result 1', 'error 2', 'result 3']);
  expect(first[2][2]).toBe(first[0][2] + 2);
  expect(await responsesTo(frame, 3)).toEqual(first);
});

it.each([1, long, { long: long + long }, Buffer.alloc(2_000, 7)])(
  'a retry in a text frame is recognized (%#)',
  async (value) => {
    await using binary = clientOf(true);
    await using text = clientOf(false);
    const session = { id: `s${sessions++}`, sequence: 1 };
    const first = await binary.kv.set('k', value, { session });
    expect(await text.kv.set('k', value, { session })).toEqual(first);
    expect(binary.frames.some(Buffer.isBuffer)).toBe(true);
    expect(text.frames.some(Buffer.isBuffer)).toBe(false);
  },
);

it('a text frame that arrives as bytes is read as UTF-8', async () => {
  const key = 'größe/鍵/🔑';
  await node.apply(set(key, 'found'));
  await using client = clientOf(true, (frame) => Buffer.from(frame));
  expect(await client.kv.get(key)).toMatchObject({ key, value: 'found' });
});

it('bytes cross the connection without base64', async () => {
  await using client = clientOf(true);
  await client.kv.set('k', Buffer.alloc(30_000, 255));
  expect(client.frames.find(Buffer.isBuffer).length).toBeLessThan(30_500);
});

it.each([
  ['set', (kv) => kv.set('k', long.repeat(2))],
  ['txn', (kv) => kv.txn({ then: [set('k', long.repeat(2))] })],
])('the value of a %s is encoded once and parsed once', async (_, write) => {
  await using client = clientOf(true);
  const stringify = vi.spyOn(JSON, 'stringify');
  const parse = vi.spyOn(JSON, 'parse');
  await write(client.kv);
  expect(stringify.mock.results.filter(({ value }) => value?.includes(long))).toHaveLength(1);
  expect(parse.mock.calls.filter(([text]) => text.includes(long))).toHaveLength(1);
});

it.each([
  ['a second value', `\x01"type":"set","key":"forged","value":1,"value":"${long}"}`],
  ['another type behind the value', `\x01"type":"set","key":"forged","value":"${long}","type":"access"}`],
  ['a value that is not JSON', `\x01"type":"set","key":"forged","value":${long}}`],
  ['a number that is too large', `\x01"type":"set","key":"forged","value":["${long}",1e999]}`],
  ['too deep a value', `\x01"type":"set","key":"forged","value":${'['.repeat(120)}${']'.repeat(120)}}`],
  ['no closing brace', `\x01"type":"set","key":"forged","value":"${long}" `],
])('an attachment with %s is not stored', async (_, text) => {
  const [response] = await responsesTo(frameOf([Buffer.from(text)]));
  expect(response.at(-1).code).toMatch(/^RAFT_(VALIDATION|INVALID_COMMAND|COMMAND_REJECTED)$/);
  expect(map.query({ type: 'get', key: 'forged' })).toBeNull();
});

it.each([1, 2, 3])('corrupt frames get a result or a typed error, and stop no member (seed %i)', async (seed) => {
  const random = seededRandom(seed);
  const below = (count) => drawBelow(random, count);
  const pieces = ['"', '\\', '}', '[', ',', '\0', '\x01', '\xff', '-', '9', 'text', 'json', 'null', '__proto__'];
  const corrupt = (bytes: Buffer) => {
    const at = below(4) === 0 ? bytes.length - 1 - below(4) : below(Math.min(bytes.length, 330));
    if (below(8) === 0) return bytes.subarray(0, at);
    bytes.write(pieces[below(pieces.length)], at, 'latin1');
    return bytes;
  };
  const types = new Set();
  for (let round = 0; round < 300; round++) {
    const command = logFormOf([set('k', 1), set('k', [long]), txn][below(3)]);
    const [response] = await responsesTo(below(3) === 0 ? corrupt(frameOf([command])) : frameOf([corrupt(command)]));
    types.add(response[0]);
    if (response[0] !== 'result') expect(response.at(-1).code).toMatch(/^RAFT_(?!INTERNAL)/);
    for (const entry of map.query({ type: 'range' }).entries) {
      expect(() => jsonCodec().encode(entry.value)).not.toThrow();
    }
  }
  expect(types).toEqual(new Set(['result', 'error', 'closing']));
  expect(node.state).toBe('running');
});

// It is the last test, because the node takes the jump of time afterwards for a stall.
it("the member's promises and timers do not grow with the commands of a frame", async () => {
  async function resourcesFor(count: number) {
    const frame = frameOf(Array(count).fill(logFormOf(set('k'))));
    let resources = 0;
    const hook = createHook({ init: () => void resources++ }).enable();
    await responsesTo(frame, count);
    hook.disable();
    return resources;
  }
  // Time stands still, because a busy machine would add time slices.
  vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  // The applier reports every 128 entries, and the node's timers still fire.
  expect(Math.min(await resourcesFor(1_000), await resourcesFor(1_000))).toBeLessThan(500);
});
