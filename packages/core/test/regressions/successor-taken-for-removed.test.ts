import { expect, it } from 'vitest';
import { parseBootId } from '../../src/consensus/state/peer-identity.js';
import { appendResponse, heartbeat, member, Solo } from '../consensus/harness/index.js';

/**
 * Found by the simulator (seed 11219): a member was removed, wiped and restarted to be added. The leader still had to
 * notify the removed member, and notified the new incarnation, which stopped.
 */
it("a leader does not tell a removed member's new incarnation that it was removed", () => {
  const solo = new Solo();
  solo.lead('b');
  const { replica } = solo;
  const { term } = replica;
  const acknowledge = (id: string, life: string): void => {
    const answer = appendResponse({ term, index: replica.log.lastIndex });
    solo.give((leader, time) => leader.receive(parseBootId(id, life), answer, time));
    solo.syncAll();
  };
  for (const id of ['b', 'c']) acknowledge(id, `${id}1.1.x`);
  const target = { members: [member('a'), member('b')], voters: ['a', 'b'], learners: [] };
  solo.give((leader, time) => expect(leader.changeMembership(target, time)).toMatchObject({ accepted: true }));
  solo.syncAll();
  for (let i = 0; i < 3; i++) acknowledge('b', 'b1.1.x');
  expect(replica.configuration.oldVoters).toBeNull();
  const tells = (): boolean => replica.leadership?.progress.has('c') === true;
  expect(tells()).toBe(true);
  solo.give((leader, time) => leader.receive(parseBootId('c', 'c2.1.x'), heartbeat({ term: term - 1 }), time));
  expect(tells()).toBe(true);
  const answer = { type: 'heartbeatResponse', term, round: 1, stickinessMs: 0 } as const;
  solo.give((leader, time) => leader.receive(parseBootId('c', 'c2.1.x'), answer, time));
  expect(tells()).toBe(false);
});
