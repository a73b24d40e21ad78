/** Runs benchmarks. */
import { existsSync, readdirSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { statusOf } from '../processes/family.mjs';
import { checkArguments, forms, readArguments, rejectArguments } from '../scripts/lib/arguments.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { checkMethod, originOf } from './figures/method.mjs';
import { checkPlaces, figuresOf, published, writeFigures } from './figures/pages.mjs';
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
 * @property {string[] | undefined} rows of the suites `interfaces` and `jobs`; otherwise all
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
  --write                                        measures as the manual says, and replaces the suite's figures there
  --quick                                        a few short windows: a smoke test, not a measurement
  --clients 1,64  --bytes 16,256                 other loads
  --rounds 5  --seconds 2                        how many windows each, and how long
  --transport tcp  --storage sqlite              other parts, several separated by commas
  --nodes 5  --sync-ms 5  --network-ms 2         more nodes, slower syncs, longer round trips
  --keys 1000000                                 the sizes of the state in peers, large-state and pauses; the missed writes in catch-up
  --megabytes 100,1000                           the sizes of the state in database
  --rows admin,cli-version                       only these rows of interfaces, by their names or first words; or of jobs
  --data /mnt/disk                               where the members keep their data: the disk to measure
  --against ../other                             the build of another checkout beside this one
  --costs                                        for each process: CPU time, instructions, system calls, switches and bytes
  --profile                                      CPU time by file and by function, and allocations`;

const cache = join(root, '.cache', 'bench');
const { values } = readArguments(usage, {
  options: {
    suite: { type: 'string' },
    json: { type: 'boolean' },
    write: { type: 'boolean' },
    quick: { type: 'boolean' },
    costs: { type: 'boolean' },
    profile: { type: 'boolean' },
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
    rows: { type: 'string' },
    data: { type: 'string' },
    against: { type: 'string', multiple: true },
  },
});
const { clients, bytes, keys, megabytes, nodes, rounds, seconds } = values;
checkArguments({ clients, bytes, keys, megabytes }, forms.integers, usage);
checkArguments({ nodes, rounds }, forms.count, usage);
checkArguments({ 'sync-ms': values['sync-ms'], 'network-ms': values['network-ms'] }, forms.integer, usage);
checkArguments({ seconds }, forms.positive, usage);
const checkouts = [{ suffix: '', root }, ...(values.against ?? []).map(otherCheckout)];

const suitesWithConditions = ['catch-up', 'cluster', 'conditions', 'large-state', 'round-trips', 'stores'];
const suitesOfOneBuild = ['database', 'hot-key'];
const hasConditions = Object.keys(conditionsOf(values)).length > 0;

const suites = readdirSync(new URL('suites', import.meta.url)).map((file) => basename(file, '.mjs'));
const wanted = values.suite?.split(',') ?? [];
const unknown = wanted.filter((suite) => !suites.includes(suite));
if (unknown.length > 0) {
  process.stderr.write(`unknown suite "${unknown.join(', ')}"; choose from: ${suites.join(', ')}\n`);
  process.exitCode = 1;
} else if (values.write) {
  await measureAndWrite();
} else if (hasConditions && !wanted.every((suite) => suitesWithConditions.includes(suite))) {
  process.stderr.write(`--nodes, --sync-ms and --network-ms work only with: ${suitesWithConditions.join(', ')}\n`);
  process.exitCode = 1;
} else if (checkouts.length > 1 && wanted.some((suite) => suitesOfOneBuild.includes(suite))) {
  process.stderr.write(`--against does not work with: ${suitesOfOneBuild.join(', ')}. Run them in each checkout.\n`);
  process.exitCode = 1;
} else if (wanted.length === 0) {
  for (const suite of suites) process.stdout.write(`${suite.padEnd(12)} ${(await load(suite)).about}\n`);
} else {
  for (const suite of wanted) await measure(suite, values);
}

async function measureAndWrite() {
  orRefuse(() => {
    if (wanted.length === 0) throw new Error(`--write needs --suite with some of: ${[...published.keys()].join(',')}.`);
    for (const suite of wanted) checkPlaces(root, suite);
    for (const suite of wanted) checkMethod(suite, values, process);
  });
  const origin = originOf(root);
  /** @type {Map<string, unknown>} */
  const results = new Map();
  for (const suite of wanted) results.set(suite, await measure(suite, figuresOf(suite).options));
  const pages = orRefuse(() => writeFigures(root, results, origin));
  process.stderr.write(`Wrote the figures of ${origin.release} to ${pages.join(', ')}.\n`);
}

/** Ends the script with the message of a step that throws. @template T @param {() => T} step @returns {T} */
function orRefuse(step) {
  try {
    return step();
  } catch (error) {
    process.stderr.write(`${/** @type {Error} */ (error).message} No figure was written.\n`);
    return process.exit(1);
  }
}

/** Prints the result, and returns its data. @param {string} suite @param {typeof values} options */
async function measure(suite, options) {
  await removeLeftovers();
  const folder = join(values.data ?? cache, `data-${process.pid}`);
  await mkdir(folder, { recursive: true });
  try {
    const { about, run } = await load(suite);
    const result = await run(await contextOf(folder, options));
    const json = `${JSON.stringify({ suite, about, ...result.data, tables: result.tables })}\n`;
    const text = `${result.tables.map(formatTable).join('\n\n')}\n`;
    process.stdout.write(values.json ? json : text);
    return result.data;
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
 * @param {typeof values} options
 * @returns {Promise<Context>}
 */
async function contextOf(folder, options) {
  const { quick = false, costs = false } = options;
  const profiles = options.profile ? join(cache, 'profiles') : undefined;
  if (profiles !== undefined) await mkdir(profiles, { recursive: true });
  return {
    folder,
    checkouts,
    transports: options.transport?.split(','),
    storages: options.storage?.split(','),
    clients: numbers(options.clients),
    bytes: numbers(options.bytes),
    keys: numbers(options.keys),
    megabytes: numbers(options.megabytes),
    rows: options.rows?.split(','),
    conditions: conditionsOf(options),
    quick,
    rounds: Number(options.rounds ?? (quick ? 1 : 5)),
    windowMs: 1_000 * Number(options.seconds ?? (quick ? 0.2 : 2)),
    costs,
    profiles,
    log: (line) => process.stderr.write(`${line}\n`),
  };
}

/** @param {typeof values} options */
function conditionsOf(options) {
  const given = { nodes: options.nodes, syncMs: options['sync-ms'], networkMs: options['network-ms'] };
  return Object.fromEntries(
    Object.entries(given).flatMap(([name, value]) => (value === undefined ? [] : [[name, Number(value)]])),
  );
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
