import { expect, it } from 'vitest';
import { startingNode } from '../node/support/starting-node.js';

it.each([
  [2, undefined],
  [4, 'RAFT_IDENTITY_CONFLICT'],
])(
  'a node removed at log index 3 is not admitted, and gets an error only from a peer with a newer configuration (index %i, error: %s)',
  async (index, rejection) => {
    const configuration = { voters: ['a'], oldVoters: null, index, committedIndex: index };
    const started = await startingNode({ b: 'otherData' }, { configuration }, {}, { isRemoved: true });
    expect(started).toMatchObject({ isAdmitted: false, rejection });
  },
);
