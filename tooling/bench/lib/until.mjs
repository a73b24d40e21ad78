import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Polls until `ask` returns a value. Throws after `timeoutMs`, naming `what`.
 * @template T
 * @param {string} what
 * @param {() => Promise<T | undefined>} ask
 * @returns {Promise<T>}
 */
export async function until(what, ask, timeoutMs = 30_000) {
  const deadline = performance.now() + timeoutMs;
  while (performance.now() < deadline) {
    const answer = await ask();
    if (answer !== undefined) return answer;
    await sleep(10);
  }
  throw new Error(`${what} did not happen within ${timeoutMs / 1_000} seconds`);
}
