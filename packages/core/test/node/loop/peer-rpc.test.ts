import { expect, it } from 'vitest';
import type { CallRequest } from '../../../src/contracts/messages.js';
import { PeerRpc } from '../../../src/node/loop/peer-rpc.js';
import { RequestIds } from '../../../src/node/loop/request-ids.js';

it('a response counts once, and only from the node that was asked', () => {
  const asked: CallRequest[] = [];
  const transport = { send: (_: string, message: unknown) => asked.push(message as CallRequest) };
  const calls = new PeerRpc(transport as never, new RequestIds(() => 0));
  const heard: number[] = [];
  calls.ask('b', 'double', 2, (answer: number) => heard.push(answer));
  const answer = (from: string, body: string): boolean =>
    calls.answered(from, { type: 'callResponse', id: asked[0]!.id, body, error: '' });
  expect([answer('c', '5'), answer('b', '4'), answer('b', '4')]).toEqual([false, true, false]);
  expect(heard).toEqual([4]);
});
