import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { defineStateMachine } from '@raft/state-machine';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { forgedLength, refuseForgedLengths } from '../../../../tooling/vitest/forged-length.ts';
import { times } from '../../../../tooling/vitest/lists.ts';
import { spoilEachField } from '../../../../tooling/vitest/spoil.ts';
import { MapWithMachines } from '../../src/machines/map-with-machines.ts';
import Alarm from '../support/alarm.mjs';

const count = (_, list) => Array.from(Array.isArray(list) ? list : []).length;
const lists = defineStateMachine({ initial: {}, commands: { count }, queries: { count } });
const bytesOf = (json) => Buffer.from(JSON.stringify(json));
const callOf = (json, name = 'lists') => ({ type: 'machine', name, data: bytesOf(json).toString('base64') });

/** In the codec's form, a number refers to another item of this list. The payload is at 2. */
const withPayload = (...items) => [{ type: 1, payload: 2 }, 'count', ...items];
const twoBuffers = withPayload([3, 4], ['Buffer', 5], ['Bytes', 5], [6], 'AAAA'.repeat(100));

/** A user's codec that adds a byte to that of `defineStateMachine`. */
function wrapped() {
  const { codec, ...parts } = lists.create();
  const encode = (command) => Buffer.concat([Buffer.of(1), codec.encode(command)]);
  return { ...parts, codec: { ...codec, encode, decode: (bytes) => codec.decode(bytes.subarray(1)) } };
}

const node = new RaftNode({
  nodeId: 'a',
  peers: [{ id: 'a', address: 'memory', port: 1 }],
  stateMachine: new MapWithMachines({
    lists: lists.create(),
    wrapped: wrapped(),
    alarm: { stateMachine: new Alarm() },
  }),
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});

beforeAll(async () => {
  await node.start();
  await node.apply(callOf(twoBuffers));
  await node.apply(callOf({ name: 'tea', afterMs: 1 }, 'alarm'));
});
afterAll(() => node.stop());

async function survives(call: () => Promise<unknown>): Promise<void> {
  await call().catch((error) => expect(error.code).not.toBe('RAFT_INTERNAL'));
  expect(node.failure).toBe(null);
}

const sparseList = [-7, forgedLength];

describe.each(['apply', 'read'])('%s of a state machine beside the map', (method) => {
  it('fails only its call if a field is wrong, in the call or in its data', async () => {
    const valid = callOf(twoBuffers);
    await spoilEachField(valid, (spoil) => survives(() => node[method](spoil(valid))));
    await spoilEachField(twoBuffers, (spoil) => survives(() => node[method](callOf(spoil(twoBuffers)))));
  });

  it('takes its data as a list of bytes too', async () => {
    const call = callOf(twoBuffers);
    const bytes = bytesOf(twoBuffers);
    const { value } = await node[method](call);
    for (const data of [[...bytes], bytes.toJSON(), { ...bytes, length: bytes.length }]) {
      expect((await node[method]({ ...call, data })).value).toEqual(value);
    }
  });

  it.each([
    ['bytes with a forged length', /base64/, withPayload(['Buffer', 3], [4], { length: 5 }, forgedLength)],
    ['bytes from a sparse list', /base64/, withPayload(['Bytes', 3], [4], sparseList)],
    ['a sparse list', /too large/, withPayload(sparseList)],
    ['a sparse list as its type', /^.{0,99}unknown .{0,99}$/, [{ type: 1 }, sparseList]],
    ['a list that doubles 40 times', /too large/, withPayload(...times(40, (i) => [i + 3, i + 3]), 0)],
    [
      'thousands of buffers from one text',
      /repeats/,
      withPayload(
        times(4_000, (i) => i + 5),
        [4],
        'A'.repeat(100_000),
        ...times(4_000, () => ['Buffer', 3]),
      ),
    ],
  ])('rejects %s', { tags: ['variant'] }, async (_, reason, json) => {
    vi.spyOn(process, 'constrainedMemory').mockReturnValue(256 * 1024 * 1024);
    const invalid = { code: 'RAFT_INVALID_COMMAND', message: expect.stringMatching(reason) };
    await refuseForgedLengths(() => expect(node[method](callOf(json))).rejects.toMatchObject(invalid));
  });
});

it('a command that an earlier release has logged still decodes, although a new call like it is rejected', async () => {
  const listOfBytes = withPayload(['Buffer', 3], [4], [5, 5], 7);
  expect(lists.create().codec.decode(bytesOf(listOfBytes)).payload).toEqual(Buffer.of(7, 7));
  await expect(node.apply(callOf(listOfBytes))).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
});

it('a wrong field in the watch of a state machine fails only that watch', async () => {
  const valid = callOf({}, 'alarm');
  async function watch(query): Promise<void> {
    for await (const _batch of node.watch(query, { progressIntervalMs: 10 })) return;
  }
  await watch(valid);
  await spoilEachField(valid, (spoil) => survives(() => watch(spoil(valid))));
});

it("a codec that wraps a definition's own decodes its commands itself", async () => {
  const data = Buffer.concat([Buffer.of(1), bytesOf(twoBuffers)]).toString('base64');
  const { value } = await node.apply(callOf(twoBuffers));
  expect((await node.apply({ type: 'machine', name: 'wrapped', data })).value).toEqual(value);
});
