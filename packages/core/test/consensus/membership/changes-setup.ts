import { configurationOf, defaultOptions, type SimNode } from '../harness/index.js';

export const voters = ['a', 'b', 'c'];
export const timeout = defaultOptions.electionTimeoutMaxMs;

export function change(leader: SimNode, voters: readonly string[]): ReturnType<SimNode['replica']['changeMembership']> {
  const { members } = configurationOf({ voters });
  return leader.give((replica, time) => replica.changeMembership({ members, voters, learners: [] }, time));
}
