// Real processes under faults and operators' accidents. See docs/testing.md#chaos.
import { randomInt } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { SmallDisk, whyNoMount } from '../../packages/testing/dist/storage/mounts.js';
import { Cluster, ELECTION_TIMEOUT_MAX_MS } from './cluster.mjs';
import { judge } from './judge.mjs';
import { Load } from './load.mjs';
import { Dice, plan } from './plan.mjs';
import { catalog, runRound } from './rounds.mjs';

const USAGE = `usage: npm run chaos -- --seconds N [--seed S] [--nodes 3|5] [--storage sqlite|level|rocksdb|lmdb] [--json]
         [--faults NAME,...] [--mutant NAME] [--no-heal-limit]
faults: ${Object.keys(catalog).join(', ')}`;
const HEAL_LIMIT_MS = 2 * ELECTION_TIMEOUT_MAX_MS;
/** For the round that is under way when the time is up, and the final checks. */
const OVERTIME_MS = 240_000;

/** @param {string} problem @returns {never} */
function reject(problem) {
  console.error(`${problem}\n${USAGE}`);
  process.exit(2);
}

function readOptions() {
  try {
    const { values } = parseArgs({
      options: {
        seconds: { type: 'string' },
        seed: { type: 'string', default: String(randomInt(1e6)) },
        nodes: { type: 'string', default: '3' },
        storage: { type: 'string', default: 'sqlite' },
        faults: { type: 'string', default: Object.keys(catalog).join() },
        mutant: { type: 'string' },
        json: { type: 'boolean' },
        'no-heal-limit': { type: 'boolean' },
      },
    });
    const seconds = Number(values.seconds);
    if (!(seconds > 0 && seconds <= 86_400)) reject('--seconds must be a number above 0, at most 86400');
    if (!/^\d{1,15}$/.test(values.seed)) reject('--seed must be a whole number');
    if (!['3', '5'].includes(values.nodes)) reject('--nodes must be 3 or 5');
    if (!['sqlite', 'level', 'rocksdb', 'lmdb'].includes(values.storage)) reject(`unknown storage '${values.storage}'`);
    const faults = values.faults.split(',');
    for (const name of faults) if (!Object.hasOwn(catalog, name)) reject(`unknown fault '${name}'`);
    return { ...values, seconds, faults, seed: Number(values.seed), nodes: Number(values.nodes) };
  } catch (error) {
    reject(/** @type {Error} */ (error).message);
  }
}

/** @param {string} name */
async function buildMutant(name) {
  const { mutants } = await import('../mutants/list.mjs');
  const { build } = await import('../mutants/mutant.mjs');
  const mutant = mutants.find((one) => one.name === name) ?? reject(`no mutant in tooling/mutants is named '${name}'`);
  const built = build(fileURLToPath(new URL('../..', import.meta.url)), mutant) ?? reject('the patch no longer fits');
  cleanups.push(built.remove);
  return built.url;
}

/** Run in reverse order on every exit. @type {(() => void)[]} */
const cleanups = [];
process.on('exit', () => {
  for (const cleanup of cleanups.reverse())
    try {
      cleanup();
    } catch (error) {
      console.error(`cleanup failed: ${error}`);
    }
});
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']))
  process.on(signal, () => process.exit(128 + constants.signals[signal]));

const options = readOptions();
const { seed, seconds, nodes: size, storage } = options;
if (process.platform !== 'linux') reject('chaos needs Linux, where all of 127.0.0.0/8 is loopback');
const mutantUrl = options.mutant === undefined ? undefined : await buildMutant(options.mutant);
const noMount = options.faults.includes('full-disk') ? whyNoMount() : undefined;
const names = options.faults.filter((name) => name !== 'full-disk' || noMount === undefined);
if (names.length === 0) reject(`full-disk cannot run: ${noMount}`);
const disk = names.includes('full-disk') ? new SmallDisk(128 << 20) : undefined;
const folder = mkdtempSync(join(tmpdir(), 'raft-chaos-'));
const load = new Load(new Dice(`${seed}/load`));
const cluster = new Cluster({ size, storage, folder, smallDisk: disk?.path, mutantUrl }, (id, term) => {
  load.epoch.leaders.push({ id, term });
});
cleanups.push(
  () => disk?.remove(),
  () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }),
  () => {
    for (const { child } of cluster.nodes) child?.kill('SIGKILL');
  },
);

/** @type {import('./judge.mjs').Round[]} */
const rounds = [];
let stage = 'start';

async function run() {
  for (const node of cluster.nodes) await cluster.relocate(node);
  await cluster.startAll(cluster.nodes);
  await cluster.settle();
  load.start(cluster.nodes);
  const end = performance.now() + seconds * 1_000;
  for (const faults of plan(seed, names)) {
    if (performance.now() >= end) break;
    stage = `round ${rounds.length + 1} (${faults.join(' + ')})`;
    const round = await runRound(cluster, load, faults, `${seed}/${rounds.length}`);
    rounds.push(round);
    if (!options.json) console.log(`${stage}: first write ${round.healMs} ms after the heal`);
  }
  stage = 'final checks';
  await load.stop();
  for (const node of cluster.nodes) await load.audit(node);
}

if (!options.json) console.log(`seed ${seed}, ${size} nodes, ${storage}, ${seconds} s`);
const overtime = new Promise((_, fail) => setTimeout(fail, seconds * 1_000 + OVERTIME_MS, new Error('out of time')));
const aborted = await Promise.race([run(), overtime]).then(
  () => [],
  (/** @type {Error} */ error) => [`${stage}: ${error.message}`],
);
if (aborted.length > 0)
  for (const node of cluster.nodes) {
    const why = (await node.call('status', [], 1_000)).value?.why ?? node.refusal?.message ?? 'down';
    console.error(`--- ${node.id}: ${why}\n${node.log.split('\n').slice(-8).join('\n')}`);
  }
const history = load.recorder.history();
const limitMs = options['no-heal-limit'] ? Number.POSITIVE_INFINITY : HEAL_LIMIT_MS;
const violations = [...aborted, ...judge({ history, epochs: load.epochs, rounds }, limitMs)];
const report = {
  ok: violations.length === 0,
  seed,
  seconds,
  nodes: size,
  storage,
  mutant: options.mutant,
  operations: history.length,
  indeterminate: history.filter(({ outcome }) => outcome === 'indeterminate').length,
  auditedWrites: load.ledger.length,
  elections: load.epochs.flatMap(({ leaders }) => leaders).length,
  replacements: cluster.replacements,
  slowestHealMs: Math.max(0, ...rounds.map(({ healMs }) => healMs)),
  healLimitMs: HEAL_LIMIT_MS,
  healLimitEnforced: !options['no-heal-limit'],
  leftOut: noMount === undefined ? [] : [`full-disk: ${noMount}`],
  notReached: names.filter((name) => !rounds.some(({ faults }) => faults.includes(name))),
  rounds,
  violations,
};
const summary = [
  `${rounds.length} rounds, ${report.operations} operations (${report.indeterminate} indeterminate), ${report.auditedWrites} audited writes, ${report.elections} elections, ${report.replacements} nodes replaced`,
  `slowest heal ${report.slowestHealMs} ms, limit ${HEAL_LIMIT_MS} ms${report.healLimitEnforced ? '' : ' (not enforced)'}`,
  ...report.leftOut.map((what) => `left out: ${what}`),
  ...(report.notReached.length > 0 ? [`not reached in this run: ${report.notReached.join(', ')}`] : []),
  ...violations.map((violation) => `VIOLATION ${violation}`),
  report.ok ? 'ok' : `failed with seed ${seed}`,
];
const text = options.json ? JSON.stringify(report, null, 2) : summary.join('\n');
process.stdout.write(`${text}\n`, () => process.exit(report.ok ? 0 : 1));
