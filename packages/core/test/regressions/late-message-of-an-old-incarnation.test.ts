import { expect, it } from 'vitest';
import { parseBootId } from '../../src/consensus/state/peer-identity.js';
import { appendResponse, heartbeat, Solo } from '../consensus/harness/index.js';

/** A message from before a member was wiped and re-added made the leader track the old incarnation. */
it("a leader keeps a member's progress when a message of an earlier boot and term arrives", () => {
  const solo = new Solo();
  solo.lead('b');
  const { replica } = solo;
  const { term } = replica;
  const answer = appendResponse({ term, index: replica.log.lastIndex });
  solo.give((leader, time) => leader.receive(parseBootId('b', 'new.1.x'), answer, time));
  solo.give((leader, time) => leader.receive(parseBootId('b', 'old.9.x'), heartbeat({ term: term - 1 }), time));
  expect(replica.leadership?.incarnationOf('b')).toBe('new');
  expect(replica.leadership?.progress.get('b')?.match).toBe(replica.log.lastIndex);
});
