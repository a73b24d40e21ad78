import { setTimeout as sleep } from 'node:timers/promises';
import { short } from '../lib/numbers.mjs';
import { median } from '../lib/statistics.mjs';
import { callsPerSecond } from './callers.mjs';

/** @typedef {import('./subjects.mjs').Subject} Subject */

/** Each call, with the round trips and syncs that it has to wait for. */
const kinds = /** @type {const} */ ([
  { operation: 'read', on: 'leader', roundTrips: 1, syncs: 0 },
  { operation: 'read', on: 'follower', roundTrips: 1, syncs: 0 },
  { operation: 'write', on: 'leader', roundTrips: 1, syncs: 1 },
  { operation: 'write', on: 'follower', roundTrips: 2, syncs: 1 },
]).flatMap((kind) => [false, true].map((isConcurrent) => ({ isConcurrent, ...kind })));

/**
 * The median time of each kind of call.
 * @param {import('./setup.mjs').Setup} setup
 * @param {import('../run.mjs').Context} context
 * @returns {Promise<import('../run.mjs').Result>}
 */
export async function measureLatency({ subjects, network, distancesMs, syncMs }, context) {
  if (!context.quick) await Promise.all(subjects.map(warmUp));
  const calls = [];
  const tables = [];
  for (const networkMs of distancesMs) {
    context.log(`calls at ${networkMs} ms`);
    network.roundTripMs = networkMs;
    const echoMs = await network.measureMs();
    const rows = [];
    for (const kind of kinds) {
      const limitMs = kind.roundTrips * echoMs + kind.syncs * syncMs;
      const p50Ms = await mediansOf(subjects, kind, context);
      calls.push({ networkMs, echoMs, limitMs, p50Ms, ...kind });
      rows.push([
        `${kind.operation}, ${kind.on}, ${kind.isConcurrent ? `${callsPerSecond} a second` : 'one at a time'}`,
        short(limitMs),
        ...Object.values(p50Ms).flatMap((ms) => [short(ms), (ms / limitMs).toFixed(2)]),
      ]);
    }
    tables.push({
      title: `Median ms at ${networkMs} ms (an echo takes ${short(echoMs)}), with ${syncMs} ms added to each sync; × is the ratio to the limit`,
      head: ['call', 'limit', ...subjects.flatMap(({ name }) => [name, '×'])],
      rows,
    });
  }
  return { data: { calls }, tables };
}

/** @param {Subject} subject */
async function warmUp(subject) {
  const load = { count: 2_000, clients: 16, bytes: 256 };
  for (const member of Object.values(await subject.roles())) {
    await member.caller().call('repeat', 'write', load);
    await member.caller().call('repeat', 'read', load);
  }
}

/**
 * The subjects take turns, so that machine noise affects all alike. The kinds of call share the time of a window.
 * @param {Subject[]} subjects
 * @param {(typeof kinds)[number]} kind
 * @param {import('../run.mjs').Context} context
 */
async function mediansOf(subjects, kind, { rounds, windowMs }) {
  const samples = subjects.map((subject) => ({ subject, windows: /** @type {number[][]} */ ([]) }));
  for (let round = 0; round < rounds; round++) {
    for (const { subject, windows } of samples) {
      const caller = (await subject.roles())[kind.on].caller();
      await caller.call('startCalls', kind);
      await sleep(windowMs / kinds.length);
      windows.push(await caller.call('stopCalls'));
    }
  }
  return Object.fromEntries(samples.map(({ subject, windows }) => [subject.name, median(windows.flat())]));
}
