const faults = ['damage', 'lost-logs', 'delays'];

/** @type {import('./mutant.mjs').Mutant[]} */
export const damage = [
  {
    name: 'a damaged node votes by what is left of its log',
    file: 'consensus/handlers/vote-request.ts',
    find: 'replica.log.isWhole && logIsComplete',
    replace: 'logIsComplete',
    only: faults,
  },
  {
    name: 'a damaged node stands for election',
    file: 'consensus/rules/election.ts',
    find: 'if (!log.isWhole || precedesOwnData(replica)) return false;',
    replace: 'if (precedesOwnData(replica)) return false;',
    only: faults,
  },
  {
    name: 'that the end of the log is missing is not noticed',
    fast: true,
    file: 'disk/load.ts',
    find: 'if (isAfter(promised, end)) log.promised = promised;',
    replace: 'void promised;',
    only: faults,
  },
  {
    name: 'what a damaged log had promised is forgotten at the next start',
    file: 'node/runtime/open-storage.ts',
    find: 'return log.promised === null ? [] : [setRecord(promiseKey, log.promised)];',
    replace: 'return [];',
    only: faults,
    plan: { tuning: { maxAppendEntries: 1, maxInflightAppends: 1 } },
  },
  {
    name: 'what follows a damaged record stays when a leader has sent it again',
    file: 'disk/durable-log.ts',
    find: 'if (changesEnd) this.replaceDistrusted(ops);',
    replace: 'this.distrusted = Number.POSITIVE_INFINITY;',
    only: faults,
  },
  {
    name: 'a snapshot is given to the state machine without a look whether it is whole',
    file: 'disk/load.ts',
    find: 'if (pointer != null && (await this.isUsable(pointer))) {',
    replace: 'if (pointer != null) {',
    only: faults,
  },
  {
    name: 'a repaired range is acknowledged before it is durable',
    fast: true,
    file: 'consensus/handlers/append-request.ts',
    find: 'replica.writes.afterAll(from, response, index);',
    replace:
      'if (log.promised === null) replica.writes.afterAll(from, response, index); else replica.send(from, response);',
    only: faults,
  },
];
