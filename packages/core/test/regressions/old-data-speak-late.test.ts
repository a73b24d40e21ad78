import { expect, it } from 'vitest';
import { speakerOf } from '../../src/consensus/state/peer-identity.js';
import { appendResponse, heartbeat, Solo } from '../consensus/harness/index.js';

/**
 * A message from the time before a member was emptied and added again made the leader take the old data for those it counts.
 */
it('a leader does not forget what a member has because an older life of it is heard from an earlier term', () => {
  const solo = new Solo();
  solo.lead('b');
  const { replica } = solo;
  const { term } = replica;
  const answer = appendResponse({ term, index: replica.log.lastIndex });
  solo.give((leader, time) => leader.receive(speakerOf('b', 'new.1.x'), answer, time));
  solo.give((leader, time) => leader.receive(speakerOf('b', 'old.9.x'), heartbeat({ term: term - 1 }), time));
  expect(replica.leadership?.dataOf('b')).toBe('new');
  expect(replica.leadership?.progress.get('b')?.match).toBe(replica.log.lastIndex);
});
