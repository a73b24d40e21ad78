import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Polls for the first truthy result of `check`. The timeout only ends a stuck run; it does not test speed.
 * @template T
 * @param {string} what for the error
 * @param {() => T | Promise<T>} check
 * @returns {Promise<NonNullable<T>>}
 */
export async function until(what, check, { timeoutMs = 60_000, everyMs = 100 } = {}) {
  for (const end = performance.now() + timeoutMs; performance.now() < end; await sleep(everyMs)) {
    const found = await check();
    if (found) return found;
  }
  throw new Error(`timed out after ${timeoutMs / 1_000} s waiting for: ${what}`);
}
