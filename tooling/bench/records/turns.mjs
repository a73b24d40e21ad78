/** Alternating windows whose means include the snapshots. */
import { rowOf } from '../lib/compare.mjs';
import { measure } from '../lib/measure.mjs';
import { meansOf } from '../lib/statistics.mjs';

/**
 * @typedef {import('./subjects.mjs').RecordSubject} RecordSubject
 * @typedef {import('../lib/measure.mjs').Point} Point
 * @typedef {{ subject: RecordSubject, samples: import('../lib/measure.mjs').Sample[], snapshots: number }} Tally
 * @typedef {import('../lib/compare.mjs').Row & { operations: number, snapshots: number, worstP999Micros: number }} RecordRow
 */

/** Fewer callers would need many minutes to fill the log from one snapshot to the next. */
const cycleCallers = 1_024;
/** The wait for a snapshot ends after this many times `--rounds`. */
const maxRoundsFactor = 40;
const extensionMs = 500;

/**
 * Under the heaviest load, the windows of each subject last from one snapshot to the end of the next.
 * @param {readonly RecordSubject[]} subjects
 * @param {Point} point
 * @param {{ rounds: number, windowMs: number, quick: boolean }} turns
 */
export async function takeTurnsWithSnapshots(subjects, point, { rounds, windowMs, quick }) {
  const isCycle = point.clients >= cycleCallers && !quick;
  if (isCycle) for (const { snapshots } of subjects) await snapshots?.take();
  /** @type {Tally[]} */
  const tallies = subjects.map((subject) => ({ subject, samples: [], snapshots: 0 }));
  const awaitsSnapshot = (/** @type {Tally} */ { subject, snapshots }) => isCycle && subject.snapshots && snapshots < 1;
  for (let round = 0; round < rounds * maxRoundsFactor; round++) {
    const due = round < rounds ? tallies : tallies.filter(awaitsSnapshot);
    for (const tally of round % 2 === 0 ? due : due.toReversed()) await addWindow(tally, point, windowMs);
  }
  return tallies.map((tally) => meanRowOf(tally, point, tallies));
}

/** The load goes on while a member takes a snapshot, which would otherwise slow the next subject. @param {Tally} tally @param {Point} point @param {number} windowMs */
async function addWindow(tally, point, windowMs) {
  const { subject, samples } = tally;
  const before = await subject.snapshots?.state();
  let after = before;
  for (let ms = windowMs; ms > 0; ms = after?.isRunning ? extensionMs : 0) {
    samples.push(await measure(subject, point, ms));
    after = await subject.snapshots?.state();
  }
  tally.snapshots += (after?.completed ?? 0) - (before?.completed ?? 0);
}

/**
 * Its rate, its CPU time and the ratios of its rate are means. The rest are medians.
 * @param {Tally} tally @param {Point} point @param {Tally[]} tallies
 * @returns {RecordRow}
 */
function meanRowOf({ subject, samples, snapshots }, point, tallies) {
  const { operations, micros, cpuMicros } = meansOf(samples);
  const row = rowOf(subject, point, new Map([[subject, samples]]));
  const ratios = tallies.map((other) => [
    other.subject.name,
    { operationsPerSecond: meansOf(other.samples).micros / micros },
  ]);
  return {
    ...row,
    median: { ...row.median, operationsPerSecond: 1e6 / micros, cpuMicrosPerOperation: cpuMicros },
    against: Object.fromEntries(ratios),
    operations,
    snapshots,
    worstP999Micros: Math.max(...samples.map(({ p999Micros }) => p999Micros)),
  };
}
