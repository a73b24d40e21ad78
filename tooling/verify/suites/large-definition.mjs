/**
 * Three members hold a definition with a million records, and take writes. A snapshot on each, a follower's restart and a new
 * member's catch-up must cause no election, and lose no write. Times and memory are only reported.
 */
import { Cluster } from '../../processes/cluster.mjs';
import { freePorts } from '../../processes/ports.mjs';
import { readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';

/** @typedef {Cluster<import('../large-definition/member.mjs').MemberMethods>} Members */

const usage = `usage: npm run verify -- large-definition [options]
  --records N   in the state's Map (default: 1000000)`;

const program = new URL('../large-definition/member.mjs', import.meta.url);
const MiB = 1024 * 1024;

/** @param {{ args: string[], log: (line: string) => void }} ctx */
export async function run({ args, log }) {
  const { values } = readArguments(usage, { args, options: { records: { type: 'string' } } });
  const records = Number(values.records ?? 1_000_000);
  if (!Number.isInteger(records) || records < 1) rejectArguments('--records must be at least 1', usage);
  /** @type {Members} */
  const cluster = new Cluster(program, { execArgv: ['--expose-gc'] }, await freePorts(12));
  try {
    return await exercise(cluster, records, log);
  } finally {
    await cluster.stop();
  }
}

/** @param {Members} cluster @param {number} records @param {(line: string) => void} log */
async function exercise(cluster, records, log) {
  const peers = cluster.places.slice(0, 3).map(({ id, address, port }) => ({ id, address, port }));
  await Promise.all(peers.map(({ id }) => cluster.start(id, { peers })));
  const all = () => cluster.ids.map((id) => cluster.member(id));
  const longestTurnMs = async () => {
    const peaks = await Promise.all(all().map((member) => member.call('takePeaks')));
    return Math.round(Math.max(...peaks.map(({ turnMs }) => turnMs)));
  };
  /** Starts a member, and waits until it has the state. @param {string} id @param {object} settings */
  const restore = async (id, settings) => {
    const startedAt = performance.now();
    await cluster.start(id, settings);
    await cluster.member(id).call('totals');
    const seconds = Math.round((performance.now() - startedAt) / 100) / 10;
    const { turnMs, heapBytes } = await cluster.member(id).call('takePeaks');
    const liveBytes = await cluster.member(id).call('liveHeapBytes');
    const heap = { heapMiB: Math.round(liveBytes / MiB), peakHeapRatio: Number((heapBytes / liveBytes).toFixed(2)) };
    return { seconds, longestTurnMs: Math.round(turnMs), ...heap };
  };

  log(`filling ${records} records`);
  await cluster.member(await cluster.leader()).call('fill', records);
  await Promise.all(all().map((member) => member.call('totals')));
  const leaderId = await cluster.leader();
  const leader = cluster.member(leaderId);
  const term = await leader.call('term');
  const bookings = leader.attempt('book', [records]);

  log('a snapshot on each member');
  // The first call may only wait for a snapshot of the filling.
  await Promise.all(all().map((member) => member.call('snapshot')));
  await longestTurnMs();
  await Promise.all(all().map((member) => member.call('snapshot')));
  const snapshot = { longestTurnMs: await longestTurnMs() };

  log('a follower is killed, and restarts');
  const followerId = leaderId === 'n1' ? 'n2' : 'n1';
  await cluster.kill(followerId);
  const restart = await restore(followerId, { peers });

  log('a new member catches up');
  const newMember = await restore('n4', { join: peers.map(({ address, port }) => `${address}:${port}`) });

  await leader.call('stopBooking');
  const { value: booked, error } = await bookings;
  if (error !== undefined) log(`a write failed: ${error.message}`);
  const totals = await Promise.all(all().map((member) => member.call('totals')));
  const isWhole = totals.every((one) => one.records === records && one.booked === booked);
  const elections = Math.max(...(await Promise.all(all().map((member) => member.call('term'))))) - term;
  return { passed: isWhole && elections === 0, records, booked, elections, snapshot, restart, newMember };
}
