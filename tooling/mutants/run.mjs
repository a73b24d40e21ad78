/**
 * The mutation audit: plants known bugs into copies of the engine, one at a time, and has the simulator find each.
 *
 * Killed means that an invariant or a history broke within N seeds (default 100, and 30 with `--fast`), with the engine's
 * own assertions not counted, and that the engine without the bug passes the same seed. The seed that killed the
 * mutant last time (`kills.json`) is tried first; `--record` writes there what was found. A patch that no longer fits is a
 * survivor. A mutant that names a test file is killed by a test in it instead. Exit code 1 on survivors.
 */
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { checkArguments, forms, readArguments } from '../scripts/lib/arguments.mjs';
import { killByTests } from './by-test.mjs';
import { hunt } from './hunt.mjs';
import { readKills, recordKills } from './kills.mjs';
import { runLane } from './lane.mjs';
import { mutants } from './list.mjs';
import { withoutFalseKills } from './without-false-kills.mjs';

const usage =
  'usage: npm run sim:mutants -- [--json] [--fast] [--name PART]... [--file PART] [--seeds N] [--from S] [--workers W] [--record]';

const { values } = readArguments(usage, {
  options: {
    json: { type: 'boolean', default: false },
    fast: { type: 'boolean', default: false },
    record: { type: 'boolean', default: false },
    seeds: { type: 'string' },
    from: { type: 'string', default: '1' },
    name: { type: 'string', multiple: true, default: [''] },
    file: { type: 'string', default: '' },
    workers: { type: 'string' },
  },
});
checkArguments({ seeds: values.seeds, workers: values.workers }, forms.count, usage);
checkArguments({ from: values.from }, forms.integer, usage);

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const workers = Number(values.workers ?? availableParallelism());
const seeds = { from: Number(values.from), count: Number(values.seeds ?? (values.fast ? 30 : 100)) };
const kills = readKills();
const startedAt = performance.now();
const wanted = mutants.filter(
  ({ fast, name, file }) =>
    (!values.fast || fast === true) && values.name.some((part) => name.includes(part)) && file.includes(values.file),
);

/** @param {import('./hunt.mjs').MutantResult} verdict */
function tell({ name, killed, seed, invariant, seeds, why, test }) {
  if (values.json) return;
  const by = test === undefined ? `"${invariant}" on seed ${seed}, the ${seeds}. that was tried` : `the test "${test}"`;
  const how = killed ? `killed by ${by}` : `SURVIVES: ${why}`;
  process.stdout.write(`${name}: ${how}\n`);
}

/** @type {import('./hunt.mjs').MutantResult[]} */
const found = [];
const queue = wanted.filter(({ test }) => test === undefined).values();
/** @returns {import('./lane.mjs').Program} */
function* program() {
  for (const mutant of queue) {
    const verdict = yield* hunt(root, mutant, seeds, kills[mutant.name]);
    found.push(verdict);
    tell(verdict);
  }
}
await Promise.all(Array.from({ length: workers }, () => runLane(program())));
const verdicts = await withoutFalseKills(found, workers);
for (const verdict of verdicts) if (!found.includes(verdict)) tell(verdict);
for await (const verdict of killByTests(
  root,
  wanted.filter(({ test }) => test !== undefined),
)) {
  verdicts.push(verdict);
  tell(verdict);
}
if (values.record) recordKills(kills, verdicts);

const survivors = verdicts.filter(({ killed }) => !killed);
const killed = verdicts.length - survivors.length;
const seconds = Math.round((performance.now() - startedAt) / 1_000);
const summary = {
  mutants: verdicts.length,
  killed,
  survivors: survivors.map(({ name, why }) => ({ name, why })),
  seconds,
  verdicts: verdicts.map(({ plan, at, ...verdict }) => verdict),
};
process.stdout.write(
  values.json ? `${JSON.stringify(summary)}\n` : `${killed} of ${verdicts.length} killed in ${seconds} s\n`,
);
process.exitCode = survivors.length === 0 && verdicts.length > 0 ? 0 : 1;
