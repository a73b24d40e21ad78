/** The simulator delivers by id, so it cannot show what a copy at another address does. */
const test = 'node/identity/copies.test.ts';
const moves = 'node/bootstrap/moves.test.ts';

/** @type {import('./mutant.mjs').Mutant[]} */
export const copies = [
  {
    name: 'a node sends everything to a member that has not answered',
    file: 'node/bootstrap/dial-back.ts',
    find: '} else if (isHarmless(message)) {',
    replace: '} else if (to !== null) {',
    test,
  },
  {
    name: 'a node states its address where its peers disagree',
    file: 'node/bootstrap/listed-addresses.ts',
    find: 'return !this.contradict(id, place) && !this.leavesOut(id);',
    replace: 'return true;',
    test,
  },
  {
    name: 'a member takes the address in any peers that leave it out',
    file: 'node/bootstrap/listed-addresses.ts',
    find: 'peer.id !== sender && isStored(peer)',
    replace: 'peer.id !== sender',
    test,
  },
  {
    name: 'a moved member hides from a member that its peers leave out',
    file: 'node/bootstrap/peer-contact.ts',
    find: '{ ...nowhere, peers: options.peers }',
    replace: 'nowhere',
    test: moves,
  },
  {
    name: 'a moved leader is not looked for where the others follow it',
    file: 'node/bootstrap/address-book.ts',
    find: ', ...this.parts.followedAt(id)',
    replace: '',
    test: moves,
  },
  {
    name: 'a moved member stores its address only after the next probe',
    file: 'node/bootstrap/own-address.ts',
    find: 'if (this.pending !== null) this.reachedAt(this.pending);',
    replace: '',
    test: moves,
  },
  {
    name: 'a process that has run beside a member replaces it',
    file: 'node/bootstrap/shared-ids.ts',
    find: 'wasIgnored || ranBeside ?',
    replace: 'wasIgnored ?',
    test,
  },
  {
    name: 'a restarted member takes a waiting copy for a move',
    file: 'node/bootstrap/shared-ids.ts',
    find: 'wasIgnored || ranBeside ?',
    replace: 'ranBeside ?',
    test,
  },
  {
    name: 'the registry is followed while a copy is heard',
    file: 'node/bootstrap/address-book.ts',
    find: 'hasJustStarted || hasCopy(id) ?',
    replace: 'hasJustStarted ?',
    test,
  },
  {
    name: "another cluster's node in the registry is taken for the member",
    file: 'node/bootstrap/answer-check.ts',
    find: "if (ours === '') return false;",
    replace: 'if (ours !== null) return false;',
    test,
  },
  {
    name: 'the answer of a member that does not know the id counts although others get none',
    file: 'node/bootstrap/answer-check.ts',
    find: ' && this.doubtersOf(id).length === 0',
    replace: '',
    test,
  },
  {
    name: 'a node leads a member that does not know it and has another leader',
    file: 'node/bootstrap/dial-back.ts',
    find: 'leads(message) || ',
    replace: '',
    test,
  },
  {
    name: 'a relay does not ask a member in doubt for a later boot',
    file: 'node/identity/probes.ts',
    find: 'if (isOutdated === true) onOutdated();',
    replace: '',
    test,
  },
  {
    name: 'the wait for a probe counts as time to object',
    file: 'node/identity/admission-client.ts',
    find: 'this.roundsForProbes = Math.min(Math.max(1, this.rounds), graceRounds + 1);',
    replace: '',
    test,
  },
];
