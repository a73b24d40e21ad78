import { setTimeout as sleep } from 'node:timers/promises';
import { distributionOf, distributionTable } from '../lib/distribution.mjs';
import { counterStack, settled, startCluster } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about = "How long writes pause when the leader's process is killed, and during a leadership transfer.";

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, checkouts, quick, log }) {
  const times = quick ? 1 : 30;
  const root = checkouts[0]?.root ?? '';
  const cluster = await startCluster({ ...counterStack, root, folder });
  try {
    log(`${times} transfers`);
    const transfers = await transfer(cluster, times);
    log(`${times} kills`);
    const kills = distributionOf(await repeat(times, () => killLeader(cluster)));
    return {
      data: { kills, transfers },
      tables: [
        distributionTable('Milliseconds from the kill of the leader to the next acknowledged write', { kills }),
        distributionTable(
          'Longest pause between acknowledged writes while leadership moves, in milliseconds',
          transfers,
        ),
      ],
    };
  } finally {
    await cluster.stop();
  }
}

/**
 * Kills the leader, writes through a survivor, and restarts the killed member.
 * @param {import('../subjects/cluster.mjs').MeasuredCluster} cluster
 */
async function killLeader(cluster) {
  const leader = await cluster.leader();
  const [survivor = ''] = cluster.ids.filter((id) => id !== leader);
  const started = performance.now();
  await cluster.kill(leader);
  await cluster.member(survivor).call('firstWrite');
  const took = performance.now() - started;
  await cluster.start(leader);
  await settled(cluster);
  // For an election timeout after its start, a member does not vote: its last boot may have promised that.
  await sleep(1_000);
  return took;
}

/**
 * Transfers leadership while clients write on the old leader and on a follower.
 * @param {import('../subjects/cluster.mjs').MeasuredCluster} cluster
 * @param {number} times
 */
async function transfer(cluster, times) {
  /** @type {number[]} */
  const onLeader = [];
  /** @type {number[]} */
  const onFollower = [];
  await repeat(times, async () => {
    const leader = await cluster.leader();
    const [follower = ''] = cluster.ids.filter((id) => id !== leader);
    const gaps = [leader, follower].map((id) => cluster.member(id).call('longestGap', 1_000));
    await sleep(300);
    await cluster.member(leader).call('transferLeadership');
    const [atLeader = Number.NaN, atFollower = Number.NaN] = await Promise.all(gaps);
    onLeader.push(atLeader);
    onFollower.push(atFollower);
  });
  return { 'on the old leader': distributionOf(onLeader), 'on a follower': distributionOf(onFollower) };
}

/**
 * @template T
 * @param {number} times
 * @param {() => Promise<T>} action
 */
async function repeat(times, action) {
  /** @type {T[]} */
  const results = [];
  for (let time = 0; time < times; time++) results.push(await action());
  return results;
}
