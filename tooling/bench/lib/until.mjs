import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Polls until `ask` returns a value. Throws after 30 seconds, naming `what`.
 * @template T
 * @param {string} what
 * @param {() => Promise<T | undefined>} ask
 * @returns {Promise<T>}
 */
export async function until(what, ask) {
  const deadline = performance.now() + 30_000;
  while (performance.now() < deadline) {
    const answer = await ask();
    if (answer !== undefined) return answer;
    await sleep(10);
  }
  throw new Error(`${what} did not happen within 30 seconds`);
}
