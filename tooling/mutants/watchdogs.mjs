/** @type {import('./mutant.mjs').Mutant[]} */
export const watchdogs = [
  {
    name: 'a leader that was held up goes on leading',
    fast: true,
    file: 'consensus/rules/check-loop.ts',
    find: 'if (lateMs < replica.options.loopStallTimeoutMs) return;',
    replace: 'if (lateMs < Number.MAX_VALUE) return;',
    only: ['pauses', 'delays'],
  },
  {
    name: 'a shorter stickiness breaks a promise that was given',
    file: 'consensus/rules/leader-contact.ts',
    find: 'Math.max(replica.stickyUntil, replica.time.now + replica.options.leaderStickinessMs)',
    replace: 'replica.time.now + replica.options.leaderStickinessMs',
    only: ['retimings', 'partitions', 'handovers', 'crashes'],
  },
  {
    name: 'a learner that is to vote never does',
    file: 'node/membership/autopilot.ts',
    find: '(this.expedited.has(id) || now - since >= this.parts.options.stabilizationTimeMs)',
    replace: 'now - since >= 1e9',
    only: ['membership'],
  },
];
