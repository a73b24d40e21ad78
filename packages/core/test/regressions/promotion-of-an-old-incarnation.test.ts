import type { Configuration } from '@raft/base';
import { expect, it } from 'vitest';
import { planPromote } from '../../src/node/membership/changes.js';

/**
 * Found by the simulator: a message from a storage that was wiped since arrived late, and the promotion pinned that old
 * incarnation. The node's next start was rejected.
 */
it("promoting a learner records the learner's current storage incarnation in the configuration, if it is known", () => {
  const member = { id: 'd', address: 'd', port: 1, incarnation: '' };
  const configuration = {
    members: [member],
    voters: ['a'],
    oldVoters: null,
    learners: ['d'],
  } as unknown as Configuration;
  expect(planPromote(['d'], { incarnationOf: () => 'present' })(configuration)?.members).toEqual([
    { ...member, incarnation: 'present' },
  ]);
  expect(planPromote(['d'], { incarnationOf: () => undefined })(configuration)?.members).toEqual([member]);
});

it('an existing voter is unchanged when a promotion names it together with a learner', () => {
  const members = ['a', 'd'].map((id) => ({ id, address: id, port: 1, incarnation: id }));
  const configuration = { members, voters: ['a'], oldVoters: null, learners: ['d'] } as unknown as Configuration;
  const plan = planPromote(['a', 'd'], { incarnationOf: () => 'late' });
  expect(plan(configuration)?.members.map(({ incarnation }) => incarnation)).toEqual(['a', 'late']);
});
