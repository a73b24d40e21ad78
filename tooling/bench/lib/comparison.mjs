import { rateTable } from '../report/rates.mjs';
import { compare } from './compare.mjs';
import { costsOf, costTable } from './costs.mjs';
import { profile } from './profiling.mjs';

/** @typedef {import('./measure.mjs').Subject} Subject */

/**
 * Starts the subjects, compares them, and always stops them.
 * @param {import('../run.mjs').Context} context
 * @param {Partial<Record<import('./measure.mjs').Operation, number[]>>} loads the numbers of clients for each operation
 * @param {() => AsyncIterable<Subject>} start
 * @returns {Promise<import('../run.mjs').Result>}
 */
export async function runComparison(context, loads, start) {
  const { bytes: sizes = [256] } = context;
  const operations = /** @type {[import('./measure.mjs').Operation, number[]][]} */ (Object.entries(loads));
  const points = operations.flatMap(([operation, counts]) =>
    sizes.flatMap((bytes) => counts.map((clients) => ({ operation, clients, bytes }))),
  );
  /** @type {Subject[]} */
  const subjects = [];
  try {
    for await (const subject of start()) subjects.push(subject);
    const rows = await compare(subjects, points, context);
    return { data: { rows }, tables: [rateTable(rows), ...(await diagnose(subjects, points, context))] };
  } finally {
    await Promise.all(subjects.map((subject) => subject.stop()));
  }
}

/**
 * The tables that `--costs` and `--profile` ask for.
 * @param {readonly Subject[]} subjects
 * @param {readonly import('./measure.mjs').Point[]} points
 * @param {import('../run.mjs').Context} context
 */
export async function diagnose(subjects, points, context) {
  const { profiles: folder } = context;
  const tables = [];
  if (context.costs) {
    const costs = [];
    for (const point of points) {
      for (const subject of subjects) costs.push(...(await costsOf(subject, point, context.windowMs)));
    }
    tables.push(costTable(costs));
  }
  if (folder !== undefined) {
    for (const point of points) {
      for (const subject of subjects) tables.push(...(await profile(subject, point, { ...context, folder })));
    }
  }
  return tables;
}
