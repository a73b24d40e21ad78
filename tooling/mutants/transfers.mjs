const test = 'consensus/membership/transfer-rules.test.ts';

/** @type {import('./mutant.mjs').Mutant[]} */
export const transfers = [
  {
    name: 'a transfer does not wait for the target to catch up',
    file: 'consensus/rules/transfer.ts',
    find: '?.match !== replica.log.lastIndex',
    replace: '=== undefined',
    test,
  },
  {
    name: 'a transfer tells its target again and again',
    file: 'consensus/rules/transfer.ts',
    find: 'if (transfer.sent || ',
    replace: 'if (',
    test,
  },
  {
    name: 'a transfer goes to a learner that is asked for',
    file: 'consensus/rules/transfer.ts',
    find: 'if (!replica.configuration.voters.includes(target))',
    replace: 'if (false)',
    test,
  },
  {
    name: 'a transfer chooses a learner',
    file: 'consensus/rules/transfer.ts',
    find: '!replica.configuration.voters.includes(id) || ',
    replace: '',
    test,
  },
  {
    name: 'a transfer chooses a silent voter',
    file: 'consensus/rules/transfer.ts',
    find: ' || lastContact < since',
    replace: '',
    test,
  },
  {
    name: 'a transfer chooses the first voter, not the furthest',
    file: 'consensus/rules/transfer.ts',
    find: 'match <= bestMatch',
    replace: 'best !== null',
    test,
  },
  {
    name: 'a transfer accepts a second target',
    file: 'consensus/rules/transfer.ts',
    find: 'leadership.transfer.target !== target',
    replace: 'false',
    test,
  },
  {
    name: 'a repeated transfer extends its deadline',
    file: 'consensus/rules/transfer.ts',
    find: 'leadership.transfer ??=',
    replace: 'leadership.transfer =',
    test,
  },
  {
    name: 'proposals are accepted during a transfer',
    file: 'consensus/rules/replication.ts',
    find: 'if (leadership.isTransferring) return',
    replace: 'if (false) return',
    test,
  },
  {
    name: 'the target of a transfer campaigns before its log is durable',
    file: 'consensus/rules/transfer.ts',
    find: ' || !replica.writes.allDurable',
    replace: '',
    test,
  },
  {
    name: 'the target of a transfer campaigns as a learner',
    file: 'consensus/rules/transfer.ts',
    find: ' || !mayCampaign(replica)',
    replace: '',
    test,
  },
  {
    name: 'any node can start a transfer',
    file: 'consensus/handlers/timeout-now.ts',
    find: 'replica.leader !== from &&',
    replace: 'false &&',
    test,
  },
];
