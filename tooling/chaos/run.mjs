// Real processes under faults and operators' accidents. See tooling/chaos/README.md.
import { randomInt } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { SmallDisk, whyNoMount } from '../../packages/testing/dist/storage/mounts.js';
import { readArguments, rejectArguments } from '../scripts/lib/arguments.mjs';
import { Cluster, ELECTION_TIMEOUT_MAX_MS } from './cluster.mjs';
import { Databases, databaseFaults } from './databases.mjs';
import { diskFaults } from './faults.mjs';
import { judge } from './judge.mjs';
import { Load } from './load.mjs';
import { Dice, plan } from './plan.mjs';
import { Records } from './records.mjs';
import { catalog, runRound } from './rounds.mjs';
import { ServiceChaos, serviceFaults } from './service.mjs';
import { Folders } from './stores.mjs';

const allFaults = Object.keys({ ...catalog, ...serviceFaults });
const USAGE = `usage: npm run chaos -- --seconds N [options]
  --seconds N        how long to inject faults
  --seed S           fixes the order of the faults (default: random)
  --nodes N          3 (default), 5, 7 or 9
  --storage NAME     sqlite (default), level, rocksdb, lmdb or postgres
  --transport NAME   grpc (default) or tcp
  --faults A,B       only these; each runs at least once, even after the time is up.
                     Without this option, the summary lists the faults that were not reached
  --allow-cpu-wait   extends the time limit after a heal by the time that a process waited for a CPU
  --json             prints the summary as JSON
faults: ${allFaults.join(', ')}`;
const HEAL_LIMIT_MS = 2 * ELECTION_TIMEOUT_MAX_MS;
/** A stage that takes longer is stuck. */
const STAGE_LIMIT_MS = 300_000;

/** @param {string} problem @returns {never} */
function reject(problem) {
  return rejectArguments(problem, USAGE);
}

function readOptions() {
  const { values } = readArguments(USAGE, {
    options: {
      seconds: { type: 'string' },
      seed: { type: 'string', default: String(randomInt(1e6)) },
      nodes: { type: 'string', default: '3' },
      storage: { type: 'string', default: 'sqlite' },
      transport: { type: 'string', default: 'grpc' },
      faults: { type: 'string' },
      json: { type: 'boolean' },
      'allow-cpu-wait': { type: 'boolean', default: false },
    },
  });
  const seconds = Number(values.seconds);
  if (!(seconds > 0 && seconds <= 86_400)) reject('--seconds must be a number above 0, at most 86400');
  if (!/^\d{1,15}$/.test(values.seed)) reject('--seed must be a whole number');
  if (!['3', '5', '7', '9'].includes(values.nodes)) reject('--nodes must be 3, 5, 7 or 9');
  if (!['sqlite', 'level', 'rocksdb', 'lmdb', 'postgres'].includes(values.storage))
    reject(`unknown storage '${values.storage}'`);
  if (!['grpc', 'tcp'].includes(values.transport)) reject('--transport must be grpc or tcp');
  const faults = values.faults?.split(',');
  for (const name of faults ?? []) if (!allFaults.includes(name)) reject(`unknown fault '${name}'`);
  const unfit = values.storage === 'postgres' ? [...diskFaults, 'bit-flip', 'truncation'] : Object.keys(databaseFaults);
  for (const name of faults ?? [])
    if (unfit.includes(name)) reject(`the fault '${name}' does not apply to ${values.storage}`);
  const selected = faults ?? allFaults.filter((name) => !unfit.includes(name));
  return { ...values, seconds, faults, selected, seed: Number(values.seed), nodes: Number(values.nodes) };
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
const { seed, seconds, nodes: size, storage, transport, selected } = options;
if (process.platform !== 'linux') reject('chaos needs Linux, where all of 127.0.0.0/8 is loopback');
// The faults of services have a cluster of their own, and their share of the time after that of the nodes.
const names = selected.filter((name) => name in catalog);
const serviceNames = selected.filter((name) => name in serviceFaults);
const nodeSeconds = (seconds * names.length) / selected.length;
const needsDisks = names.some((name) => diskFaults.includes(name));
const noMount = needsDisks ? whyNoMount() : undefined;
if (noMount !== undefined)
  reject(`${diskFaults.join(' and ')} cannot run: ${noMount}. Run as root, or select the other faults with --faults`);

// A majority of the nodes gets small disks. The others stay on the real one, with its sync latency.
const smallDisks = Array.from({ length: needsDisks ? (size + 1) / 2 : 0 }, () => {
  const disk = new SmallDisk(128 << 20);
  cleanups.push(() => disk.remove());
  return disk.path;
});
const stores = storage === 'postgres' ? await Databases.start(size) : new Folders(storage);
if (stores instanceof Databases) cleanups.push(() => stores.removeFolders());
const folder = mkdtempSync(join(tmpdir(), 'raft-chaos-'));
const records = new Records(seed);
const load = new Load(new Dice(`${seed}/load`));
const cluster = new Cluster({ size, stores, transport, folder, smallDisks, records }, (id, term) => {
  load.epoch.leaders.push({ id, term });
});
// The nodes are killed before this runs: `Program` has registered for the exit first.
cleanups.push(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));

/** With --json, standard output is the report alone. */
const progress = options.json ? console.error : console.log;
/** @type {import('./judge.mjs').Round[]} */
const rounds = [];

/** @template T @param {string} name @param {() => Promise<T>} work */
async function stage(name, work) {
  records.note(`--- ${name}`);
  /** @type {NodeJS.Timeout | undefined} */
  let timer;
  /** @type {Promise<never>} */
  const stuck = new Promise((_, fail) => {
    timer = setTimeout(fail, STAGE_LIMIT_MS, new Error(`not finished within ${STAGE_LIMIT_MS / 1_000} s`));
  });
  try {
    return await Promise.race([work(), stuck]);
  } catch (error) {
    records.note(String(/** @type {Error} */ (error).stack));
    throw new Error(`${name}: ${/** @type {Error} */ (error).message}`);
  } finally {
    clearTimeout(timer);
  }
}

async function run() {
  await stage('start', async () => {
    for (const node of cluster.nodes) await cluster.relocate(node);
    await cluster.startAll(cluster.nodes);
    await cluster.settle();
  });
  load.start(cluster.nodes);
  const end = performance.now() + nodeSeconds * 1_000;
  for (const faults of plan(seed, names)) {
    // Explicitly selected faults all run, however slow the machine is.
    if (performance.now() >= end && rounds.length >= (options.faults === undefined ? 1 : names.length)) break;
    const name = `round ${rounds.length + 1} (${faults.join(' + ')})`;
    const round = await stage(name, () => runRound(cluster, load, faults, `${seed}/${rounds.length}`));
    rounds.push(round);
    progress(`${name}: first write ${round.healMs} ms after the heal`);
  }
  await stage('final audit', async () => {
    await load.stop();
    for (const node of cluster.nodes) await load.audit(node);
    await load.recipes.auditLeases(await cluster.leader());
    await load.jobs.audit(await cluster.leader());
  });
}

const services = new ServiceChaos(new Dice(`${seed}/services`), records);
let serviceWrites = 0;

async function runServices() {
  await stage('start of the services', () => services.start(folder, { stores, transport }));
  const end = performance.now() + (seconds - nodeSeconds) * 1_000;
  do {
    for (const name of services.dice.shuffle(serviceNames)) {
      await stage(name, () => services.runRound(name));
      progress(`services, round ${services.rounds.length} (${name})`);
    }
  } while (performance.now() < end);
  serviceWrites = await stage('final audit of the services', () => services.finish());
}

/** Returns the reason for an early end, if any. @param {string[]} faults @param {() => Promise<void>} part */
const outcomeOf = async (faults, part) =>
  faults.length === 0
    ? []
    : part().then(
        () => [],
        (/** @type {Error} */ error) => [error.message],
      );

progress(`seed ${seed}, ${size} nodes, ${transport}, ${storage}, ${seconds} s; logs in ${records.folder}`);
const aborted = await outcomeOf(names, run);
void load.stop();
const statuses = await Promise.all(
  cluster.nodes.map(async (node) => ({
    ...(await node.call('status', [], 1_000)),
    id: node.id,
    refusal: node.refusal,
  })),
);
await Promise.all(cluster.nodes.map((node) => node.kill()));
services.violations.push(...(await outcomeOf(serviceNames, runServices)));
await Promise.all(services.services.map((service) => service.end('kill')));

const history = load.recorder.history();
// Before the checker runs, so that the history survives it.
records.save('history.json', history);
const limits = { healLimitMs: HEAL_LIMIT_MS, allowCpuWait: options['allow-cpu-wait'] };
const violations = [
  ...aborted,
  ...cluster.violations,
  ...cluster.nodes.flatMap((node) => node.violations),
  ...load.recipes.violations(),
  ...(names.length === 0 ? [] : judge({ history, epochs: load.epochs, rounds }, limits)),
  ...services.violations,
];
const ok = violations.length === 0;
const report = {
  ok,
  seed,
  seconds,
  nodes: size,
  transport,
  storage,
  operations: history.length,
  indeterminate: history.filter(({ outcome }) => outcome === 'indeterminate').length,
  auditedWrites: load.ledger.length,
  ...load.recipes.counts,
  ...load.jobs.counts,
  elections: load.epochs.flatMap(({ leaders }) => leaders).length,
  installedSnapshots: cluster.nodes.reduce((sum, node) => sum + node.installedSnapshots, 0),
  replacements: cluster.replacements,
  slowestHealMs: Math.max(0, ...rounds.map(({ healMs }) => healMs)),
  ...limits,
  notReached: names.filter((name) => !rounds.some(({ faults }) => faults.includes(name))),
  rounds,
  serviceRounds: services.rounds,
  serviceWrites,
  orders: services.orders.acknowledged.size,
  violations,
  records: ok ? undefined : records.folder,
};
if (ok) records.remove();
else {
  records.save('report.json', report);
  records.save('ledger.json', { acknowledged: load.ledger, rejected: [...load.rejected] });
  records.save('nodes.json', { encryptionKey: cluster.encryptionKey, statuses });
  for (const node of cluster.nodes)
    await records.copyData(node, stores).catch((error) => progress(`no copy of the data of ${node.id}: ${error}`));
}
const summary = [
  `${rounds.length} rounds, ${report.operations} operations (${report.indeterminate} indeterminate), ${report.auditedWrites} audited writes, ${report.elections} elections, ${report.installedSnapshots} snapshots installed, ${report.replacements} nodes replaced`,
  `${report.transfers} transfers by txn and ${report.transacts} by transact, ${report.leases} leases, ${report.locks} locks, ${report.jobs} jobs, ${report.fencedWrites} stale holders refused, ${report.watchAudits} audits of watches`,
  `slowest heal ${report.slowestHealMs} ms, limit ${HEAL_LIMIT_MS} ms${limits.allowCpuWait ? ' plus CPU wait' : ''}`,
  ...(serviceNames.length > 0
    ? [
        `services: ${services.rounds.length} rounds, ${serviceWrites} audited writes, ${report.orders} orders with an event, a timer and a job`,
      ]
    : []),
  ...(report.notReached.length > 0 ? [`not reached in this run: ${report.notReached.join(', ')}`] : []),
  ...(aborted.length > 0
    ? statuses.map(({ id, value, refusal }) => `${id}: ${value?.why ?? refusal?.message ?? 'down'}`)
    : []),
  ...violations.map((violation) => `VIOLATION ${violation}`),
  ok ? 'ok' : `failed with seed ${seed}; logs, schedule, history and data are in ${records.folder}`,
];
const text = options.json ? JSON.stringify(report, null, 2) : summary.join('\n');
process.stdout.write(`${text}\n`, () => process.exit(ok ? 0 : 1));
