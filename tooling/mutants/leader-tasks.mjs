const test = 'node/leadership/task-drain.test.ts';

/** @type {import('./mutant.mjs').Mutant[]} */
export const leaderTasks = [
  {
    name: 'a stop does not wait for the leader tasks',
    file: 'node/leadership/task-drain.ts',
    find: 'await this.wait(() => tasks.isIdle, timeoutMs)',
    replace: 'await null',
    test,
  },
  {
    name: 'a transfer does not wait for the leader tasks',
    file: 'node/leadership/transfer.ts',
    find: 'if (outcome.target === replica.id) return',
    replace: 'return',
    test,
  },
  {
    name: 'a leader removes itself before its tasks have finished',
    file: 'node/membership/membership.ts',
    find: '!isDrained && ',
    replace: 'false && ',
    test,
  },
];
