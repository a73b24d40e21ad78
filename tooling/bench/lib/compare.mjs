import { measure } from './measure.mjs';
import { median } from './statistics.mjs';
import { prepare } from './warm-up.mjs';

/**
 * @typedef {import('./measure.mjs').Subject} Subject
 * @typedef {import('./measure.mjs').Point} Point
 * @typedef {import('./measure.mjs').Sample} Sample
 *
 * @typedef {Point & Figures} Row
 *
 * @typedef {object} Figures medians over the rounds, for one subject under one load
 * @property {string} subject
 * @property {number} rounds
 * @property {Sample} median
 * @property {Record<string, Ratios>} against by the name of each other subject; medians of the pairs' ratios
 *
 * @typedef {object} Turns
 * @property {number} rounds
 * @property {number} windowMs
 * @property {boolean} [quick] skips the warm-up, so the results mean nothing unless the caller has made its own
 * @property {boolean} [hasLeadIn] whether a short load goes before each window. Default true
 *
 * @typedef {Record<'operationsPerSecond' | 'p50Micros' | 'p99Micros' | 'cpuMicrosPerOperation', number>} Ratios
 */

/**
 * Measures all subjects under the same loads.
 * @param {readonly Subject[]} subjects
 * @param {readonly Point[]} points
 * @param {Turns & { log: (line: string) => void }} options
 * @returns {Promise<Row[]>}
 */
export async function compare(subjects, points, { log, ...turns }) {
  /** @type {Row[]} */
  const rows = [];
  for (const point of points) {
    log(`${point.operation}, ${point.clients} clients, ${point.bytes} B`);
    const samples = await takeTurns(subjects, point, turns);
    rows.push(...subjects.map((subject) => rowOf(subject, point, samples)));
  }
  return rows;
}

/**
 * Measures the subjects in short alternating windows, so that machine noise affects all alike. Each round gives ratios
 * of adjacent windows.
 * @param {readonly Subject[]} subjects
 * @param {Point} point
 * @param {Turns} options
 * @returns {Promise<Map<Subject, Sample[]>>}
 */
export async function takeTurns(subjects, point, { rounds, windowMs, quick = false, hasLeadIn = true }) {
  const durationMs = quick ? windowMs : await prepare(subjects, point, windowMs, rounds);
  /** @type {Map<Subject, Sample[]>} */
  const samples = new Map(subjects.map((subject) => [subject, []]));
  for (let round = 0; round < rounds; round++) {
    // Reverse the order in every second round, to cancel order effects.
    const order = round % 2 === 0 ? subjects : subjects.toReversed();
    for (const subject of order) {
      // A lead-in, because the subject was idle during the others' windows.
      if (hasLeadIn) await subject.load({ ...point, durationMs: durationMs / 5 });
      samples.get(subject)?.push(await measure(subject, point, durationMs));
    }
  }
  return samples;
}

/**
 * @param {Subject} subject
 * @param {Point} point
 * @param {ReadonlyMap<Subject, readonly Sample[]>} samples
 * @returns {Row}
 */
export function rowOf(subject, point, samples) {
  const own = samples.get(subject) ?? [];
  const others = [...samples].filter(([other]) => other !== subject);
  return {
    subject: subject.name,
    ...point,
    rounds: own.length,
    median: medians(own),
    against: Object.fromEntries(others.map(([other, theirs]) => [other.name, ratios(own, theirs)])),
  };
}

/** @param {readonly Sample[]} samples @returns {Sample} */
function medians(samples) {
  const of = (/** @type {keyof Sample} */ name) => median(samples.map((sample) => sample[name]));
  return {
    operations: of('operations'),
    operationsPerSecond: of('operationsPerSecond'),
    p50Micros: of('p50Micros'),
    p99Micros: of('p99Micros'),
    p999Micros: of('p999Micros'),
    cpuMicrosPerOperation: of('cpuMicrosPerOperation'),
    residentBytes: of('residentBytes'),
    firstResidentBytes: of('firstResidentBytes'),
    failures: samples.reduce((sum, { failures }) => sum + failures, 0),
  };
}

/**
 * @param {readonly Sample[]} own
 * @param {readonly Sample[]} theirs
 * @returns {Ratios}
 */
function ratios(own, theirs) {
  const of = (/** @type {keyof Ratios} */ name) =>
    median(own.map((sample, round) => sample[name] / (theirs[round]?.[name] ?? Number.NaN)));
  return {
    operationsPerSecond: of('operationsPerSecond'),
    p50Micros: of('p50Micros'),
    p99Micros: of('p99Micros'),
    cpuMicrosPerOperation: of('cpuMicrosPerOperation'),
  };
}
