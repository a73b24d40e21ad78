import type { Discovery } from '@raft/core';

/** A registry may need a moment to start watching after its first listing. */
const settlingMs = 500;

/**
 * Measures and prints the milliseconds from a first node's registration until `watcher` reports it. If the node appears
 * some time after the call, `register` returns when it did.
 */
export async function watchLatency(
  name: string,
  watcher: Discovery,
  register: () => Promise<number | undefined>,
): Promise<number> {
  const first = watcher.watch()[Symbol.asyncIterator]().next();
  await new Promise((resolve) => setTimeout(resolve, settlingMs));
  const began = performance.now();
  const [registeredAt = began, seenAt] = await Promise.all([register(), first.then(() => performance.now())]);
  const latencyMs = Math.max(0, seenAt - registeredAt);
  process.stdout.write(`${name}: a new node is seen after ${latencyMs.toFixed(1)} ms\n`);
  return latencyMs;
}
