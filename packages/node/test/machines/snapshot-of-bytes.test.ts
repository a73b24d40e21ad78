import { pack } from '@raft/client/internal';
import { jsonCodec } from '@raft/core';
import { expect, it } from 'vitest';
import { HostedMachine } from '../../src/machines/hosted-machine.ts';

/** The first query of a state machine that is yet to migrate takes a snapshot of its initial state. */
function firstQuery(snapshot) {
  const stateMachine = { version: 2, apply() {}, query: () => 7, onVersionChange() {}, restore() {}, snapshot };
  const hosted = new HostedMachine('own', { stateMachine }, () => {});
  hosted.startVersion = 2;
  return hosted.query(pack('any', jsonCodec()));
}

it('a first query says what to write if snapshot() returns a Buffer', async () => {
  await expect(firstQuery(() => Buffer.from('{}'))).rejects.toThrow('Write: async *snapshot()');
});

it('a first query is answered if snapshot() returns an array of chunks', async () => {
  expect(await firstQuery(() => [Buffer.from('{}')])).toEqual(pack(7, jsonCodec()));
});
