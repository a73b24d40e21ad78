import { describe, expect, it } from 'vitest';
import { electorateOf } from '../../../src/node/identity/admission-server.js';
import { blockOf, configurationEntry, Solo } from '../../consensus/harness/index.js';
import { startingNode } from '../support/starting-node.js';

/** Committed, and later than the starting node's own configuration. */
const joint = { voters: ['a', 'b', 'c'], oldVoters: ['a', 'd', 'e'], index: 4, committedIndex: 4 };

describe('a node that starts under a joint configuration', () => {
  it.each([
    ['the new voters only', { b: 'accepted', c: 'accepted' }, false],
    ['the old voters only', { d: 'accepted', e: 'accepted' }, false],
    ['both sets', { b: 'accepted', d: 'accepted' }, true],
  ] as const)(
    'needs a majority of both voter sets to be admitted: accepted by %s',
    async (_, responses, isAdmitted) => {
      expect(await startingNode(responses, { configuration: joint })).toMatchObject({ isAdmitted });
    },
  );

  it('is not admitted if the old voters list another incarnation of it', async () => {
    const configuration = { ...joint, voters: ['b', 'c', 'd'], oldVoters: ['a', 'b', 'c'] };
    const responses = { b: 'accepted', c: 'accepted' } as const;
    expect(await startingNode(responses, { configuration, incarnation: 'data' })).toMatchObject({
      isAdmitted: true,
    });
    expect(await startingNode(responses, { configuration, incarnation: 'other' })).toMatchObject({
      isAdmitted: false,
    });
  });

  it('receives both voter sets in the admission response', () => {
    const { voters, oldVoters } = joint;
    const { replica } = new Solo({ log: [blockOf(1, 1, configurationEntry({ voters, oldVoters }))] });
    expect(electorateOf(replica)).toMatchObject({ voters, oldVoters });
  });
});
