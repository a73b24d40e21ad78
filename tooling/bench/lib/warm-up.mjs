/**
 * @typedef {import('./measure.mjs').Subject} Subject
 * @typedef {import('./measure.mjs').Point} Point
 */

/**
 * The warm-up before a subject's first window under a load; it ends at either limit. With one client, the JIT needs
 * thousands of writes.
 */
export const warmUp = Object.freeze({ operations: 10_000, ms: 30_000 });

/**
 * The minimum operations per window, and the time limit for them. With few clients, a window is longer than requested.
 * More rounds than these share the same total, since short windows cancel more of a machine's noise.
 */
export const leastWindow = Object.freeze({ operations: 2_000, ms: 3_000, rounds: 5 });

const pieceMs = 250;

/** By subject, the loads that it is warm for. Commands of another size pass through the same code. @type {WeakMap<Subject, Set<string>>} */
const warmFor = new WeakMap();

/**
 * Warms up all subjects for one load, in turns: one that had finished long before the others would start with a different
 * heap. Returns one window length for all of them, so that machine noise affects them alike.
 * @param {readonly Subject[]} subjects
 * @param {Point} point
 * @param {number} windowMs as asked for
 * @param {number} [rounds]
 * @param {{ operations: number, ms: number }} [limits] of each subject's warm-up
 */
export async function prepare(subjects, point, windowMs, rounds = leastWindow.rounds, limits = warmUp) {
  const warming = new Set(subjects.map((subject) => warmingUp(subject, point, limits)));
  let neededMs = 0;
  while (warming.size > 0) {
    for (const pieces of warming) {
      const { done, value } = await pieces.next();
      if (!done) continue;
      warming.delete(pieces);
      neededMs = Math.max(neededMs, leastWindow.operations * value);
    }
  }
  return Math.max(windowMs, Math.min(neededMs, leastWindow.ms) * Math.min(1, leastWindow.rounds / rounds));
}

/**
 * Yields between the pieces of a warm-up, and returns the milliseconds per operation in the last.
 * @param {Subject} subject @param {Point} point @param {{ operations: number, ms: number }} limits
 * @returns {AsyncGenerator<void, number>}
 */
async function* warmingUp(subject, point, limits) {
  const load = { ...point, durationMs: pieceMs };
  const kind = `${point.clients} clients, ${point.operation}`;
  const kinds = warmFor.get(subject) ?? new Set();
  const isWarm = kinds.has(kind) || subject.hasNoJit === true;
  warmFor.set(subject, kinds.add(kind));
  let done = 0;
  let ms = 0;
  for (;;) {
    const { operations, durationMs } = await subject.load(load);
    done += operations;
    ms += durationMs;
    if (isWarm || done >= limits.operations || ms >= limits.ms) return durationMs / Math.max(1, operations);
    yield;
  }
}
