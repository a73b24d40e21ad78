import { setTimeout as sleep } from 'node:timers/promises';
import { runLoad } from '../lib/load.mjs';

/** @typedef {import('./counter.mjs').CounterNode} CounterNode */

const command = Buffer.alloc(256, 7);
const everyMs = 5;

/**
 * Starts an independent write every few milliseconds, and resolves when the first is acknowledged. Writes sent to a
 * dead leader may take longer to fail.
 * @param {() => Promise<unknown>} write
 */
export async function firstWrite(write) {
  let isAcknowledged = false;
  while (!isAcknowledged) {
    write().then(
      () => {
        isAcknowledged = true;
      },
      () => undefined,
    );
    await sleep(everyMs);
  }
}

/**
 * Closed-loop writers that continue through a failover.
 * @param {import('../lib/load.mjs').Load} load
 * @param {() => Promise<unknown>} write
 */
export async function keepWriting(load, write) {
  await runLoad(load, () => write().catch(() => sleep(everyMs)));
}

/**
 * The longest time in milliseconds between two acknowledged writes, while a few callers write without a pause.
 * @param {CounterNode} node
 * @param {number} durationMs
 */
export async function longestGap(node, durationMs) {
  const started = performance.now();
  let last = started;
  let longest = 0;
  const write = async () => {
    while (performance.now() < started + durationMs) {
      await node.apply(command);
      const now = performance.now();
      longest = Math.max(longest, now - last);
      last = now;
    }
  };
  await Promise.all(Array.from({ length: 4 }, write));
  return longest;
}
