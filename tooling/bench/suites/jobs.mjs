import { join } from 'node:path';
import { Cluster } from '../../processes/cluster.mjs';
import { Worker } from '../../processes/worker.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { startService } from '../../services/index.mjs';
import { state } from '../jobs/adapters.mjs';
import { installLibraries, versions } from '../lib/libraries.mjs';
import { short, whole } from '../lib/numbers.mjs';
import { median } from '../lib/statistics.mjs';
import { startFilled } from '../records/subjects.mjs';
import { durable, startRedis } from '../subjects/redis.mjs';

/** For the list of suites and the report. */
export const about = `Jobs per second, and the delay from a push to its handler: one member and three through \`@raft/client\`, beside BullMQ ${versions.bullmq} on one Redis 7.0, at its defaults and with \`appendfsync always\`, and pg-boss ${versions['pg-boss']} on one PostgreSQL 15, whose data is in the temporary folder. Also a command that changes a record and pushes a job, beside such a transaction. Each has its producers and its worker in one further process.`;

/**
 * @typedef {import('../run.mjs').Context} Context
 * @typedef {{ addresses: string[], stop(): Promise<unknown> }} Server
 * @typedef {{ name: string, kind: keyof typeof import('../jobs/adapters.mjs').adapters, start(folder: string): Promise<Server>, root?: string }} Plan
 * @typedef {{ name: string, clients: Worker<import('../jobs/clients.mjs').JobClientMethods> }} Subject
 */

/** @param {Pick<Cluster<never>, 'places' | 'stop'>} cluster @returns {Server} */
const serverOf = (cluster) => ({
  addresses: cluster.places.map(({ adminPort }) => `127.0.0.1:${adminPort}`),
  stop: () => cluster.stop(),
});

/** @param {{ url: string, stop(): Promise<unknown> }} service @returns {Server} */
const single = (service) => ({ addresses: [service.url], stop: () => service.stop() });

const member = new URL('../service/member.mjs', import.meta.url);

/** A queue for each checkout. @param {string} name @param {number} size @param {Context['checkouts']} checkouts @returns {Plan[]} */
const queuesOf = (name, size, checkouts) =>
  checkouts.map(({ suffix, root }) => ({
    name: name + suffix,
    kind: 'raft',
    root,
    start: async (folder) => serverOf(await Cluster.start(member, { size, folder, settings: { root } })),
  }));

/** @param {number} size @returns {Plan['start']} */
const membersWithRecords = (size) => async (folder) =>
  serverOf(await startFilled({ ...state, kind: 'definition', root, folder, size }));

/** @param {string[]} settings @returns {Plan['start']} */
const redis = (settings) => async (folder) =>
  single(await startRedis(join(folder, `redis-${settings.length}`), settings));

const postgres = async () => single(await startService('postgres'));

/** One member is what the single servers compare with. Three also survive the loss of one. @param {Context} context @returns {Plan[]} */
const plansOf = ({ checkouts }) => [
  ...queuesOf('@raft, one member', 1, checkouts),
  ...queuesOf('@raft, three members', 3, checkouts),
  { name: 'BullMQ, Redis at its defaults (not durable)', kind: 'bullmq', start: redis([]) },
  { name: 'BullMQ, Redis with appendfsync always', kind: 'bullmq', start: redis(durable) },
  { name: 'pg-boss, PostgreSQL', kind: 'pgBoss', start: postgres },
  { name: 'a command and its job, one member', kind: 'command', start: membersWithRecords(1) },
  { name: 'a command and its job, three members', kind: 'command', start: membersWithRecords(3) },
  { name: 'a transaction and its job, PostgreSQL', kind: 'transaction', start: postgres },
];

/** Many clients warm up the code soonest. */
const warmUp = { clients: 64, bytes: 256, windowMs: 2_000 };

/** @param {Plan[]} plans @param {string[] | undefined} kinds */
function chosen(plans, kinds) {
  const known = new Set(plans.map(({ kind }) => String(kind)));
  const unknown = kinds?.find((kind) => !known.has(kind));
  if (unknown !== undefined) throw new Error(`unknown row "${unknown}"; choose from: ${[...known].join(', ')}`);
  return plans.filter(({ kind }) => kinds?.includes(kind) ?? true);
}

/**
 * The subjects take turns in each round, so that a change of the machine's speed affects all.
 * @param {Subject[]} subjects @param {import('../jobs/clients.mjs').JobLoad} load @param {Context} context
 */
async function compare(subjects, load, { rounds, log }) {
  const samples = subjects.map((subject) => ({
    ...subject,
    rates: /** @type {Record<'jobs' | 'pushes' | 'handled', number>[]} */ ([]),
    delays: /** @type {number[]} */ ([]),
  }));
  for (let round = 1; round <= rounds; round++) {
    log(`${load.clients} clients, ${load.bytes} bytes: round ${round} of ${rounds}`);
    for (const { clients, rates, delays } of samples) {
      rates.push(await clients.call('rates', load));
      delays.push(...(await clients.call('delays', load)));
    }
  }
  return samples.map(({ name, rates, delays }) => ({
    subject: name,
    ...load,
    jobsPerSecond: median(rates.map(({ jobs }) => jobs)),
    range: [Math.min, Math.max].map((pick) => pick(...rates.map(({ jobs }) => jobs))),
    pushesPerSecond: median(rates.map(({ pushes }) => pushes)),
    handledPerSecond: median(rates.map(({ handled }) => handled)),
    delayMs: {
      p50: median(delays),
      p99: delays.sort((a, b) => a - b)[Math.ceil(0.99 * delays.length) - 1] ?? Number.NaN,
    },
  }));
}

/** @param {Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run(context) {
  const { folder, clients: counts = [1, 64], bytes: sizes = [256], quick, log } = context;
  const wanted = chosen(plansOf(context), context.rows);
  // A subject's turn has a window for the rate, and one for the delay.
  const windowMs = context.windowMs / 2;
  await installLibraries();
  /** @type {(() => Promise<unknown>)[]} */
  const stops = [];
  try {
    /** @type {Subject[]} */
    const subjects = [];
    for (const { name, kind, start, root } of wanted) {
      const { addresses, stop } = await start(folder);
      /** @type {Subject['clients']} */
      const clients = new Worker(`the clients of ${name}`, new URL('../jobs/clients.mjs', import.meta.url));
      stops.push(() => clients.kill().then(stop));
      await clients.call('start', kind, addresses, root);
      subjects.push({ name, clients });
    }
    if (!quick) {
      log('warming up');
      for (const { clients } of subjects) await clients.call('rates', warmUp);
    }
    const rows = [];
    for (const bytes of sizes) {
      for (const clients of counts) rows.push(...(await compare(subjects, { clients, bytes, windowMs }, context)));
    }
    const table = {
      title:
        'Jobs that are pushed and then worked off, with so many producers and that concurrency; delays at 10 jobs a second',
      head: ['', 'clients', 'bytes', 'jobs/s', 'range', 'pushes/s', 'handled/s', 'delay p50 ms', 'p99 ms'],
      rows: rows.map((row) => [
        row.subject,
        ...[row.clients, row.bytes, row.jobsPerSecond].map(whole),
        row.range.map(whole).join('–'),
        ...[row.pushesPerSecond, row.handledPerSecond].map(whole),
        ...[row.delayMs.p50, row.delayMs.p99].map(short),
      ]),
    };
    return { data: { rows }, tables: [table] };
  } finally {
    await Promise.all(stops.map((stop) => stop()));
  }
}
