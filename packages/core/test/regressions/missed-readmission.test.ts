import { expect, it } from 'vitest';
import { parseBootId } from '../../src/consensus/state/peer-identity.js';
import { follower, fromB } from '../node/support/admission-server.js';

/**
 * Found by the simulator (seed 500): a member had lost its hard state and was readmitted. A node that had missed this
 * rejected it at its next start, and without the two of them no leader could be elected.
 */
it('a follower that missed a member being re-added with new storage accepts the new storage, and then rejects the old', async () => {
  const { knownBoots, rule } = await follower();
  expect(await rule(fromB)).toMatchObject({ ruling: 'forgotten' });
  expect(await rule({ ...fromB, memberSince: { index: 5, term: 2 } })).toMatchObject({ ruling: 'accepted' });
  expect(await rule({ ...fromB, life: 'b1.7.x', boot: 7, formerly: [] })).toMatchObject({ ruling: 'outdated' });
  // Consensus messages of the old incarnation are dropped too, although this node's configuration still lists it.
  expect(knownBoots.identify({ id: 'b', incarnation: 'b1.7.x' })).toBeNull();
  expect(knownBoots.identify({ id: 'b', incarnation: 'b1.7.x' })).toBeNull();
  // A later boot of the member does not change this.
  await knownBoots.accept(parseBootId('b', 'b2.3.x'), 3);
  expect(await rule({ ...fromB, life: 'b1.8.x', boot: 8, formerly: [] })).toMatchObject({ ruling: 'outdated' });
  // The operator has replaced another member's storage as documented, so no former incarnation is reported.
  const c = { ...fromB, id: 'c', life: 'c2.1.x', boot: 1, formerly: [] };
  expect(await rule(c)).toMatchObject({ ruling: 'otherData' });
  expect(await rule({ ...c, memberSince: { index: 5, term: 2 } })).toMatchObject({ ruling: 'accepted' });
  expect(await rule({ ...c, life: 'c1.9.x', boot: 9 })).toMatchObject({ ruling: 'outdated' });
});
