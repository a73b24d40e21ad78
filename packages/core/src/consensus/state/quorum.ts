import type { Configuration } from '@raft/base';

/** The smallest size at which any two sets of voters overlap. */
export function majority(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** The largest value that a majority of `voters` has reached; 0 for no voters. */
export function majorityValue(voters: readonly string[], valueFor: (id: string) => number): number {
  if (voters.length === 0) return 0;
  const quorum = majority(voters.length);
  let best = Number.NEGATIVE_INFINITY;
  // Runs in every drain, for few voters: comparing all pairs is cheaper than sorting a copy.
  for (const id of voters) {
    const value = valueFor(id);
    if (value > best && countReached(voters, valueFor, value) >= quorum) best = value;
  }
  return best;
}

function countReached(voters: readonly string[], valueFor: (id: string) => number, value: number): number {
  let reached = 0;
  for (const id of voters) if (valueFor(id) >= value) reached++;
  return reached;
}

/** The largest value that a majority of every active set of voters has reached (thesis 4.3). */
export function quorumValue(configuration: Configuration, valueFor: (id: string) => number): number {
  const value = majorityValue(configuration.voters, valueFor);
  if (configuration.oldVoters === null) return value;
  return Math.min(value, majorityValue(configuration.oldVoters, valueFor));
}

export type ElectionResult = 'won' | 'lost' | 'pending';

function majorityResult(voters: readonly string[], votes: ReadonlyMap<string, boolean>): ElectionResult {
  let granted = 0;
  let rejected = 0;
  for (const voter of voters) {
    const vote = votes.get(voter);
    if (vote === true) granted++;
    else if (vote === false) rejected++;
  }
  const needed = majority(voters.length);
  if (granted >= needed) return 'won';
  return voters.length - rejected < needed ? 'lost' : 'pending';
}

/** The election result so far. Votes of non-voters do not count. */
export function electionResult(configuration: Configuration, votes: ReadonlyMap<string, boolean>): ElectionResult {
  const result = majorityResult(configuration.voters, votes);
  if (configuration.oldVoters === null || result === 'lost') return result;
  const oldResult = majorityResult(configuration.oldVoters, votes);
  return oldResult === 'won' ? result : oldResult;
}
