import { expect, it } from 'vitest';
import { speakerOf } from '../../src/consensus/state/peer-identity.js';
import { follower, fromB } from '../node/support/admission-server.js';

/**
 * Found by the simulator (seed 500): a member had forgotten what it promised, and was let in anew. One that had missed that
 * refused it at its next start, and without the two of them nobody could be elected.
 */
it('a node that has missed the change which let a member in anew accepts it, and no older copy of it', async () => {
  const { registry, rule } = await follower();
  expect(await rule(fromB)).toMatchObject({ ruling: 'forgotten' });
  expect(await rule({ ...fromB, memberSince: { index: 5, term: 2 } })).toMatchObject({ ruling: 'accepted' });
  expect(await rule({ ...fromB, life: 'b1.7.x', boot: 7, formerly: [] })).toMatchObject({ ruling: 'outdated' });
  // Nor when it only speaks, and this node's configuration still has it.
  expect(registry.hear({ id: 'b', incarnation: 'b1.7.x' })).toBeNull();
  expect(registry.hear({ id: 'b', incarnation: 'b1.7.x' })).toBeNull();
  // A later life of the member does not make this forgotten.
  await registry.accept(speakerOf('b', 'b2.3.x'), 3);
  expect(await rule({ ...fromB, life: 'b1.8.x', boot: 8, formerly: [] })).toMatchObject({ ruling: 'outdated' });
  // The operator has replaced the data of another member, by the book: nothing says what they were before.
  const c = { ...fromB, id: 'c', life: 'c2.1.x', boot: 1, formerly: [] };
  expect(await rule(c)).toMatchObject({ ruling: 'otherData' });
  expect(await rule({ ...c, memberSince: { index: 5, term: 2 } })).toMatchObject({ ruling: 'accepted' });
  expect(await rule({ ...c, life: 'c1.9.x', boot: 9 })).toMatchObject({ ruling: 'outdated' });
});
