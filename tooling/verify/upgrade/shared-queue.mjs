/** Producers and workers of a release share one queue with today's, on a member of either. */

import { deepStrictEqual, ok } from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { loaderOf } from '../../compat/checkout.mjs';
import { freePorts } from '../../processes/ports.mjs';

/**
 * @typedef {{ n: number, group: string }} Task
 * @typedef {import('../../../packages/coordination/src/index.js').Queue<Task>} Queue
 */
const count = 300;

/** @param {string} serving the checkout that runs the member @param {string[]} checkouts those of the clients */
export async function shareQueue(serving, checkouts) {
  const dir = mkdtempSync(join(tmpdir(), 'raft-shared-queue-'));
  const [adminPort] = await freePorts(1);
  const joined = [await (await loaderOf(serving)('node/index')).joinCluster({ dir, adminPort })];
  try {
    /** @type {Queue[]} */
    const queues = [];
    for (const checkout of checkouts) {
      const cluster = await (await loaderOf(checkout)('node/index')).joinCluster({
        endpoints: [`127.0.0.1:${adminPort}`],
      });
      joined.unshift(cluster);
      queues.push((await loaderOf(checkout)('coordination/index')).queue(cluster.kv, 'shared'));
    }
    return await processJobs(queues);
  } finally {
    for (const cluster of joined) await cluster.stop();
    rmSync(dir, { recursive: true, force: true });
  }
}

/** Every seventh job fails once. Each must succeed once, in its group's order, and all must see its result. @param {Queue[]} queues */
async function processJobs(queues) {
  /** @type {(Task & { worker: number })[]} */
  const done = [];
  const failed = new Set();
  for (const [worker, queue] of queues.entries()) {
    const handler = async (/** @type {{ value: Task }} */ { value }) => {
      await sleep(10);
      if (value.n % 7 === 0 && !failed.has(value.n)) {
        failed.add(value.n);
        throw new Error('the first attempt fails');
      }
      done.push({ ...value, worker });
      return value.n;
    };
    queue.work(handler, { concurrency: 2, onError() {} });
  }
  const tasks = Array.from({ length: count }, (_, n) => ({ n, group: `group-${n % 15}` }));
  const ids = [];
  for (const task of tasks) ids.push(await queues[task.n % queues.length]?.push(task, { group: task.group }));
  for (const [n, id = ''] of ids.entries()) {
    for (const queue of queues) deepStrictEqual(await queue.finished(id, { timeoutMs: 60_000 }), n);
  }
  const byGroup = (/** @type {Task[]} */ list) =>
    list.toSorted((a, b) => a.group.localeCompare(b.group)).map(({ n }) => n);
  deepStrictEqual(byGroup(done), byGroup(tasks));
  const shares = queues.map((_, i) => done.filter(({ worker }) => worker === i).length);
  ok(!shares.includes(0), `a worker got no job: ${shares}`);
  return { shares };
}
