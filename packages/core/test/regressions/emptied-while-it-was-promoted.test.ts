import { expect, it } from 'vitest';
import { startingNode } from '../node/support/starting-node.js';

/**
 * Found by the simulator beyond the fault budget (seed 80003): a node was wiped again while its former incarnation was
 * being promoted. Members that had not learned of that accepted the new incarnation, and counted towards the majority
 * of the former one.
 */
it('a wiped node is not admitted as its former incarnation by members that had not learned of that incarnation', async () => {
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
