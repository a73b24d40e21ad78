// What an application on a node does with a queue: it pushes jobs in transactions, and works them off with transactional effects.
import { setTimeout as sleep } from 'node:timers/promises';
import { queue } from '@raft/coordination';

const failure = new Error('the handler fails on purpose');

/** `place` counts the jobs of its group from 1. @typedef {{ name: string, group?: string, place?: number, workMs: number, fails: boolean }} Order */

/**
 * A job is pushed together with `jobs/effects/NAME` = 0, which its acknowledgement increments. The acknowledgement of a job with a group
 * also appends the job's place to `jobs/order/GROUP/`.
 * @param {import('@raft/kv').KvClient} kv
 * @param {(problem: string) => void} violate
 */
export function jobMethods(kv, violate) {
  /** @type {import('@raft/coordination').Queue<Order>} */
  const orders = queue(kv, 'orders', { ackWithinMs: 1_500, keepResultsMs: 5_000, attempts: 1e6, backoff: 100 });
  // The handler ignores its signal, as one does that is paused.
  orders.work(
    async (job) => {
      const { name, group, place = 0, workMs, fails } = job.value;
      await sleep(workMs);
      if (fails && job.attempt === 1) throw failure;
      /** @type {import('@raft/kv').KvOperation[]} */
      const inGroup = group === undefined ? [] : [{ type: 'append', prefix: `jobs/order/${group}/`, value: place }];
      await job.ack({ then: [{ type: 'increment', key: `jobs/effects/${name}` }, ...inGroup] });
    },
    {
      concurrency: 4,
      onError(error) {
        const { code = '' } = /** @type {{ code?: string }} */ (error);
        const isBug = !code.startsWith('RAFT_') || /INTERNAL|INVALID|VALIDATION|REJECTED/.test(code);
        if (error !== failure && isBug) violate(`a worker got ${error}`);
      },
    },
  );
  return {
    /** Returns whether the job was pushed. @param {Order} order @param {number} delayMs */
    async pushJob(order, delayMs) {
      const { name, group } = order;
      const key = `jobs/pushed/${group ?? name}`;
      const last = group === undefined ? null : await kv.get(key, { timeoutMs: 2_000 });
      const place = Number(last?.value ?? 0) + 1;
      /** @type {import('@raft/kv').KvOperation[]} */
      const then = [
        orders.pushStep({ ...order, place }, { group, delayMs }),
        { type: 'set', key: `jobs/effects/${name}`, value: 0 },
      ];
      if (group !== undefined) then.push({ type: 'set', key, value: place });
      return (await kv.txn({ if: [{ key, version: last?.version ?? 0 }], then }, { timeoutMs: 2_000 })).ok;
    },
    countJobs: () => orders.size(),
  };
}
