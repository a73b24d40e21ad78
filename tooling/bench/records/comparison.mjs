/** A definition beside a map of as many records, and beside tuned hashicorp/raft. */
import { join } from 'node:path';
import { diagnose } from '../lib/comparison.mjs';
import { mebibytes, milliseconds, short, whole } from '../lib/numbers.mjs';
import { prepare } from '../lib/warm-up.mjs';
import { startHashicorp } from '../subjects/hashicorp.mjs';
import { startRecords } from './subjects.mjs';
import { takeTurnsWithSnapshots } from './turns.mjs';

/**
 * @typedef {import('./turns.mjs').Figures & { records: number, clients: number, overMap: number, overHashicorp: number }} RecordRow
 *   The ratios are of rates, and `overMap` is to the map of the same build.
 */

/** A lone caller would need half a minute for the usual warm-up, so many callers do most of it. */
const warmUps = { first: { operations: 20_000, ms: 10_000 }, each: { operations: 10_000, ms: 2_000 } };

/**
 * @param {import('../run.mjs').Context} context
 * @param {number} records
 * @param {number[]} counts of callers
 */
export async function compareRecords(context, records, counts) {
  const { folder, checkouts, bytes: [bytes = 256] = [], rounds, windowMs, quick, log } = context;
  const pointOf = (/** @type {number} */ clients) => ({ operation: /** @type {const} */ ('put'), clients, bytes });
  const plans = checkouts.flatMap((checkout) =>
    /** @type {const} */ (['map', 'definition']).map((kind) => ({ ...checkout, kind })),
  );
  /** @type {import('./subjects.mjs').RecordSubject[]} */
  const subjects = [];
  try {
    for (const { kind, root, suffix } of plans) {
      const name = `${kind}, ${whole(records)} records${suffix}`;
      log(`filling the ${name}`);
      const subject = await startRecords(name, { kind, root, records, folder, bytes });
      subjects.push(subject);
      // Otherwise the snapshot that is due after the fill would fall into the first windows.
      await subject.snapshots?.take();
    }
    const ours = [...subjects];
    subjects.push(await startHashicorp(join(folder, `tuned-${records}`), 'tuned'));
    if (!quick) await prepare(ours, pointOf(16), windowMs, rounds, warmUps.first);
    /** @type {RecordRow[]} */
    const rows = [];
    for (const clients of counts) {
      log(`${whole(records)} records, ${clients} clients`);
      if (!quick) await prepare(subjects, pointOf(clients), windowMs, rounds, warmUps.each);
      const figures = await takeTurnsWithSnapshots(subjects, pointOf(clients), context);
      rows.push(...figures.map((own, i) => ({ ...own, ...ratiosOf(figures, i), records, clients })));
    }
    return { rows, tables: await diagnose(ours, counts.map(pointOf), context) };
  } finally {
    await Promise.all(subjects.map((subject) => subject.stop()));
  }
}

/** @param {import('./turns.mjs').Figures[]} figures the map and the definition of each build, then hashicorp/raft @param {number} i */
function ratiosOf(figures, i) {
  const over = (/** @type {number} */ other) =>
    Number(figures[i]?.operationsPerSecond) / Number(figures.at(other)?.operationsPerSecond);
  return { overMap: over(i === figures.length - 1 ? 0 : i - (i % 2)), overHashicorp: over(-1) };
}

/** @param {RecordRow[]} rows @returns {import('../report/table.mjs').Table} */
export function recordTable(rows) {
  /** @type {[string, (row: RecordRow) => string][]} */
  const columns = [
    ['subject', ({ subject }) => subject],
    ['clients', ({ clients }) => whole(clients)],
    ['ops/s', ({ operationsPerSecond }) => whole(operationsPerSecond)],
    ['× map', ({ overMap }) => overMap.toFixed(2)],
    ['× hashicorp', ({ overHashicorp }) => overHashicorp.toFixed(2)],
    ['p50 ms', ({ p50Micros }) => milliseconds(p50Micros)],
    ['p99 ms', ({ p99Micros }) => milliseconds(p99Micros)],
    ['worst p99.9 ms', ({ worstP999Micros }) => milliseconds(worstP999Micros)],
    ['CPU µs/op', ({ cpuMicrosPerOperation }) => short(cpuMicrosPerOperation)],
    ['leader MiB', ({ firstResidentBytes }) => mebibytes(firstResidentBytes)],
    ['ops', ({ operations }) => whole(operations)],
    ['snapshots', ({ snapshots }) => whole(snapshots)],
    ['failed', ({ failures }) => whole(failures)],
  ];
  return {
    title: 'Records in a definition and in the map of the same build. Rates and CPU times are means over all windows',
    head: columns.map(([name]) => name),
    rows: rows.map((row) => columns.map(([, cell]) => cell(row))),
  };
}
