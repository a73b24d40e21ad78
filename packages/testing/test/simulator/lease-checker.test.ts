import { expect, it } from 'vitest';
import { ReadIndexChecker } from '../../src/simulator/invariants/read-indexes.ts';

/** The leader `a` of three voters in term 3. It has begun a round, and claims a lease of a second. */
function leaderWithLease() {
  const violations = [];
  const world = { now: 0, ledger: { newestTerm: 3 }, violate: (invariant) => violations.push(invariant) };
  const checker = new ReadIndexChecker({ id: 'a', world, clock: { now: (now) => now } });
  const log = { configuration: { voters: ['a', 'b', 'c'], oldVoters: null } };
  const replica = { term: 3, commit: 1, leadership: { firstIndex: 1 }, leaseUntil: 1_000, log };
  const run = { node: { lifecycle: { runtime: { replica } } } };
  const send = (to, term) => checker.sending(run, to, { type: 'heartbeatRequest', term, round: 1 });
  send('b', 3);
  return {
    send,
    grant: (from) => checker.received(from, { type: 'heartbeatResponse', term: 3, round: 1, stickinessMs: 1_200 }),
    check() {
      checker.checkLease(run, replica);
      return violations;
    },
  };
}

it('accepts a granted lease after a delayed heartbeat of an earlier term', () => {
  const { send, grant, check } = leaderWithLease();
  grant('b');
  send('c', 1);
  send('c', 3);
  expect(check()).toEqual([]);
});

it('reports a lease that nobody has granted, also after a delayed heartbeat of an earlier term', () => {
  const { send, check } = leaderWithLease();
  send('c', 1);
  expect(check()).toEqual(['lease']);
});
