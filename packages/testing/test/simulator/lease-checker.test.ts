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

it.each([
  ['accepts', 'after', 2, []],
  ['reports', 'before', 1, ['read index']],
])('%s a read index whose round has only an append, and began %s the request', (_, __, round, expected) => {
  const violations = [];
  const world = { now: 0, violate: (invariant) => violations.push(invariant) };
  const checker = new ReadIndexChecker({ id: 'a', world });
  const log = { configuration: { voters: ['a', 'b', 'c', 'd'], oldVoters: null } };
  const run = {
    node: { lifecycle: { runtime: { replica: { term: 3, commit: 1, leadership: { firstIndex: 1 }, log } } } },
  };
  checker.sending(run, 'c', { type: 'heartbeatRequest', term: 3, round: 1 });
  world.now = 1;
  checker.received('b', { type: 'readIndexRequest', term: 3, id: 7 });
  checker.sending(run, 'c', { type: 'appendRequest', term: 3, round });
  checker.received('c', { type: 'appendResponse', term: 3, round });
  checker.sending(run, 'b', { type: 'readIndexResponse', term: 3, id: 7, index: 1 });
  expect(violations).toEqual(expected);
});
