// The child's side of a `Worker`.
import { inspect } from 'node:util';

/**
 * @typedef {Record<string, (...args: never[]) => unknown>} Methods
 * @typedef {{ code: string, message: string, indeterminate: boolean, details?: string }} Failure
 * @typedef {{ id: number, reply: import('./worker.mjs').Reply<unknown> } | { notice: Record<string, unknown> }} Message
 */

/** The callback drops the error of a channel that has closed. @param {Message} message */
const send = (message) => process.send?.(message, undefined, {}, () => {});

/** Tells the parent something that it has not asked for. @param {Record<string, unknown>} notice */
export const notify = (notice) => send({ notice });

/** An error that does not say whether the call took effect is indeterminate. @param {unknown} thrown @returns {Failure} */
export function failureOf(thrown) {
  const { code = 'UNKNOWN', message, indeterminate = true } = /** @type {Failure} */ (thrown);
  return { code, message, indeterminate, details: inspect(thrown) };
}

/** Serves the parent's calls, and exits when the parent is gone. @param {Methods} methods */
export function serve(methods) {
  process.on('message', async (/** @type {{ id: number, method: string, args: never[] }} */ { id, method, args }) => {
    try {
      const run = methods[method];
      if (run === undefined) throw new Error(`there is no method "${method}"`);
      send({ id, reply: { value: await run(...args) } });
    } catch (error) {
      send({ id, reply: { error: failureOf(error) } });
    }
  });
  process.on('disconnect', () => process.exit());
}
