import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { defineStateMachine } from '@raft/state-machine';
import { MapWithMachines } from '../../src/machines/map-with-machines.ts';
import Alarm from '../support/alarm.mjs';

const count = (_, list) => Array.from(Array.isArray(list) ? list : []).length;
export const lists = defineStateMachine({ initial: {}, commands: { count }, queries: { count } });
export const bytesOf = (json) => Buffer.from(JSON.stringify(json));
export const callOf = (json, name = 'lists') => ({ type: 'machine', name, data: bytesOf(json).toString('base64') });

/** In the codec's form, a number refers to another item of this list. The payload is at 2. */
export const withPayload = (...items) => [{ type: 1, payload: 2 }, 'count', ...items];
export const twoBuffers = withPayload([3, 4], ['Buffer', 5], ['Bytes', 5], [6], 'AAAA'.repeat(100));

/** A user's codec that adds a byte to that of `defineStateMachine`. */
function wrapped() {
  const { codec, ...parts } = lists.create();
  const encode = (command) => Buffer.concat([Buffer.of(1), codec.encode(command)]);
  return { ...parts, codec: { ...codec, encode, decode: (bytes) => codec.decode(bytes.subarray(1)) } };
}

export const node = new RaftNode({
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
