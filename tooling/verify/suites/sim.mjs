/**
 * The simulator at full size, and the mutation audit.
 *
 *   node tooling/verify/run.mjs sim [--seeds N] [--from S] [--no-mutants]
 *
 * Passes when at least N seeds (default 2,000) counted, none of those that ran broke anything, most of them exercised
 * what they should, and every mutant was killed.
 */

import { join } from 'node:path';
import { jsonOf } from '../../processes/program.mjs';
import { checkArguments, forms, readArguments } from '../../scripts/lib/arguments.mjs';

/** What must have happened in more than half of the counted seeds. */
const commonly = ['leaderChanges', 'truncations', 'snapshotInstalls', 'recoveryCrashes', 'lostWrites', 'partitions'];

/** What must have happened at all. */
const sometimes = [
  'backups',
  'restores',
  'recoveries',
  'formerMembers',
  'slowQueries',
  'changesWhileHarmed',
  'versionChanges',
  'gatedCommands',
  'wakes',
];

/** @param {{ root: string, args: string[], log: (line: string) => void }} context */
export async function run({ root, args, log }) {
  const usage = 'usage: npm run verify -- sim [--seeds N] [--from S] [--no-mutants]';
  const { values } = readArguments(usage, {
    args,
    options: {
      seeds: { type: 'string', default: '2000' },
      from: { type: 'string', default: '1' },
      mutants: { type: 'boolean', default: true },
    },
    allowNegative: true,
  });
  checkArguments({ seeds: values.seeds, from: values.from }, forms.integer, usage);
  const wanted = Number(values.seeds);
  const cli = join(root, 'packages', 'testing', 'dist', 'simulator', 'cli.js');
  let from = Number(values.from);
  const total = { seeds: 0, rejected: 0, steps: 0, violations: 0, liveness_failures: 0 };
  /** @type {Record<string, number>} */
  const coverage = {};
  /** @type {Record<string, number>} */
  const seedsWith = {};
  /** @type {unknown[]} */
  const failing = [];
  let cpuSeconds = 0;
  // Run more seeds to replace those that do not count.
  while (total.seeds < wanted && total.rejected + failing.length <= wanted) {
    const count = wanted - total.seeds;
    const figures = await jsonOf([cli, '--seeds', String(count), '--from', String(from), '--json']);
    from += count;
    for (const name of /** @type {(keyof typeof total)[]} */ (Object.keys(total))) total[name] += figures[name];
    for (const [name, count] of Object.entries(figures.coverage)) coverage[name] = (coverage[name] ?? 0) + count;
    for (const [name, share] of Object.entries(figures.coverage_share)) {
      seedsWith[name] = (seedsWith[name] ?? 0) + share * figures.seeds;
    }
    failing.push(...figures.failing);
    cpuSeconds += figures.steps / figures.steps_per_second;
    log(`${total.seeds} of ${wanted} seeds, ${total.rejected} rejected, ${failing.length} failing`);
  }
  const share = Object.fromEntries(
    Object.entries(seedsWith).map(([name, count]) => [
      name,
      Math.round((1_000 * count) / Math.max(1, total.seeds)) / 1_000,
    ]),
  );
  const rare = [
    ...commonly.filter((name) => (share[name] ?? 0) <= 0.5),
    ...sometimes.filter((name) => !coverage[name]),
  ];
  const steps_per_second = Math.round(total.steps / cpuSeconds);
  const audit = values.mutants
    ? await jsonOf([join(root, 'tooling', 'mutants', 'run.mjs'), '--json'])
    : { mutants: 0, killed: 0, survivors: [], verdicts: [] };
  if (values.mutants) log(`${audit.killed} of ${audit.mutants} mutants killed`);
  const sound = total.violations === 0 && total.liveness_failures === 0 && total.seeds >= wanted && rare.length === 0;
  return {
    passed: sound && audit.survivors.length === 0,
    ...total,
    steps_per_second,
    coverage,
    coverage_share: share,
    rarely_exercised: rare,
    failing,
    mutants: audit,
  };
}
