import { describe, expect, it } from 'vitest';
import { appendResponse, configurationOf, Solo } from '../harness/index.js';

const withoutVote = { removed: [], demoted: ['c'] };

describe.each(Object.entries(withoutVote))('a transfer to a voter that is %s', (_, learners) => {
  const target = configurationOf({ voters: ['a', 'b'], learners });

  function leading(): Solo {
    const solo = new Solo();
    solo.lead('b');
    solo.receive('b', appendResponse({ index: solo.replica.log.lastIndex }));
    return solo;
  }

  it('is rejected as soon as that membership change has begun, and the leader still accepts proposals', () => {
    const solo = leading();
    expect(solo.replica.changeMembership(target, solo.time)).toMatchObject({ accepted: true });
    expect(solo.replica.transferLeadership('c', solo.time)).toEqual({ accepted: false, reason: 'notVoter' });
    expect(solo.propose('x')).toMatchObject({ accepted: true });
  });

  it('makes the leader reject that membership change if the transfer was requested first', () => {
    const solo = leading();
    expect(solo.replica.transferLeadership('c', solo.time)).toMatchObject({ accepted: true });
    expect(solo.replica.changeMembership(target, solo.time)).toEqual({ accepted: false, reason: 'transferring' });
  });
});
