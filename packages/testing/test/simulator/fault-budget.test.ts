import { expect, it } from 'vitest';
import { isHealed } from '../../src/simulator/fault-budget.ts';

const configuration = { members: [{ id: 'a' }, { id: 'b' }], voters: ['a'], oldVoters: null };

const runWith = (lastIndex) => {
  const replica = { term: 1, admitted: true, log: { lastIndex, isWhole: true, configuration } };
  return { node: { lifecycle: { runtime: { replica } } } };
};

/** An admitted learner of a cluster that has committed 10 entries. */
function learner({ loaded, onDisk }) {
  const ledger = { newestTerm: 1, lastCommitted: 10, termCommittedAt: () => 1 };
  const durableLog = { lastIndex: onDisk, holds: (index) => index <= onDisk };
  const world = { ledger, leader: { run: runWith(10) } };
  return { id: 'b', isUp: true, rotten: null, run: runWith(loaded), disk: { durableLog }, world };
}

it('counts a node as healed when its log has every committed entry', () => {
  expect(isHealed(learner({ loaded: 10, onDisk: 10 }))).toBe(true);
  expect(isHealed(learner({ loaded: 10, onDisk: 9 }))).toBe(false);
});

it('does not count entries that are still on the disk, but that the node has not loaded', () => {
  expect(isHealed(learner({ loaded: 0, onDisk: 10 }))).toBe(false);
  expect(isHealed(learner({ loaded: 10, onDisk: 12 }))).toBe(false);
});
