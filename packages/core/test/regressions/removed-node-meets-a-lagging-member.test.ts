import { expect, it } from 'vitest';
import { startingNode } from '../node/support/starting-node.js';

it.each([
  [2, undefined],
  [4, 'RAFT_IDENTITY_CONFLICT'],
])(
  'a node that was removed at entry 3 is not admitted by a member with the configuration of entry %i (error: %s)',
  async (index, rejection) => {
    const configuration = { voters: ['a'], oldVoters: null, index, committedIndex: index };
    const started = await startingNode({ b: 'otherData' }, { configuration }, {}, { isRemoved: true });
    expect(started).toMatchObject({ isAdmitted: false, rejection });
  },
);
