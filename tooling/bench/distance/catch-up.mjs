import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { until } from '../../processes/until.mjs';
import { short, whole } from '../lib/numbers.mjs';
import { tableOf } from '../lib/profiling.mjs';
import { median, quantile } from '../lib/statistics.mjs';
import { callsPerSecond } from './callers.mjs';
import { isListening } from './network.mjs';

/**
 * @typedef {import('./subjects.mjs').Subject} Subject
 * @typedef {import('./network.mjs').Network} Network
 * @typedef {{ networkMs: number, count: number, bytes: number }} Point the distance, and the writes that are missed
 * @typedef {{ ms: number, writesMs: number[] }} Sample the time of a catch-up, and of the leader's writes meanwhile
 */

const polling = { everyMs: 5 };

/**
 * How long a restarted follower takes to get the writes that it missed, while the leader takes more.
 * @param {import('./setup.mjs').Setup} setup
 * @param {import('../run.mjs').Context} context
 * @returns {Promise<import('../run.mjs').Result>}
 */
export async function measureCatchUp({ subjects, network, distancesMs, syncMs }, context) {
  const { quick, keys: counts = [quick ? 100 : 3_000], bytes: sizes = [256], profiles } = context;
  // Producing the missed writes takes seconds, so there are fewer rounds.
  const rounds = Math.ceil(context.rounds / 2);
  const backlogs = counts.flatMap((count) => sizes.map((bytes) => ({ count, bytes })));
  const catchUps = [];
  const profileTables = [];
  for (const point of distancesMs.flatMap((networkMs) => backlogs.map((backlog) => ({ networkMs, ...backlog })))) {
    for (const subject of subjects) {
      context.log(`catch-up of ${titleOf(subject.name, point)}`);
      const samples = [];
      while (samples.length < rounds) samples.push(await catchUp(subject, network, point));
      const writesMs = samples.flatMap((sample) => sample.writesMs);
      catchUps.push({
        subject: subject.name,
        ...point,
        // The follower has to say where its log ends, receive the rest, and sync it.
        limitMs: point.networkMs + syncMs,
        timesMs: samples.map(({ ms }) => ms),
        restartMs: (await catchUp(subject, network, { ...point, count: 0 })).ms,
        writes: { count: writesMs.length, p50Ms: median(writesMs), p99Ms: quantile(writesMs, 0.99) },
      });
      if (profiles !== undefined) profileTables.push(...(await profile(subject, network, point, profiles)));
    }
  }
  const table = {
    title: `Catch-up in ms, with ${syncMs} ms added to each sync, while the leader takes ${callsPerSecond} writes a second`,
    head: ['', 'limit', 'median', 'each', 'one write missed', 'writes meanwhile', 'their p50', 'their p99'],
    rows: catchUps.map(({ subject, limitMs, timesMs, restartMs, writes, ...point }) => [
      titleOf(subject, point),
      ...[limitMs, median(timesMs)].map(short),
      timesMs.map(short).join('; '),
      ...[restartMs, writes.count, writes.p50Ms, writes.p99Ms].map(short),
    ]),
  };
  return { data: { catchUps }, tables: [table, ...profileTables] };
}

/** @param {string} name @param {Point} point */
function titleOf(name, { networkMs, count, bytes }) {
  return `${name}, ${whole(count)} × ${whole(bytes)} B at ${networkMs} ms`;
}

/**
 * The time begins when the follower listens, so that it leaves out the start of the process.
 * @param {Subject} subject @param {Network} network @param {Point} point @param {() => Promise<unknown>} [onListening]
 * @returns {Promise<Sample>}
 */
async function catchUp(subject, network, { networkMs, count, bytes }, onListening) {
  const { leader, follower } = await subject.roles();
  const caller = leader.caller();
  const lastKey = randomUUID();
  await follower.kill();
  network.roundTripMs = 0;
  await subject.fill(leader, { count, bytes });
  await caller.call('mark', lastKey);
  network.roundTripMs = networkMs;
  await caller.call('startCalls', { operation: 'write', isConcurrent: true });
  const observe = async () => {
    await until('the follower listens', () => isListening(follower.hiddenPort), polling);
    const startedAt = performance.now();
    await Promise.all([caller.call('discardTimes'), onListening?.()]);
    await until('the follower catches up', () => follower.has(lastKey), polling);
    const ms = performance.now() - startedAt;
    return { ms, writesMs: await caller.call('stopCalls') };
  };
  const [sample] = await Promise.all([observe(), follower.start()]);
  return sample;
}

/**
 * Profiles a catch-up of its own, because sampling slows the members down. An operation is a missed write.
 * @param {Subject} subject @param {Network} network @param {Point} point @param {string} folder
 */
async function profile(subject, network, point, folder) {
  const members = Object.entries(await subject.roles()).flatMap(([role, { worker }]) =>
    worker ? [{ role, worker }] : [],
  );
  if (members.length === 0) return [];
  await catchUp(subject, network, point, () => Promise.all(members.map(({ worker }) => worker().call('startProfile'))));
  const tables = members.map(async ({ role, worker }) => {
    const title = `${titleOf(subject.name, point)}, ${role}`;
    const file = join(folder, title.replaceAll(/\W+/g, '-'));
    const { files, functions } = await worker().call('stopProfile', file);
    return [
      tableOf(`${title}: time by file; samples in ${file}-*.cpuprofile`, 'µs', files, point.count),
      tableOf(`${title}: time by function`, 'µs', functions, point.count),
    ];
  });
  return (await Promise.all(tables)).flat();
}
