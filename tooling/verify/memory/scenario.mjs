import { deepStrictEqual } from 'node:assert';
import { Cluster } from '../../processes/cluster.mjs';

/** @typedef {Cluster<import('./member.mjs').MemberMethods>} Members */

const MiB = 1024 * 1024;
const maxRatio = 1.3;
/** How far the claims and failures of jobs may take a map above its quota. */
const maxQuotaRatio = 1.5;
/** Compiled code and caches grow by a few MiB, which would decide the ratio of a smaller map. */
const leastCountedMiB = 16;
const timeoutMs = 600_000;

/**
 * Fills the map of a leader and a follower with one kind of content. Returns the figures, with what is wrong about them.
 * @param {string} kind
 * @param {number} heapMiB V8's old space
 */
export async function checkKind(kind, heapMiB) {
  // The largest quota that "Sizing" in docs/reference/limits.md allows, where the heap is half of the memory.
  const quotaMiB = (3 / 8) * heapMiB;
  // That rule begins at 1 GiB. The smallest heap, which is quicker to fill, gets the memory of the default rule.
  const maxResidentMiB = Math.max(768, 2 * heapMiB);
  const settings = { quota: quotaMiB * MiB };
  const execArgv = [`--max-old-space-size=${heapMiB}`, '--expose-gc'];
  /** @type {Members} */
  const cluster = await Cluster.start(new URL('member.mjs', import.meta.url), {
    size: 2,
    execArgv,
    settings,
  });
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    void cluster.stop();
  }, timeoutMs);
  const figures = {
    stage: 'start',
    items: 0,
    quotaMiB: 0,
    countedMiB: 0,
    ratios: /** @type {number[]} */ ([]),
    residentMiB: 0,
  };
  const error = await exercise(cluster, kind, figures).catch((thrown) => String(thrown).split('\n')[0]);
  clearTimeout(timer);
  await cluster.stop();
  const { stage, ...measured } = figures;
  const problems = [
    // The stop kills the members, which would look like a lack of memory.
    error !== undefined && `${stage}: ${isLate ? `the run took more than ${timeoutMs / 1_000} s` : error}`,
    figures.items === 0 && error === undefined && 'the map took nothing',
    figures.quotaMiB !== quotaMiB && `the quota is not ${quotaMiB} MiB`,
    !figures.ratios.every((ratio) => ratio <= maxRatio) && `the map uses more than ${maxRatio} times what it counts`,
    figures.countedMiB > maxQuotaRatio * figures.quotaMiB &&
      `the map counts more than ${maxQuotaRatio} times its quota`,
    figures.residentMiB > maxResidentMiB && `a process has more than ${maxResidentMiB} MiB resident`,
  ];
  return { ...measured, problems: problems.filter((problem) => problem !== false) };
}

/**
 * @param {Members} cluster
 * @param {string} kind
 * @param {{ stage: string, items: number, quotaMiB: number, countedMiB: number, ratios: number[], residentMiB: number }} figures
 */
async function exercise(cluster, kind, figures) {
  const leaderId = await cluster.leader();
  const followerId = leaderId === 'n1' ? 'n2' : 'n1';
  const leader = () => cluster.member(leaderId);
  const follower = cluster.member(followerId);
  // As a learner the follower can fall behind, without a third member that would cost as much CPU time again.
  await leader().call('post', '/nodes/demote', { node_id: followerId });
  figures.quotaMiB = (await leader().call('usage')).limits.quotaBytes / MiB;
  const emptyBytes = await leader().call('heapBytes');

  const measure = async () => {
    await leader().call('dropHistory');
    const { bytes } = await leader().call('usage');
    const ratio = ((await leader().call('heapBytes')) - emptyBytes) / Math.max(bytes, leastCountedMiB * MiB);
    const peaks = await Promise.all([leader(), follower].map((member) => member.call('peakResidentBytes')));
    figures.ratios.push(Math.ceil(ratio * 100) / 100);
    figures.countedMiB = Math.max(figures.countedMiB, Math.round(bytes / MiB));
    figures.residentMiB = Math.max(figures.residentMiB, Math.round(Math.max(...peaks) / MiB));
  };
  const catchUp = async () => {
    const { keys, bytes } = await follower.call('usage');
    const wanted = await leader().call('usage');
    deepStrictEqual({ keys, bytes }, { keys: wanted.keys, bytes: wanted.bytes }, 'the members count differently');
  };

  figures.stage = 'fill';
  figures.items = await leader().call('write', kind, 'add');
  await measure();

  figures.stage = 'overwrite or fail';
  await leader().call('write', kind, 'change', figures.items);
  await catchUp();

  // The follower installs a full map over the former one.
  figures.stage = 'catch up';
  const sent = await leader().call('sentSnapshots');
  follower.signal('SIGSTOP');
  await leader().call('growLog');
  // The first request may join an automatic snapshot that began before the log grew.
  for (let i = 0; i < 2; i++) await leader().call('post', '/snapshot', {});
  follower.signal('SIGCONT');
  await catchUp();
  if ((await leader().call('sentSnapshots')) === sent) throw new Error('the follower needed no snapshot');
  await measure();

  figures.stage = 'restart';
  await cluster.kill(leaderId);
  await cluster.start(leaderId);
  await catchUp();
  await measure();
}
