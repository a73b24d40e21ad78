import { describe, expect, it } from 'vitest';
import { nextEpochTerm } from '../../../src/consensus/rules/cluster-epoch.js';
import { applicant } from '../support/applicant.js';

describe('a node that starts', () => {
  it('takes part once a majority has accepted it and the rest had time to object', async () => {
    expect(await applicant({ b: 'accepted', c: 'accepted', d: 'unsure', e: 'unsure' })).toMatchObject({
      wasAdmittedAtOnce: true,
    });
    expect(await applicant({ b: 'accepted', c: 'accepted' })).toEqual({ wasAdmittedAtOnce: false, isAdmitted: true });
  });

  it('waits while fewer have accepted it, whatever the others say', async () => {
    const responses = { b: 'accepted', c: 'unsure', d: 'unsure', e: 'forgotten' } as const;
    expect(await applicant(responses)).toEqual({ wasAdmittedAtOnce: false, isAdmitted: false });
  });

  it('is not accepted by the majority of an earlier, smaller membership, which need not know of its later lives', async () => {
    const two = { voters: ['a', 'b'], oldVoters: null, index: 1, committedIndex: 1 };
    const accepting = { b: 'accepted', d: 'unsure' } as const;
    expect(await applicant(accepting, {}, { d: { configuration: two } })).toMatchObject({ isAdmitted: false });
    // Nobody knows yet that another one has followed it.
    const uncertain = { configuration: { ...two, voters: ['a', 'b', 'c', 'd', 'e'], index: 3 } };
    expect(await applicant(accepting, uncertain, { d: { configuration: two } })).toMatchObject({ isAdmitted: true });
  });

  it('of a recovered cluster is accepted by that, whatever the former one has come to since', async () => {
    const former = { voters: ['a', 'b'], oldVoters: null, index: 5_000, committedIndex: 5_000 };
    const responses = { b: 'accepted', c: 'accepted', d: 'unsure' } as const;
    const term = nextEpochTerm(2, 0);
    expect(await applicant(responses, { term }, { d: { configuration: former, term: 2 } }, { term })).toMatchObject({
      isAdmitted: true,
    });
  });

  it('is refused when anybody knows a later life, or half of the others know other data', async () => {
    expect(await applicant({ b: 'outdated' })).toMatchObject({ isAdmitted: false, refusal: 'RAFT_IDENTITY_CONFLICT' });
    expect(await applicant({ b: 'otherData', c: 'otherData' })).toMatchObject({ refusal: 'RAFT_IDENTITY_CONFLICT' });
    expect(await applicant({ b: 'otherCluster', c: 'otherCluster' })).toMatchObject({
      refusal: 'RAFT_CLUSTER_MISMATCH',
    });
    expect((await applicant({ b: 'otherData' })).refusal).toBeUndefined();
  });

  it.each([
    ['more than it has, in its term', { counted: 6, term: 2 }, 'RAFT_IDENTITY_CONFLICT'],
    ['anything in a term that it does not know', { counted: 1, term: 3 }, 'RAFT_IDENTITY_CONFLICT'],
    ['what it has', { counted: 5, term: 2 }, undefined],
    ['more in a term that is over', { counted: 6, term: 1 }, undefined],
  ])('and of which a leader has counted %s', async (_, said, refusal) => {
    const everybody = { b: 'accepted', c: 'accepted', d: 'accepted', e: 'accepted' } as const;
    const found = await applicant(everybody, said);
    expect(found.refusal).toBe(refusal);
    expect(found.isAdmitted).toBe(refusal === undefined);
  });
});
