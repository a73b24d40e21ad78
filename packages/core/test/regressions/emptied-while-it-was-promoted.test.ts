import { expect, it } from 'vitest';
import { applicant } from '../node/support/applicant.js';

/**
 * Found by the simulator beyond the budget (seed 80003): a node was emptied once more while its former data got their vote back.
 * Who had not heard of that accepted the new ones, and counted among those that vote with the former.
 */
it('an emptied node is not accepted in the name of its former data, by members that had not heard of them', async () => {
  const responses = { b: 'accepted', c: 'accepted', d: 'otherData' } as const;
  const older = { voters: ['b', 'c', 'd', 'e'], oldVoters: null, index: 1, committedIndex: 1 };
  const saidBy = { b: { configuration: older }, c: { configuration: older }, d: { incarnation: 'former' } };
  expect(await applicant(responses, {}, saidBy, { isEmpty: true })).toEqual({
    wasAdmittedAtOnce: false,
    isAdmitted: false,
  });
  const known = { ...saidBy, d: { incarnation: 'data' } };
  expect(await applicant(responses, {}, known, { isEmpty: true })).toMatchObject({ isAdmitted: true });
});
