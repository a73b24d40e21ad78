import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { milliseconds, short, whole } from '../lib/numbers.mjs';
import { median } from '../lib/statistics.mjs';
import { WorkerProcess } from '../lib/worker-process.mjs';
import { Cluster, stacksOf } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about =
  "The share of time that a member's event loop is blocked at 200 writes/s, with 8 ms added to each sync, and its longest pause when a fast disk stalls.";

const perSecond = 200;
const bytes = 256;

/** Shorter than an election timeout, so that the leader stays. */
const stallMs = 400;

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run(context) {
  const { syncMs = 8 } = context.conditions;
  const rows = [];
  for (const [index, stack] of stacksOf(context).entries()) {
    context.log(stack.name);
    const plan = { ...stack, ...context.conditions };
    const slow = { ...plan, syncMs, folder: join(context.folder, `${index}-slow`) };
    const fast = { ...plan, syncMs: 0, folder: join(context.folder, `${index}-fast`) };
    const shares = await withCluster(slow, (cluster) => measureShares(cluster, syncMs, context));
    rows.push({ subject: stack.name, ...shares, stallPauseMs: await withCluster(fast, measureStall) });
  }
  const floor = await measureFloor(syncMs, context);
  const percent = (/** @type {number} */ share) => (100 * share).toFixed(1);
  const table = {
    title: `The leader's event loop at ${perSecond} writes/s with ${syncMs} ms added to each sync; pause: when a fast disk stalls for ${stallMs} ms. A timer and two sockets alone: overdue ${percent(floor.overdue)} %, busy ${percent(floor.busy)} %`,
    head: [
      'subject',
      'timer overdue %',
      'busy %',
      'computing %',
      'waiting %',
      'follower busy %',
      'p50 ms',
      'p99 ms',
      'failed',
      'pause ms',
    ],
    rows: rows.map((row) => [
      row.subject,
      ...[row.overdue, row.busy, row.computing, row.waiting, row.followerBusy].map(percent),
      ...[row.p50Micros, row.p99Micros].map(milliseconds),
      whole(row.failures),
      short(row.stallPauseMs),
    ]),
  };
  return { data: { syncMs, loops: rows, floor }, tables: [table] };
}

/**
 * @template T
 * @param {import('../subjects/cluster.mjs').ClusterPlan} plan
 * @param {(cluster: Cluster) => Promise<T>} use
 */
async function withCluster(plan, use) {
  const cluster = await Cluster.start(plan);
  return use(cluster).finally(() => cluster.stop());
}

/**
 * @param {Cluster} cluster
 * @param {number} syncMs
 * @param {import('../run.mjs').Context} context
 */
async function measureShares(cluster, syncMs, { rounds, windowMs, quick }) {
  // The JIT needs thousands of batches, which take too long on the slow disk.
  cluster.disk.delay(0);
  await cluster.subject().load({ clients: 2, bytes, durationMs: quick ? 100 : 2 * rounds * windowMs });
  cluster.disk.delay(syncMs);
  /** @type {Awaited<ReturnType<typeof measureWindow>>[]} */
  const windows = [];
  while (windows.length < rounds) windows.push(await measureWindow(cluster, windowMs));
  const of = (/** @type {keyof (typeof windows)[number]} */ name) => median(windows.map((window) => window[name]));
  return {
    overdue: of('overdue'),
    busy: of('busy'),
    computing: of('computing'),
    waiting: of('waiting'),
    followerBusy: of('followerBusy'),
    p50Micros: of('p50Micros'),
    p99Micros: of('p99Micros'),
    failures: windows.reduce((sum, { failures }) => sum + failures, 0),
  };
}

/**
 * @param {Cluster} cluster
 * @param {number} durationMs
 */
async function measureWindow(cluster, durationMs) {
  const id = await cluster.leader();
  const leader = cluster.member(id);
  const follower = cluster.member(cluster.ids.find((other) => other !== id) ?? id);
  const [loop, followerLoop, writes] = await Promise.all([
    leader.call('watchEventLoop', durationMs),
    follower.call('watchEventLoop', durationMs),
    leader.call('writeSteadily', { perSecond, durationMs, bytes }),
  ]);
  // In a window of its own, because its timer makes the loop busier.
  const [overdue] = await Promise.all([
    leader.call('overdueShare', durationMs),
    leader.call('writeSteadily', { perSecond, durationMs, bytes }),
  ]);
  return { ...writes, ...loop, overdue, followerBusy: followerLoop.busy };
}

/** @param {Cluster} cluster */
async function measureStall(cluster) {
  const leader = cluster.member(await cluster.leader());
  const durationMs = 2 * stallMs;
  const stall = async () => {
    await sleep(stallMs / 2);
    cluster.disk.stall();
    await sleep(stallMs);
    cluster.disk.delay(0);
  };
  const [pauseMs] = await Promise.all([
    leader.call('longestPause', durationMs),
    leader.call('writeSteadily', { perSecond, durationMs, bytes }),
    stall(),
  ]);
  return pauseMs;
}

/**
 * The same shares for a process without a node, which has the same timer and messages.
 * @param {number} syncMs
 * @param {import('../run.mjs').Context} context
 */
async function measureFloor(syncMs, { rounds, windowMs }) {
  /** @returns {WorkerProcess<import('../probe/loop-floor.mjs').LoopFloorMethods>} */
  const start = () => new WorkerProcess('the floor', new URL('../probe/loop-floor.mjs', import.meta.url));
  const leader = start();
  const followers = [start(), start()];
  try {
    await leader.call('lead', await Promise.all(followers.map((follower) => follower.call('follow', syncMs))));
    const measure = () => leader.call('measure', { perSecond, durationMs: windowMs, bytes });
    // Warm-up.
    await measure();
    const windows = [];
    while (windows.length < rounds) windows.push(await measure());
    return { busy: median(windows.map(({ busy }) => busy)), overdue: median(windows.map(({ overdue }) => overdue)) };
  } finally {
    await Promise.all([leader, ...followers].map((worker) => worker.kill()));
  }
}
