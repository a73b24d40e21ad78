import { expect, it } from 'vitest';
import { Solo } from '../harness/solo.js';

const heartbeat = { type: 'heartbeatRequest', term: 1, commit: 0, round: 1 };
const waiving = { ...heartbeat, waivesLease: true };
const preVote = { type: 'voteRequest', term: 9, preVote: true, transfer: false, lastIndex: 9, lastTerm: 8 };

/** A follower of `a` after these heartbeats and hints. */
function after(steps, shape = {}) {
  const solo = new Solo({ id: 'b', ...shape });
  for (const step of steps) {
    if (typeof step === 'string') solo.give((replica, time) => replica.peerDown(step, time));
    else solo.answer('a', step);
  }
  const { electionDeadline, options } = solo.replica;
  const isEarly = electionDeadline < options.electionTimeoutMinMs;
  return {
    isEarly,
    beats: electionDeadline / options.heartbeatIntervalMs,
    votes: solo.answer('c', preVote)[0].message.granted,
  };
}

it('followers of a dead leader campaign one after another, and grant votes', () => {
  expect(after([waiving, 'a'])).toMatchObject({ beats: 0.5, votes: true });
  expect(after([waiving, 'a'], { id: 'c' }).beats).toBe(1.5);
});

it("if the leader needs no lease, a follower's heartbeat response has stickinessMs 0, but the follower still refuses to vote for others", () => {
  expect(new Solo({ id: 'b' }).answer('a', waiving)[0].message.stickinessMs).toBe(0);
  expect(after([waiving]).votes).toBe(false);
});

it.each([
  ['the leader may have a lease', [heartbeat, 'a'], {}],
  ['an earlier promise still holds', [heartbeat, waiving, 'a'], {}],
  ['a promise may have been made before a restart', [{ ...waiving, term: 2 }, 'a'], { term: 2 }],
  ['the leader turns out to live', [waiving, 'a', waiving], {}],
  ['it is about a follower', [waiving, 'c'], {}],
  ['another peer seems down too', [waiving, 'c', 'a'], {}],
  ['pre-vote is off', [waiving, 'a'], { options: { preVote: false } }],
])('a peer-down hint has no effect if %s', (_, steps, shape) => {
  expect(after(steps, shape)).toMatchObject({ isEarly: false, votes: false });
});

it('an earlier peer-down hint does not block a hint about the leader, if the leader sent a message in between', () => {
  expect(after([waiving, 'c', waiving, 'a'])).toMatchObject({ isEarly: true, votes: true });
});

it('a follower whose leader is reported down waits the full election timeout if another peer is then reported down too', () => {
  expect(after([waiving, 'a', 'c']).isEarly).toBe(false);
});

it('after a peer-down hint, a node with a lower priority still campaigns later', () => {
  const beatsOf = (id, electionPriority) => after([waiving, 'a'], { id, options: { electionPriority } }).beats;
  expect(beatsOf('c', 100)).toBeLessThan(beatsOf('b', 0));
});

it.each([
  ['postpones its campaign for a lower id whose pre-vote it grants', preVote, 3.5],
  ['does not wait for a lower id whose log is outdated', { ...preVote, lastIndex: 0, lastTerm: 0 }, 1.5],
])('after its leader is reported down, a follower %s', (_, request, heartbeats) => {
  const solo = new Solo({ id: 'c' });
  solo.answer('a', waiving);
  solo.give((replica, time) => replica.peerDown('a', time));
  solo.answer('b', request);
  expect(solo.replica.electionDeadline).toBe(heartbeats * solo.replica.options.heartbeatIntervalMs);
});

it('a learner does not give up on its leader early after a hint', () => {
  expect(after([waiving, 'a'], { id: 'l', learners: ['l'] }).isEarly).toBe(false);
});

it("a follower's heartbeat response promises to refuse votes only for as long as the stickiness that it has stored durably", () => {
  const solo = new Solo({ id: 'b' });
  solo.replica.promiseStickiness(300);
  expect(solo.answer('a', heartbeat)[0].message.stickinessMs).toBe(300);
});

it('a leader that starts to need a lease immediately sends a heartbeat that requests one', () => {
  const solo = new Solo();
  solo.replica.wantLease(false);
  solo.lead('b', 'c');
  solo.tick();
  solo.replica.wantLease(true);
  const [{ message }] = solo.tick();
  expect([message.type, message.waivesLease]).toEqual(['heartbeatRequest', undefined]);
});

it('after its leader is reported down, a node with priority 0 waits longer to campaign, by the maximum minus the minimum election timeout', () => {
  const options = {
    electionPriority: 0,
    electionTimeoutMinMs: 1_000,
    electionTimeoutMaxMs: 2_000,
    heartbeatIntervalMs: 100,
  };
  expect(after([waiving, 'a'], { options }).beats).toBe(10.5);
});

it.each([
  ['a hint', true, 'leaderDown'],
  ['silence', false, 'electionTimeout'],
])(
  'the event at the start of a campaign says whether the leader was reported down or timed out (cause: %s)',
  (_, hasHint, type) => {
    const solo = new Solo({ id: 'b' });
    solo.answer('a', waiving);
    if (hasHint) solo.give((replica, time) => replica.peerDown('a', time));
    solo.timeOut();
    expect(solo.last.events[0].type).toBe(type);
  },
);
