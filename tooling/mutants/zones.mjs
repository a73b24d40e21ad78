const votes = 'node/membership/zones.test.ts';
const yielding = 'node/leadership/yielding-leader.test.ts';

/**
 * The simulator's members have no zones and do not yield, so tests kill these.
 * @type {import('./mutant.mjs').Mutant[]}
 */
export const zones = [
  {
    name: 'a vote moves to a process that has only just started',
    file: 'node/membership/vote-mover.ts',
    find: 'isSettled(id, memberFacts, doublings) && autopilot',
    replace: 'autopilot',
    test: votes,
  },
  {
    name: 'a vote moves without a test of the disks',
    file: 'node/membership/vote-mover.ts',
    find: '(id) => this.#test.isStoredBy(id)',
    replace: '() => true',
    test: votes,
  },
  {
    name: 'a vote moves although a voter has not stored the test entry',
    file: 'node/membership/vote-mover.ts',
    find: ' || !voters.every(works)',
    replace: '',
    test: votes,
  },
  {
    name: 'a vote moves to a zone with only one fewer',
    file: 'node/membership/vote-mover.ts',
    find: 'votesOf(to) + 2',
    replace: 'votesOf(to) + 1',
    test: votes,
  },
  {
    name: "the leader's own vote moves",
    file: 'node/membership/vote-mover.ts',
    find: '.filter((id) => id !== replica.id)',
    replace: '',
    test: votes,
  },
  {
    name: "a step of a peer's wall clock counts as uptime",
    file: 'node/peers/handlers/introductions.ts',
    find: 'link.introduction?.startedAt !== introduction.startedAt',
    replace: 'true',
    test: votes,
  },
  {
    name: 'a vacant vote goes to a learner whose disk hangs',
    file: 'node/membership/vacancies.ts',
    find: 'ready.filter((id) => this.#test.isStoredBy(id))',
    replace: 'ready',
    test: votes,
  },
  {
    name: 'the vote of a stopping member goes to the first learner that responds',
    file: 'node/membership/departures.ts',
    find: '(isBest && knowsZones)',
    replace: '(promote.length > 0 && knowsZones)',
    test: votes,
  },
  {
    name: 'the vote of a stopping member is given before all zones are known',
    file: 'node/membership/departures.ts',
    find: '(isBest && knowsZones)',
    replace: 'isBest',
    test: votes,
  },
  {
    name: 'a leader yields to a voter that fails its health checks',
    file: 'node/leadership/yielding-leader.ts',
    find: ' && !health.checks.some(fails)',
    replace: '',
    test: yielding,
  },
  {
    name: 'a leader yields to a voter that is stopping',
    file: 'node/leadership/yielding-leader.ts',
    find: "stats.state === 'running' && ",
    replace: '',
    test: yielding,
  },
  {
    name: 'a leader yields to a voter whose disk hangs',
    file: 'node/leadership/yielding-leader.ts',
    find: ' && this.#test.isStoredBy(id)',
    replace: '',
    test: yielding,
  },
  {
    name: 'a transfer without a target prefers a voter whose disk hangs',
    file: 'node/leadership/yielding-leader.ts',
    find: 'hasCaughtUp(id, now, 0)',
    replace: 'hasCaughtUp(id, now)',
    test: yielding,
  },
  {
    name: 'a member that was silent counts as settled',
    file: 'node/peers/handlers/introductions.ts',
    find: 'link.brokenAt = now;',
    replace: 'void 0;',
    test: votes,
  },
  {
    name: 'a vote moves to a learner that cannot reach a voter',
    file: 'node/membership/vote-mover.ts',
    find: '.filter((id) => this.#connected.has(id))',
    replace: '',
    test: votes,
  },
  {
    name: 'votes keep moving to a zone that keeps failing',
    file: 'node/membership/vote-mover.ts',
    find: 'Math.max(0, earlier.length - 1)',
    replace: '0',
    test: votes,
  },
  {
    name: 'vacant votes give a new release the majority',
    file: 'node/membership/zones.ts',
    find: 'lacking > 0 && ',
    replace: 'false && ',
    test: votes,
  },
  {
    name: 'a leader keeps yielding to a voter that keeps crashing',
    file: 'node/leadership/yielding-leader.ts',
    find: 'now - at > steadyMs',
    replace: 'false',
    test: yielding,
  },
  {
    name: 'a leader that yields never waits longer',
    file: 'node/leadership/yielding-leader.ts',
    find: ' * 2 ** this.#attemptedAt.length',
    replace: '',
    test: yielding,
  },
];
