import { setTimeout as sleep } from 'node:timers/promises';
import { firstWrite, keepWriting } from '../cluster/recovery.mjs';
import { distributionOf, distributionTable } from '../lib/distribution.mjs';
import { counterStack, settled, startCluster } from '../subjects/cluster.mjs';
import { etcdLeader, startEtcdMembers } from '../subjects/etcd.mjs';

/** For the list of suites and the report. */
export const about =
  "How long writes pause when the leader's process is killed, idle and under 64 writers, beside etcd, and during a leadership transfer.";

/** The writers use a follower, so they outlive the leader. They start a second before the kill. */
const load = { clients: 64, durationMs: 4_000 };

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, checkouts, transports, quick, rounds, log }) {
  const times = quick ? 1 : 5 * rounds;
  /** @type {Record<string, import('../lib/distribution.mjs').Distribution>} */
  const kills = {};
  /** @type {typeof kills} */
  const transfers = {};
  for (const transport of transports ?? ['grpc']) {
    for (const { root, suffix } of checkouts) {
      const name = transport + suffix;
      log(`${name}: ${times} transfers and kills`);
      const cluster = await startCluster({ ...counterStack, transport, root, folder });
      try {
        for (const [place, pauses] of Object.entries(await transfer(cluster, times)))
          transfers[`${name}, ${place}`] = pauses;
        kills[name] = distributionOf(await repeat(times, () => killLeader(cluster)));
        kills[`${name}, 64 writers`] = distributionOf(await repeat(times, () => killLeader(cluster, true)));
      } finally {
        await cluster.stop();
      }
    }
  }
  log(`etcd: ${times} kills`);
  const etcd = await startEtcdMembers(folder);
  try {
    kills.etcd = distributionOf(await repeat(times, () => killEtcdLeader(etcd)));
    kills['etcd, 64 writers'] = distributionOf(await repeat(times, () => killEtcdLeader(etcd, true)));
  } finally {
    await Promise.all(etcd.map((service) => service.stop()));
  }
  return {
    data: { kills, transfers },
    tables: [
      distributionTable('Milliseconds from the kill of the leader to the next acknowledged write', kills),
      distributionTable('Longest pause between acknowledged writes while leadership moves, in milliseconds', transfers),
    ],
  };
}

/** Like `killLeader`. etcd's default election timeout is ours. @param {Parameters<typeof etcdLeader>[0]} services */
async function killEtcdLeader(services, isBusy = false) {
  const leader = await etcdLeader(services);
  const url = `${services.find((service) => service !== leader)?.url}/v3/kv/put`;
  const body = JSON.stringify({ key: btoa('key'), value: btoa('value') });
  const write = async () => {
    // Writes that went to the dead leader would otherwise keep their connections for several seconds.
    const response = await fetch(url, { method: 'POST', body, signal: AbortSignal.timeout(250) });
    const text = await response.text();
    if (!response.ok) throw new Error(text);
  };
  const writers = isBusy ? keepWriting(load, write) : undefined;
  if (isBusy) await sleep(1_000);
  const started = performance.now();
  await leader.kill();
  await firstWrite(write);
  const took = performance.now() - started;
  await writers;
  await leader.start();
  await sleep(1_000);
  return took;
}

/**
 * Kills the leader, writes through a survivor, and restarts the killed member.
 * @param {import('../subjects/cluster.mjs').MeasuredCluster} cluster
 */
async function killLeader(cluster, isBusy = false) {
  const leader = await cluster.leader();
  const [survivor = ''] = cluster.ids.filter((id) => id !== leader);
  const writers = isBusy ? cluster.member(survivor).call('keepWriting', load) : undefined;
  if (isBusy) await sleep(1_000);
  const started = performance.now();
  await cluster.kill(leader);
  await cluster.member(survivor).call('firstWrite');
  const took = performance.now() - started;
  await writers;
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
