import { checkLinearizable, kv } from '@raft/testing/linearizability';

/**
 * @typedef {import('@raft/testing/linearizability').KvInput<number>} Input
 * @typedef {import('@raft/testing/linearizability').KvOutput<number>} Output
 * @typedef {{ key: string, value: unknown, version: number }} Entry
 * @typedef {{ leaders: { id: string, term: number }[], uuids: Set<string> }} Epoch
 * @typedef {{ faults: string[], missed: string[], healMs: number, cpuWaitMs: number }} Round
 *   `missed`: planned faults that had no effect. `cpuWaitMs`: the part of `healMs` in which the machine held a process up.
 */

/** The acknowledged writes that are absent, or present with another value or version. @param {Entry[]} acknowledged @param {Entry[]} found */
export function lostWrites(acknowledged, found) {
  const byKey = new Map(found.map((entry) => [entry.key, entry]));
  return acknowledged.filter(({ key, value, version }) => {
    const entry = byKey.get(key);
    return entry === undefined || entry.value !== value || entry.version !== version;
  });
}

/**
 * Returns all violations of a run.
 * @param {{ history: import('@raft/testing/linearizability').Operation<Input, Output>[], epochs: Epoch[], rounds: Round[] }} run
 * @param {{ healLimitMs: number, allowCpuWait?: boolean }} limits
 * @returns {string[]}
 */
export function judge({ history, epochs, rounds }, { healLimitMs, allowCpuWait = false }) {
  const violations = splits(epochs);
  const result = checkLinearizable(kv(), history);
  if (result.verdict === 'violation') violations.push(`not linearizable: ${result.explanation}`);
  if (result.verdict === 'unknown') violations.push(`linearizability is undecided: ${result.reason}`);
  if (!history.some(({ outcome }) => outcome === 'ok')) violations.push('no operation succeeded');
  if (rounds.length === 0) violations.push('no round of faults was completed');
  for (const [i, { faults, missed, healMs, cpuWaitMs }] of rounds.entries()) {
    const round = `round ${i + 1} (${faults.join(' + ')})`;
    for (const name of missed) violations.push(`${round}: ${name} had no effect`);
    if (healMs - (allowCpuWait ? cpuWaitMs : 0) > healLimitMs)
      violations.push(
        `${round}: first write ${healMs} ms after the heal (${cpuWaitMs} ms of CPU wait), limit ${healLimitMs} ms`,
      );
  }
  return violations;
}

/** @param {Epoch[]} epochs */
function splits(epochs) {
  const violations = [];
  let highestTerm = 0;
  for (const { leaders, uuids } of epochs) {
    if (uuids.size > 1) violations.push(`several clusters acknowledged writes: ${[...uuids].join(', ')}`);
    const termBefore = highestTerm;
    /** @type {Map<number, string>} */
    const byTerm = new Map();
    for (const { id, term } of leaders) {
      const other = byTerm.get(term) ?? id;
      if (other !== id) violations.push(`two leaders in term ${term}: ${other} and ${id}`);
      if (term <= termBefore) violations.push(`term ${term} after a restore is not above term ${termBefore} before it`);
      byTerm.set(term, id);
      highestTerm = Math.max(highestTerm, term);
    }
  }
  return violations;
}
