/** A definition beside a map of as many records, and beside tuned hashicorp/raft. */
import { join } from 'node:path';
import { diagnose } from '../lib/comparison.mjs';
import { mebibytes, milliseconds, short, whole } from '../lib/numbers.mjs';
import { prepare } from '../lib/warm-up.mjs';
import { startHashicorp } from '../subjects/hashicorp.mjs';
import { startRecords } from './subjects.mjs';
import { takeTurnsWithSnapshots } from './turns.mjs';

/** @typedef {import('./turns.mjs').RecordRow} RecordRow */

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
      log(`${whole(records)} records, ${whole(clients)} clients`);
      if (!quick) await prepare(subjects, pointOf(clients), windowMs, rounds, warmUps.each);
      rows.push(...(await takeTurnsWithSnapshots(subjects, pointOf(clients), context)));
    }
    return { rows, tables: await diagnose(ours, counts.map(pointOf), context) };
  } finally {
    await Promise.all(subjects.map((subject) => subject.stop()));
  }
}

/** @param {RecordRow} row @param {string} other a subject */
const rateOver = ({ against }, other) => against[other]?.operationsPerSecond.toFixed(2) ?? '';

/** @param {RecordRow[]} rows @returns {import('../report/table.mjs').Table} */
export function recordTable(rows) {
  /** @type {[string, (row: RecordRow) => string][]} */
  const columns = [
    ['subject', ({ subject }) => subject],
    ['clients', ({ clients }) => whole(clients)],
    ['ops/s', ({ median }) => whole(median.operationsPerSecond)],
    [
      '× map',
      (row) => (row.subject.startsWith('definition') ? rateOver(row, row.subject.replace('definition', 'map')) : ''),
    ],
    ['× hashicorp', (row) => rateOver(row, 'hashicorp/raft, tuned')],
    ['p50 ms', ({ median }) => milliseconds(median.p50Micros)],
    ['p99 ms', ({ median }) => milliseconds(median.p99Micros)],
    ['worst p99.9 ms', ({ worstP999Micros }) => milliseconds(worstP999Micros)],
    ['CPU µs/op', ({ median }) => short(median.cpuMicrosPerOperation)],
    ['leader MiB', ({ median }) => mebibytes(median.firstResidentBytes)],
    ['ops', ({ operations }) => whole(operations)],
    ['snapshots', ({ snapshots }) => whole(snapshots)],
    ['failed', ({ median }) => whole(median.failures)],
  ];
  return {
    title: 'Records in a definition and in the map of the same build. Rates and CPU times are means over all windows',
    head: columns.map(([name]) => name),
    rows: rows.map((row) => columns.map(([, cell]) => cell(row))),
  };
}
