/** Runs benchmarks. */
import { existsSync, readdirSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { statusOf } from '../processes/family.mjs';
import { checkArguments, forms, readArguments, rejectArguments } from '../scripts/lib/arguments.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { formatTable } from './report/table.mjs';

/**
 * @typedef {object} Context what a suite is given
 * @property {string} folder for data; empty, and removed afterwards
 * @property {{ suffix: string, root: string }[]} checkouts whose builds are measured, this one first
 * @property {string[] | undefined} transports from the command line; otherwise the suite decides
 * @property {string[] | undefined} storages likewise
 * @property {number[] | undefined} clients from the command line; otherwise the suite decides
 * @property {number[] | undefined} bytes of a command, likewise
 * @property {number[] | undefined} keys in the state, likewise
 * @property {number[] | undefined} megabytes of a database, likewise
 * @property {import('./subjects/cluster.mjs').Conditions} conditions those from the command line
 * @property {boolean} quick a smoke test
 * @property {number} rounds
 * @property {number} windowMs
 * @property {boolean} costs whether to count what an operation costs each process
 * @property {string | undefined} profiles the folder for CPU profiles when they are asked for
 * @property {(line: string) => void} log
 *
 * @typedef {object} Result what a suite gives
 * @property {Record<string, unknown>} data for `--json`
 * @property {import('./report/table.mjs').Table[]} tables
 */

const usage = `npm run bench                                    lists the suites
npm run bench -- --suite cluster                 runs one and prints a table; several are separated by commas
  --json                                         prints one object instead
  --quick                                        a few short windows: a smoke test, not a measurement
  --clients 1,64  --bytes 16,256                 other loads
  --rounds 5  --seconds 2                        how many windows each, and how long
  --transport tcp  --storage sqlite              other parts, several separated by commas
  --nodes 5  --sync-ms 5  --network-ms 2         more nodes, slower syncs, longer round trips
  --keys 1000000                                 the sizes of the state in large-state and pauses; the missed writes in catch-up
  --megabytes 100,1000                           the sizes of the state in database
  --data /mnt/disk                               where the members keep their data: the disk to measure
  --against ../other                             the build of another checkout beside this one
  --costs                                        for each process: CPU time, instructions, system calls, switches and bytes
  --profile                                      CPU time by file and by function, and allocations`;

const cache = join(root, '.cache', 'bench');
const { values } = readArguments(usage, {
  options: {
    suite: { type: 'string' },
    json: { type: 'boolean', default: false },
    quick: { type: 'boolean', default: false },
    costs: { type: 'boolean', default: false },
    profile: { type: 'boolean', default: false },
    clients: { type: 'string' },
    bytes: { type: 'string' },
    rounds: { type: 'string' },
    seconds: { type: 'string' },
    transport: { type: 'string' },
    storage: { type: 'string' },
    nodes: { type: 'string' },
    'sync-ms': { type: 'string' },
    'network-ms': { type: 'string' },
    keys: { type: 'string' },
    megabytes: { type: 'string' },
    data: { type: 'string' },
    against: { type: 'string', multiple: true, default: [] },
  },
});
const { clients, bytes, keys, megabytes, nodes, rounds, seconds } = values;
checkArguments({ clients, bytes, keys, megabytes }, forms.integers, usage);
checkArguments({ nodes, rounds }, forms.count, usage);
checkArguments({ 'sync-ms': values['sync-ms'], 'network-ms': values['network-ms'] }, forms.integer, usage);
checkArguments({ seconds }, forms.positive, usage);
const checkouts = [{ suffix: '', root }, ...values.against.map(otherCheckout)];

const suitesWithConditions = ['catch-up', 'cluster', 'conditions', 'large-state', 'round-trips', 'stacks', 'stores'];
const conditions = Object.fromEntries(
  Object.entries({ nodes: values.nodes, syncMs: values['sync-ms'], networkMs: values['network-ms'] }).flatMap(
    ([name, value]) => numbers(value)?.map((number) => [name, number]) ?? [],
  ),
);

const suites = readdirSync(new URL('suites', import.meta.url)).map((file) => basename(file, '.mjs'));
const wanted = values.suite?.split(',') ?? [];
const unknown = wanted.filter((suite) => !suites.includes(suite));
if (unknown.length > 0) {
  process.stderr.write(`unknown suite "${unknown.join(', ')}"; choose from: ${suites.join(', ')}\n`);
  process.exitCode = 1;
} else if (Object.keys(conditions).length > 0 && !wanted.every((suite) => suitesWithConditions.includes(suite))) {
  process.stderr.write(`--nodes, --sync-ms and --network-ms work only with: ${suitesWithConditions.join(', ')}\n`);
  process.exitCode = 1;
} else if (wanted.length === 0) {
  for (const suite of suites) process.stdout.write(`${suite.padEnd(12)} ${(await load(suite)).about}\n`);
} else {
  for (const suite of wanted) await measure(suite);
}

/** @param {string} suite */
async function measure(suite) {
  await removeLeftovers();
  const folder = join(values.data ?? cache, `data-${process.pid}`);
  await mkdir(folder, { recursive: true });
  try {
    const { about, run } = await load(suite);
    const result = await run(await contextOf(folder));
    const json = `${JSON.stringify({ suite, about, ...result.data, tables: result.tables })}\n`;
    const text = `${result.tables.map(formatTable).join('\n\n')}\n`;
    process.stdout.write(values.json ? json : text);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * @param {string} suite
 * @returns {Promise<{ about: string, run: (context: Context) => Promise<Result> }>}
 */
function load(suite) {
  return import(`./suites/${suite}.mjs`);
}

/** Data of runs that were killed. */
async function removeLeftovers() {
  const place = values.data ?? cache;
  const names = existsSync(place) ? readdirSync(place) : [];
  const left = names.filter((name) => /^data-\d+$/.test(name) && statusOf(Number(name.slice(5))) === undefined);
  await Promise.all(left.map((name) => rm(join(place, name), { recursive: true, force: true })));
}

/**
 * @param {string} folder
 * @returns {Promise<Context>}
 */
async function contextOf(folder) {
  const profiles = values.profile ? join(cache, 'profiles') : undefined;
  if (profiles !== undefined) await mkdir(profiles, { recursive: true });
  return {
    folder,
    checkouts,
    transports: values.transport?.split(','),
    storages: values.storage?.split(','),
    clients: numbers(values.clients),
    bytes: numbers(values.bytes),
    keys: numbers(values.keys),
    megabytes: numbers(values.megabytes),
    conditions,
    quick: values.quick,
    rounds: Number(values.rounds ?? (values.quick ? 1 : 5)),
    windowMs: 1_000 * Number(values.seconds ?? (values.quick ? 0.2 : 2)),
    costs: values.costs,
    profiles,
    log: (line) => process.stderr.write(`${line}\n`),
  };
}

/** @param {string} path */
function otherCheckout(path) {
  const other = resolve(path);
  if (!existsSync(join(other, 'packages', 'core', 'dist', 'index.js'))) {
    rejectArguments(`${other} is not a built checkout: run 'npm run build' there first`, usage);
  }
  return { suffix: ` (${basename(other)})`, root: other };
}

/** @param {string | undefined} list */
function numbers(list) {
  return list?.split(',').map(Number);
}
