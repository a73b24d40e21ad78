import { expect, it } from 'vitest';
import { startingNode } from '../node/support/starting-node.js';

it.each([
  [2, undefined],
  [4, 'RAFT_IDENTITY_CONFLICT'],
])(
  'a node removed at entry 3, which a member rejects by the configuration of entry %i, fails with %s',
  async (index, rejection) => {
    const configuration = { voters: ['a'], oldVoters: null, index, committedIndex: index };
    const started = await startingNode({ b: 'otherData' }, { configuration }, {}, { isRemoved: true });
    expect(started).toMatchObject({ isAdmitted: false, rejection });
  },
);
