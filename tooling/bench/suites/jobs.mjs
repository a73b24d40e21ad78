import { join } from 'node:path';
import { Cluster } from '../../processes/cluster.mjs';
import { Worker } from '../../processes/worker.mjs';
import { startService } from '../../services/index.mjs';
import { installLibraries, versions } from '../lib/libraries.mjs';
import { short, whole } from '../lib/numbers.mjs';
import { median } from '../lib/statistics.mjs';
import { durable, startRedis } from '../subjects/redis.mjs';

/** For the list of suites and the report. */
export const about = `Jobs per second, and the delay from a push to its handler: one member and three through \`@raft/client\`, beside BullMQ ${versions.bullmq} on one Redis 7.0, at its defaults and with \`appendfsync always\`, and pg-boss ${versions['pg-boss']} on one PostgreSQL 15, whose data is in the temporary folder. Each has its producers and its worker in one further process.`;

/**
 * @typedef {{ name: string, kind: keyof typeof import('../jobs/adapters.mjs').adapters, addresses: string[], stop(): Promise<unknown> }} Server
 * @typedef {{ name: string, clients: Worker<import('../jobs/clients.mjs').JobClientMethods> }} Subject
 */

/** @param {string} folder @returns {AsyncGenerator<Server>} */
async function* startServers(folder) {
  // One member is what the single servers compare with. Three also survive the loss of one.
  for (const [name, size] of Object.entries({ 'one member': 1, 'three members': 3 })) {
    const member = new URL('../service/member.mjs', import.meta.url);
    const cluster = await Cluster.start(member, { size, folder, settings: {} });
    const addresses = cluster.places.map(({ adminPort }) => `127.0.0.1:${adminPort}`);
    yield { name: `@raft, ${name}`, kind: 'raft', addresses, stop: () => cluster.stop() };
  }
  const redisSettings = {
    'BullMQ, Redis at its defaults (not durable)': [],
    'BullMQ, Redis with appendfsync always': durable,
  };
  for (const [name, settings] of Object.entries(redisSettings)) {
    const redis = await startRedis(join(folder, `redis-${settings.length}`), settings);
    yield { name, kind: 'bullmq', addresses: [redis.url], stop: () => redis.stop() };
  }
  // PostgreSQL's own default, which the server for tests lowers.
  const postgres = await startService('postgres');
  yield { name: 'pg-boss, PostgreSQL', kind: 'pgBoss', addresses: [postgres.url], stop: () => postgres.stop() };
}

/**
 * The subjects take turns in each round, so that a change of the machine's speed affects all. The first round warms them up.
 * @param {Subject[]} subjects @param {import('../jobs/clients.mjs').JobLoad} load @param {import('../run.mjs').Context} context
 */
async function compare(subjects, load, { rounds, quick, log }) {
  const samples = subjects.map((subject) => ({
    ...subject,
    rates: /** @type {Record<'jobs' | 'pushes' | 'handled', number>[]} */ ([]),
    delays: /** @type {number[]} */ ([]),
  }));
  for (let round = quick ? 1 : 0; round <= rounds; round++) {
    log(`${load.clients} clients, ${load.bytes} bytes: ${round === 0 ? 'warming up' : `round ${round} of ${rounds}`}`);
    for (const { clients, rates, delays } of samples) {
      const measured = { rate: await clients.call('rates', load), delays: await clients.call('delays', load) };
      if (round === 0) continue;
      rates.push(measured.rate);
      delays.push(...measured.delays);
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

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run(context) {
  const { folder, clients: counts = [1, 64], bytes: sizes = [256], windowMs } = context;
  await installLibraries();
  /** @type {(() => Promise<unknown>)[]} */
  const stops = [];
  try {
    /** @type {Subject[]} */
    const subjects = [];
    for await (const { name, kind, addresses, stop } of startServers(folder)) {
      /** @type {Subject['clients']} */
      const clients = new Worker(`the clients of ${name}`, new URL('../jobs/clients.mjs', import.meta.url));
      stops.push(() => clients.kill().then(stop));
      await clients.call('start', kind, addresses);
      subjects.push({ name, clients });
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
