import { expect, it } from 'vitest';
import type { Configuration } from '../../src/contracts/configuration.js';
import { planPromote } from '../../src/node/membership/changes.js';

/**
 * Found by the simulator: a message of a storage that was emptied since arrived late, and the node's vote was given to the
 * data that were gone. Its next start was refused.
 */
it('a vote is given to the data that have caught up', () => {
  const member = { id: 'd', address: 'd', port: 1, incarnation: '' };
  const configuration = {
    members: [member],
    voters: ['a'],
    oldVoters: null,
    learners: ['d'],
  } as unknown as Configuration;
  expect(planPromote(['d'], { dataOf: () => 'present' })(configuration)?.members).toEqual([
    { ...member, incarnation: 'present' },
  ]);
  expect(planPromote(['d'], { dataOf: () => undefined })(configuration)?.members).toEqual([member]);
});

it('a member that votes already stays what it was when another one is promoted with it', () => {
  const members = ['a', 'd'].map((id) => ({ id, address: id, port: 1, incarnation: id }));
  const configuration = { members, voters: ['a'], oldVoters: null, learners: ['d'] } as unknown as Configuration;
  const plan = planPromote(['a', 'd'], { dataOf: () => 'late' });
  expect(plan(configuration)?.members.map(({ incarnation }) => incarnation)).toEqual(['a', 'late']);
});
