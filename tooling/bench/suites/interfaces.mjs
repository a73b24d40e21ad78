import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { rows } from '../interfaces/rows.mjs';
import { takeTurns } from '../lib/compare.mjs';
import { short } from '../lib/numbers.mjs';
import { profile } from '../lib/profiling.mjs';
import { meansOf } from '../lib/statistics.mjs';
import { prepare } from '../lib/warm-up.mjs';

/** For the list of suites and the report. */
export const about =
  'The CPU time of each feature through each interface that users call, small and large, beside its floor or peer. Each server is a single member. Needs Linux.';

/**
 * @typedef {import('../run.mjs').Context} Context
 * @typedef {import('../lib/measure.mjs').Subject} Subject
 * @typedef {{ cpuMicros: number, micros: number }} Cost of one operation: CPU time, and time on the clock
 * @typedef {{ id: string, label: string, beside: string, floor: Cost, builds: [Cost, ...(Cost | null)[]] }} Measured
 *   `builds` by checkout, with null for one that lacks the feature
 */

/** The suite has many rows, so its windows are a fraction of `--seconds`. */
const windowShare = 1 / 8;
/** The fastest rows pass the usual number of operations before their code is optimized. */
const warmUp = { operations: 100_000, ms: 1_250 };

/** @param {Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run(context) {
  const [results, profiles] = [
    /** @type {Measured[]} */ ([]),
    /** @type {import('../report/table.mjs').Table[]} */ ([]),
  ];
  for (const row of chosen(context.rows)) {
    context.log(row.id);
    results.push(await measureRow(row, context, profiles));
  }
  return { data: { results }, tables: [tableOf(results, context), ...profiles] };
}

/** @param {string[] | undefined} names of rows, or their first words */
function chosen(names) {
  /** @param {string} name @param {{ id: string }} row */
  const matches = (name, { id }) => id === name || id.split('-')[0] === name;
  const unknown = names?.find((name) => !rows.some((row) => matches(name, row)));
  if (unknown !== undefined)
    throw new Error(`unknown row "${unknown}"; choose from: ${rows.map(({ id }) => id).join(', ')}`);
  return rows.filter((row) => names?.some((name) => matches(name, row)) ?? true);
}

/** A version cannot tell, because a build has that of the last release. @param {string} root @param {import('../interfaces/rows.mjs').Feature} [feature] */
function hasFeature(root, feature) {
  if (feature === undefined) return true;
  const [folder, name] = feature;
  const cwd = join(root, 'packages', folder, 'dist');
  return globSync('**/*.d.ts', { cwd }).some((file) => readFileSync(join(cwd, file), 'utf8').includes(name));
}

/**
 * @param {import('../interfaces/rows.mjs').Row} row
 * @param {Context} context
 * @param {import('../report/table.mjs').Table[]} profiles gets those that are asked for
 * @returns {Promise<Measured>}
 */
async function measureRow(row, context, profiles) {
  const { id, label, ours, beside, operation = 'put', records = 0, isLarge = false, clients = 32, longer = 1 } = row;
  const { rounds, quick } = context;
  const checkouts = context.checkouts.filter(({ root }, i) => i === 0 || hasFeature(root, row.needs));
  const point = { operation, clients: context.clients?.[0] ?? clients, bytes: isLarge ? 46_000 : 256 };
  const windowMs = context.windowMs * windowShare * longer;
  const folder = mkdtempSync(join(context.folder, `${id}-`));
  /** @type {(() => Promise<unknown>)[]} */
  const stops = [];
  /** @param {import('../interfaces/sides.mjs').Side} side @param {string} name @param {string} root @returns {Promise<Subject>} */
  const start = async (side, name, root) => {
    const atEnd = stops.unshift.bind(stops);
    const running = await side({ root, folder, records, isLarge, reads: operation === 'get', url: '', atEnd });
    return { ...running, name, stop: async () => {} };
  };
  try {
    const starts = [
      start(beside[1], beside[0], checkouts[0]?.root ?? ''),
      ...checkouts.map(({ root, suffix }) => start(ours, id + suffix, root)),
    ];
    // If one fails, the others must have started before they can be stopped.
    await Promise.allSettled(starts);
    const subjects = await Promise.all(starts);
    // A new process has nothing to warm up.
    const isCold = clients === 1;
    if (!quick && !isCold) await prepare(subjects, point, windowMs, rounds, warmUp);
    const samples = await takeTurns(subjects, point, { rounds, windowMs, quick: true, hasLeadIn: !isCold });
    const [floor, ...costs] = [...samples].map(([{ name }, own]) => costOf(name, own));
    const builds = context.checkouts.map((checkout) => costs[checkouts.indexOf(checkout)] ?? null);
    if (context.profiles !== undefined) {
      const options = { folder: context.profiles, windowMs: context.windowMs, quick: true };
      for (const subject of subjects.slice(1)) profiles.push(...(await profile(subject, point, options)));
    }
    return {
      id,
      label,
      beside: beside[0],
      floor: /** @type {Cost} */ (floor),
      builds: /** @type {Measured['builds']} */ (builds),
    };
  } finally {
    for (const stop of stops) await stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @param {string} name @param {import('../lib/measure.mjs').Sample[]} samples @returns {Cost} */
function costOf(name, samples) {
  const { failures, cpuMicros, micros } = meansOf(samples);
  if (failures > 0) throw new Error(`${failures} operations of ${name} failed`);
  return { cpuMicros, micros };
}

/** @param {Measured[]} results @param {Context} context @returns {import('../report/table.mjs').Table} */
function tableOf(results, { checkouts }) {
  const others = checkouts.slice(1).flatMap(({ suffix }) => [`CPU µs${suffix}`, 'gain']);
  return {
    title:
      'Means for one operation. × is the ratio to the floor or peer, and a gain is the ratio of CPU times to this build',
    head: ['row', 'CPU µs', 'beside', 'its CPU µs', '× CPU', '× time', ...others],
    rows: results.map(({ id, beside, floor, builds: [own, ...rest] }) => [
      id,
      short(own.cpuMicros),
      beside,
      short(floor.cpuMicros),
      (own.cpuMicros / floor.cpuMicros).toFixed(2),
      (own.micros / floor.micros).toFixed(2),
      ...rest.flatMap((cost) =>
        cost ? [short(cost.cpuMicros), (cost.cpuMicros / own.cpuMicros).toFixed(2)] : ['–', '–'],
      ),
    ]),
  };
}
