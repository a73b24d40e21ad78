const test = 'node/identity/admission-joint.test.ts';

/** @type {import('./mutant.mjs').Mutant[]} */
export const admission = [
  {
    name: 'admission ignores the old voters',
    file: 'node/identity/admission-client.ts',
    find: '{ voters, oldVoters } as Configuration',
    replace: '{ voters, oldVoters: null } as Configuration',
    test,
  },
  {
    name: 'admission ignores the new voters',
    file: 'node/identity/admission-client.ts',
    find: '{ voters, oldVoters } as Configuration',
    replace: '{ voters: oldVoters ?? voters, oldVoters } as Configuration',
    test,
  },
  {
    name: 'admission ignores another incarnation among the old voters',
    file: 'node/identity/admission-client.ts',
    find: '[...voters, ...(oldVoters ?? [])]',
    replace: 'voters',
    test,
  },
  {
    name: 'admission responses leave out the old voters',
    file: 'node/identity/admission-server.ts',
    find: 'return { voters, oldVoters, index',
    replace: 'return { voters, oldVoters: null, index',
    test,
  },
  {
    name: 'a learner is promoted before it has the entry that added it',
    file: 'node/membership/autopilot.ts',
    find: 'progress.match < replica.log.configurationIndex',
    replace: 'false',
    test: 'regressions/promoted-before-it-knows.test.ts',
  },
  {
    name: 'a peer that was reached once is never asked through a relay',
    file: 'node/identity/admission-client.ts',
    find: 'this.reaching.clear();',
    replace: '',
    test: 'node/identity/admission-relay.test.ts',
  },
  {
    name: 'a relay leaves out the learners',
    file: 'node/identity/admission-relay.ts',
    find: 'reached.includes(peer)',
    replace: 'reached.includes(peer) || replica.configuration?.learners.includes(peer)',
    test: 'node/identity/admission-relay.test.ts',
  },
];
