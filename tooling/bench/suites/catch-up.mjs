import { join } from 'node:path';
import { freePorts } from '../../services/ports.mjs';
import { mebibytes, milliseconds, short } from '../lib/numbers.mjs';
import { median } from '../lib/statistics.mjs';
import { Cluster } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about = 'How long an empty node takes to join when the state is large, and the effect on write latency.';

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, checkouts, quick, log }) {
  const snapshotBytes = (quick ? 8 : 1_024) * 2 ** 20;
  const root = checkouts[0]?.root ?? '';
  const cluster = await Cluster.start({
    name: 'cluster',
    root,
    folder: join(folder, 'cluster'),
    snapshotBytes,
    // With the entries behind the snapshot at hand, an empty node would not need it.
    tuning: { trailingLogs: 0 },
  });
  try {
    const leader = cluster.member(await cluster.leader());
    const before = await writeDuring(leader, new Promise((resolve) => setTimeout(resolve, quick ? 200 : 5_000)));
    log('the leader takes a snapshot');
    const { durationMs: snapshotMs } = await leader.call('snapshot');
    log('an empty node joins');
    const started = performance.now();
    const joining = addEmptyNode(cluster, leader).then(() => performance.now() - started);
    const during = await writeDuring(leader, joining);
    const joinMs = await joining;
    const data = { snapshotBytes, snapshotMs, joinMs, p99Micros: { before, during } };
    return { data, tables: [tableOf(data)] };
  } finally {
    await cluster.stop();
  }
}

/**
 * Resolves when the new node has applied what the leader had when it was added, and votes.
 * @param {Cluster} cluster
 * @param {import('../subjects/cluster.mjs').MemberProcess} leader
 */
async function addEmptyNode(cluster, leader) {
  const [port = 0] = await freePorts(1);
  const peer = { id: 'n4', address: '127.0.0.1', port };
  await cluster.run(peer);
  await leader.call('addNode', peer);
}

/**
 * The p99 latency of a modest load that runs until `end` settles, as the median of its windows.
 * @param {import('../subjects/cluster.mjs').MemberProcess} leader
 * @param {Promise<unknown>} end
 */
async function writeDuring(leader, end) {
  let isOver = false;
  const over = () => {
    isOver = true;
  };
  end.then(over, over);
  /** @type {number[]} */
  const p99s = [];
  while (!isOver) {
    const load = {
      clients: 16,
      bytes: 256,
      durationMs: 250,
      operation: /** @type {const} */ ('write'),
      settles: false,
    };
    const window = await leader.call('load', load);
    if (window !== null) p99s.push(window.latencyMicros.p99);
  }
  return median(p99s);
}

/**
 * @param {{ snapshotBytes: number, snapshotMs: number, joinMs: number, p99Micros: Record<string, number> }} data
 * @returns {import('../report/table.mjs').Table}
 */
function tableOf({ snapshotBytes, snapshotMs, joinMs, p99Micros: { before = 0, during = 0 } }) {
  const perSecond = (/** @type {number} */ ms) => mebibytes((1_000 * snapshotBytes) / ms);
  return {
    title: `A state of ${mebibytes(snapshotBytes)} MiB, while 16 clients write`,
    head: ['', 'seconds', 'MiB/s', 'p99 of the writes, ms'],
    rows: [
      ['nothing else', '', '', milliseconds(before)],
      ['the leader takes a snapshot', short(snapshotMs / 1_000), perSecond(snapshotMs), ''],
      ['an empty node joins', short(joinMs / 1_000), perSecond(joinMs), milliseconds(during)],
    ],
  };
}
