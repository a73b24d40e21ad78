/**
 * One `apply`, and how it has ended.
 * @typedef {object} Call
 * @property {number} n the number that its command adds to the ledger
 * @property {string} kind of its caller
 * @property {object} target the node, session or client that got the call
 * @property {boolean} isUrgent
 * @property {number} timeoutMs
 * @property {string | null} code `ok`, or as in `codeOf`; null while the call is pending
 * @property {unknown} value the result, which is the command's place in the ledger, from 1
 * @property {number} tookMs
 */

/** A client that has lost its connection notices a deadline only at its next tick or dial. */
const latenessMs = 2_500;

/**
 * The ways in which the calls' outcomes contradict the ledger; none if the write path has kept its promises.
 * @param {readonly Call[]} calls by their number
 * @param {readonly number[]} ledger
 * @param {number} pausedMs the time for which members were paused, and so could not end a call
 */
export function brokenRules(calls, ledger, pausedMs) {
  /** @type {string[]} */
  const broken = [];
  /** @type {Map<number, number>} */
  const places = new Map();
  for (const [i, n] of ledger.entries()) {
    if (places.has(n)) broken.push(`command ${n} is applied twice`);
    else places.set(n, i + 1);
  }
  /** For each target, the place of its last ordinary command that has succeeded. @type {Map<object, number>} */
  const lastPlaces = new Map();
  for (const { n, kind, target, isUrgent, timeoutMs, code, value, tookMs } of calls) {
    const place = places.get(n);
    const name = `command ${n} of a ${kind}`;
    if (code === null) broken.push(`${name} is still pending`);
    else if (code === 'ok' && place !== value) broken.push(`${name} returned ${value}, and is at place ${place}`);
    else if (code !== 'ok' && !code.endsWith('?') && place !== undefined)
      broken.push(`${name} is applied after ${code}`);
    if (tookMs > timeoutMs + latenessMs + pausedMs)
      broken.push(`${name} took ${Math.round(tookMs)} of ${timeoutMs} ms`);
    if (code !== 'ok' || isUrgent || place === undefined) continue;
    if (place < (lastPlaces.get(target) ?? 0)) broken.push(`${name} has overtaken an earlier command`);
    lastPlaces.set(target, place);
  }
  return broken;
}
