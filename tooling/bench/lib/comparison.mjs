import { allocationTable, rateCharts, rateTable, sizeCharts, sizeTable } from '../report/comparison.mjs';
import { compare } from './compare.mjs';
import { allocatedBytes, profile } from './profiling.mjs';

/**
 * @typedef {import('./measure.mjs').Subject} Subject
 * @typedef {import('./measure.mjs').Point} Point
 *
 * @typedef {object} Defaults
 * @property {number[]} clients
 * @property {number[]} bytes
 * @property {boolean} [allocations] count them as well
 *
 * @typedef {Omit<import('../run.mjs').Context, 'folder' | 'checkouts'>} ComparisonContext
 */

/**
 * Starts the subjects, compares them under the loads from the command line or `defaults`, and always stops them.
 * @param {ComparisonContext} context
 * @param {Defaults} defaults
 * @param {() => AsyncIterable<Subject>} start
 */
export async function runComparison(context, defaults, start) {
  return resultOf(context.suite, [await measureSubjects(context, defaults, start)]);
}

/**
 * Like `runComparison`, but returns the raw rows, for suites that compare several groups.
 * @param {ComparisonContext} context
 * @param {Defaults} defaults
 * @param {() => AsyncIterable<Subject>} start
 */
export async function measureSubjects(context, defaults, start) {
  const clients = context.clients ?? defaults.clients;
  const points = (context.bytes ?? defaults.bytes).flatMap((bytes) =>
    clients.map((count) => ({ clients: count, bytes })),
  );
  /** @type {Subject[]} */
  const subjects = [];
  try {
    for await (const subject of start()) subjects.push(subject);
    const rows = await compare(subjects, points, context);
    const allocations = defaults.allocations ? await countAllocations(subjects, points, context) : [];
    return { rows, allocations, profiles: await profileAll(subjects, points, context) };
  } finally {
    await Promise.all(subjects.map((subject) => subject.stop()));
  }
}

/**
 * @param {string} suite
 * @param {readonly Awaited<ReturnType<typeof measureSubjects>>[]} groups
 * @returns {import('../run.mjs').Result}
 */
export function resultOf(suite, groups) {
  const rows = groups.flatMap((group) => group.rows);
  const allocations = groups.flatMap((group) => group.allocations);
  const bySize = sizeCharts(rows, suite);
  return {
    data: { rows, allocations },
    charts: [...rateCharts(rows, suite), ...bySize],
    tables: [
      rateTable(rows),
      ...bySize.map(sizeTable),
      ...(allocations.length === 0 ? [] : [allocationTable(allocations)]),
    ],
    profiles: groups.flatMap((group) => group.profiles),
  };
}

/** @typedef {{ subject: string, clients: number, bytesPerOperation: number }} Allocation */

/**
 * @param {readonly Subject[]} subjects
 * @param {readonly Point[]} points
 * @param {ComparisonContext} context
 */
async function countAllocations(subjects, points, { windowMs }) {
  /** @type {Allocation[]} */
  const allocations = [];
  for (const point of points) {
    for (const subject of subjects) {
      const bytesPerOperation = await allocatedBytes(subject, point, windowMs);
      allocations.push({ subject: subject.name, clients: point.clients, bytesPerOperation });
    }
  }
  return allocations;
}

/**
 * @param {readonly Subject[]} subjects
 * @param {readonly Point[]} points
 * @param {ComparisonContext} context
 */
async function profileAll(subjects, points, { profiles: folder, windowMs, quick }) {
  if (folder === undefined) return [];
  /** @type {import('./profiling.mjs').MemberProfile[]} */
  const profiles = [];
  for (const point of points) {
    for (const subject of subjects) profiles.push(...(await profile(subject, point, { folder, windowMs, quick })));
  }
  return profiles;
}
