import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { rateTable } from '../report/rates.mjs';
import { rowOf } from './compare.mjs';
import { costsOf, costTable } from './costs.mjs';
import { measure } from './measure.mjs';

/** @typedef {import('./measure.mjs').Subject} Subject */

/** Lets the work of the start end. */
const settleMs = 1_000;

/**
 * Compares subjects from their first operation on. Each window has new processes, which run alone, and is five times
 * as long as a warm window.
 * @param {import('../run.mjs').Context} context
 * @param {readonly import('./measure.mjs').Point[]} points
 * @param {readonly ((folder: string) => Promise<Subject>)[]} starts
 * @returns {Promise<import('../run.mjs').Result>}
 */
export async function compareFresh({ folder, rounds, windowMs, costs, log }, points, starts) {
  const durationMs = 5 * windowMs;
  const rows = [];
  const costRows = [];
  for (const point of points) {
    /** By the first subject of each name. @type {Map<Subject, import('./measure.mjs').Sample[]>} */
    const samples = new Map();
    for (let round = 0; round < rounds; round++) {
      log(`${point.clients} clients, round ${round + 1}`);
      for (const start of starts) {
        const subject = await start(mkdtempSync(join(folder, 'fresh-')));
        try {
          await sleep(settleMs);
          const first = [...samples.keys()].find(({ name }) => name === subject.name) ?? subject;
          samples.set(first, [...(samples.get(first) ?? []), await measure(subject, point, durationMs)]);
          if (costs && round === 0) costRows.push(...(await costsOf(subject, point, durationMs)));
        } finally {
          await subject.stop();
        }
      }
    }
    rows.push(...[...samples.keys()].map((subject) => rowOf(subject, point, samples)));
  }
  return { data: { rows }, tables: [rateTable(rows), ...(costs ? [costTable(costRows)] : [])] };
}

/** @param {number[]} counts of clients @param {number[]} sizes @returns {import('./measure.mjs').Point[]} */
export function putPoints(counts, sizes = [256]) {
  return sizes.flatMap((bytes) => counts.map((clients) => ({ operation: 'put', clients, bytes })));
}
