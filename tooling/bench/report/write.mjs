import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { short, whole } from '../lib/numbers.mjs';
import { leastWindow, warmUp } from '../lib/warm-up.mjs';
import { drawChart } from './chart.mjs';
import { formatTable, replaceTable } from './table.mjs';

/**
 * @typedef {object} Report a run and what it depends on
 * @property {string} suite
 * @property {string} about
 * @property {string} date
 * @property {{ head: string, dirty: boolean }} commit
 * @property {string} command that does the same again
 * @property {ReturnType<typeof import('./machine.mjs').describeMachine>
 *   & Awaited<ReturnType<typeof import('./disk.mjs').describeDisk>>} machine
 * @property {Record<string, unknown>} data
 */

/**
 * Writes the figures, a page and its charts.
 * @param {string} folder
 * @param {Report} report
 * @param {import('../run.mjs').Result} result
 */
export async function writeReport(folder, report, { tables, charts = [] }) {
  await mkdir(folder, { recursive: true });
  const { suite } = report;
  await writeFile(join(folder, `${suite}.json`), `${JSON.stringify(report, null, 2)}\n`);
  await writeFile(join(folder, `${suite}.md`), formatPage(report, tables, charts));
  // An earlier run may have drawn others.
  const drawn = (await readdir(folder)).filter((name) => name.endsWith('.svg') && name.startsWith(suite));
  await Promise.all(drawn.map((name) => rm(join(folder, name))));
  for (const chart of charts) await writeFile(join(folder, `${chart.name}.svg`), drawChart(chart));
  await writeFile(join(folder, 'README.md'), formatIndex(await reportsIn(folder)));
}

/**
 * Brings the tables that other pages show up to date.
 * @param {string} root
 * @param {Pick<import('../run.mjs').Result, 'quotes'>} result
 */
export async function writeQuotes(root, { quotes = [] }) {
  for (const { file, table } of quotes) {
    await writeFile(join(root, file), replaceTable(await readFile(join(root, file), 'utf8'), table));
  }
}

/** @param {string} folder @returns {Promise<Report[]>} */
async function reportsIn(folder) {
  const names = (await readdir(folder)).filter((name) => name.endsWith('.json')).sort();
  return Promise.all(names.map(async (name) => JSON.parse(await readFile(join(folder, name), 'utf8'))));
}

/**
 * An index of the reports.
 * @param {readonly Report[]} reports
 */
export function formatIndex(reports) {
  return [
    '# Measurements',
    `Written by \`npm run bench -- --suite NAME --write\`. Each page ends with the machine, the versions and the command. Compare
within a page: its figures are medians of short alternating windows, so that machine noise affects all of them alike.
Between pages, and more so between machines, only the ratios can be compared. What the figures mean is in
docs/performance.md.`,
    `Before its first window with a number of clients, each subject has done ${whole(warmUp.operations)} operations with them, or as many as it can in ${warmUp.ms / 1_000} s.
Windows are as long as the command says, or longer where few clients take longer for ${whole(leastWindow.operations)} operations: up to ${leastWindow.ms / 1_000} s, and less with more than ${leastWindow.rounds} rounds.`,
    reports.length === 0
      ? 'Nothing has been measured yet.'
      : reports.map(({ suite, about, date }) => `- [${suite}](${suite}.md), ${date.slice(0, 10)}. ${about}`).join('\n'),
    '',
  ].join('\n\n');
}

/**
 * @param {Report} report
 * @param {readonly import('./table.mjs').Table[]} tables
 * @param {readonly import('./chart.mjs').Chart[]} charts
 */
export function formatPage({ suite, about, date, commit, command, machine }, tables, charts) {
  const { cpu, cores, memoryGiB, system, loadBefore, node, sqlite } = machine;
  const { fileSystem, syncMicros, syncMicrosOfThree } = machine;
  const changed = commit.dirty ? ', with changes' : '';
  return [
    `# ${suite}`,
    about,
    ...charts.map(({ title, name }) => `![${title}](${name}.svg)`),
    ...tables.map(formatTable),
    '## How it was measured',
    [
      `- \`${command}\``,
      `- ${date.slice(0, 10)}, commit ${commit.head.slice(0, 12)}${changed}`,
      `- ${cores} × ${cpu}, ${memoryGiB} GiB, ${system}; load average before: ${short(loadBefore)}`,
      `- Data on ${fileSystem}, which syncs 4 KiB in ${short(syncMicros)} µs, or in ${short(syncMicrosOfThree)} µs with three concurrent writers`,
      `- Node ${node}, SQLite ${sqlite}`,
      '- Everything that is acknowledged is synced to disk first, except where a store is in memory.',
    ].join('\n'),
    '',
  ].join('\n\n');
}
