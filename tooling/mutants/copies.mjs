/** The simulator delivers by id, so it cannot show what a copy at another address does. */
const test = 'node/identity/copies.test.ts';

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
    find: 'return !this.contradict(id, place) && !this.#isLeftOut(id);',
    replace: 'return true;',
    test,
  },
  {
    name: 'a process that has run beside a member replaces it at once',
    file: 'node/bootstrap/address-book.ts',
    find: 'const replaceAfterMs = 60_000;',
    replace: 'const replaceAfterMs = 0;',
    test,
  },
  {
    name: 'a restarted member takes a waiting copy for a move',
    file: 'node/bootstrap/shared-ids.ts',
    find: 'own?.wasIgnored === true || ',
    replace: '',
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
