import type { CallRequest } from '@raft/base';
import { expect, it } from 'vitest';
import { PeerRpc } from '../../../src/node/loop/peer-rpc.js';
import { RequestIds } from '../../../src/node/loop/request-ids.js';

it('a response counts once, and only from the node that was asked', () => {
  const asked: CallRequest[] = [];
  const transport = { send: (_: string, message: unknown) => asked.push(message as CallRequest) };
  const calls = new PeerRpc(transport as never, new RequestIds(() => 0), { now: () => 0 });
  const heard: number[] = [];
  calls.ask('b', 'double', 2, (answer: number) => heard.push(answer));
  const answer = (from: string, body: string): boolean =>
    calls.answered(from, { type: 'callResponse', id: asked[0]!.id, body, error: '' });
  expect([answer('c', '5'), answer('b', '4'), answer('b', '4')]).toEqual([false, true, false]);
  expect(heard).toEqual([4]);
});

it('many newer requests push out only one that has waited for 5 s', () => {
  const asked = [];
  let now = 0;
  const calls = new PeerRpc({ send: (_, message) => asked.push(message) }, new RequestIds(() => 0), { now: () => now });
  const isAwaited = (i) => calls.answered('b', { type: 'callResponse', id: asked[i].id, body: '0', error: '' });
  for (let i = 0; i < 3_000; i++) calls.ask('b', 'ping', null, () => {});
  expect(isAwaited(0)).toBe(true);
  now = 5_000;
  calls.ask('b', 'ping', null, () => {});
  expect([2_000, 2_001].map(isAwaited)).toEqual([false, true]);
});
