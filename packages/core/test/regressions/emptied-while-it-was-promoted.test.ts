import { expect, it } from 'vitest';
import { startingNode } from '../node/support/starting-node.js';

/**
 * Found by the simulator beyond the fault budget (seed 80003): a node was wiped again while its former incarnation was
 * being promoted. Members that had not learned of that accepted the new incarnation, and counted towards the majority
 * of the former one.
 */
it('a node with wiped storage is not admitted if one peer knows its former storage, even if peers with an older configuration accept it', async () => {
  const responses = { b: 'accepted', c: 'accepted', d: 'otherData' } as const;
  const older = { voters: ['b', 'c', 'd', 'e'], oldVoters: null, index: 1, committedIndex: 1 };
  const saidBy = { b: { configuration: older }, c: { configuration: older }, d: { incarnation: 'former' } };
  expect(await startingNode(responses, {}, saidBy, { isEmpty: true })).toEqual({
    wasAdmittedAtOnce: false,
    isAdmitted: false,
  });
  const known = { ...saidBy, d: { incarnation: 'data' } };
  expect(await startingNode(responses, {}, known, { isEmpty: true })).toMatchObject({ isAdmitted: true });
});
