import type { ProposeResponse } from '@raft/base';
import { expect, it } from 'vitest';
import { ForwardedProposals } from '../../../src/node/writes/forward-handler.js';
import { capabilities, disk } from '../support/capabilities.js';
import { contextWith } from '../support/context.js';

it.each([
  ['memory is short', [6, 6], 'RAFT_OVERLOADED'],
  ['one is too large', [9, 1], 'RAFT_COMMAND_TOO_LARGE'],
  ['there is room', [5, 5], undefined],
])('forwarded commands are accepted or rejected as a whole: %s', (_, sizes, code) => {
  const answers: ProposeResponse[] = [];
  let proposed = 0;
  const propose = (commands: readonly unknown[]) => {
    proposed += commands.length;
    return { accepted: true, term: 3, firstIndex: 8 };
  };
  const forwarded = new ForwardedProposals(
    contextWith({
      capabilities,
      disk,
      intake: { isOpen: true },
      replica: { leadership: {}, wasRemoved: () => false, term: 3, propose },
      driver: { input: (act: () => void) => act(), time: () => ({ now: 0, wall: 0 }) },
      transport: { send: (_to: string, answer: ProposeResponse) => answers.push(answer) },
      options: { heartbeatIntervalMs: 10, maxLargeCommandBytes: 8 },
      memory: { admits: (bytes: number) => bytes <= 10 },
    }),
  );
  const commands = sizes.map((bytes) => ({ data: Buffer.alloc(bytes), trace: '', session: false }));
  forwarded.receive({ id: 'b', incarnation: '' }, { type: 'proposeRequest', id: 1, term: 0, commands });
  const [{ error, firstIndex }] = answers as [ProposeResponse];
  expect(error === '' ? undefined : JSON.parse(error).code).toBe(code);
  expect([proposed, firstIndex]).toEqual(code === undefined ? [2, 8] : [0, 0]);
});
