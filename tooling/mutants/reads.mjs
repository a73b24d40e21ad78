/** @type {import('./mutant.mjs').Mutant[]} */
export const reads = [
  {
    name: 'a lease is not shortened by the drift of clocks',
    file: 'consensus/rules/lease.ts',
    find: 'stickinessMs / (1 + maxClockDrift)',
    replace: 'stickinessMs',
    only: ['retimings'],
  },
  {
    name: 'a lease is counted from the answer, not from the question',
    file: 'consensus/rules/lease.ts',
    find: 'progress.leaseUntil = Math.max(progress.leaseUntil, start + length);',
    replace: 'progress.leaseUntil = Math.max(progress.leaseUntil, replica.time.now + length);',
  },
  {
    name: 'a leader has its lease back when a transfer has failed',
    file: 'consensus/rules/transfer.ts',
    find: 'if (transfer.sent && mayCampaign(replica)) campaignInNewTerm(replica);',
    replace: 'leadership.timeoutNowSent = false;',
  },
  {
    name: 'an append names the round that comes next',
    file: 'consensus/rules/replication.ts',
    find: 'commit, round: leadership.round, blocks, isCommitOnly };',
    replace: 'commit, round: leadership.round + 1, blocks, isCommitOnly };',
  },
  {
    name: 'a leased read does not wait for what is committed',
    file: 'node/reads/reader.ts',
    find: 'this.whenApplied(call, replica.commit);',
    replace: 'this.whenApplied(call, 0);',
  },
  {
    name: 'who waits for the very entry that is applied goes on waiting',
    file: 'node/loop/applied-index.ts',
    find: 'if (index < this.lowest) return;',
    replace: 'if (index <= this.lowest) return;',
  },
  {
    name: 'a read sees the state machine in the middle of a change',
    file: 'node/loop/applied-index.ts',
    find: 'hold(): void {\n    this.isHeld = true;',
    replace: 'hold(): void {',
  },
  {
    name: 'leadership tasks do not need a lease',
    file: 'node/leadership/tasks.ts',
    find: 'const holds = replica.leadership !== null && now < replica.tasksUntil(now);',
    replace: 'const holds = replica.leadership !== null;',
  },
  {
    name: 'entries are applied while an asynchronous query runs',
    fast: true,
    file: 'node/loop/applied-index.ts',
    find: 'get hasQueries(): boolean {',
    replace: 'get hasQueries(): boolean { return false;',
    only: ['slow-queries', 'bursts'],
  },
];
