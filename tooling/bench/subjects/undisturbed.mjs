import { setTimeout as sleep } from 'node:timers/promises';

const maxAttempts = 10;

/**
 * Repeats `attempt` while it returns null because of an election.
 * @template T
 * @param {() => Promise<T | null>} attempt
 * @returns {Promise<T>}
 */
export async function undisturbed(attempt) {
  for (let left = maxAttempts; left > 0; left--) {
    const result = await attempt();
    if (result !== null) return result;
    await sleep(500);
  }
  throw new Error(`leadership moved in each of ${maxAttempts} windows: this machine is too busy to measure anything`);
}
