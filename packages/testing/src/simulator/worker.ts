/** A process of the pool: runs the seeds it is sent, and answers each with its report. */
import { loadApplication, loadEngine, loadWire } from './load-engine.js';
import type { WorkOrder } from './pool.js';
import { reportOf } from './report/summary.js';
import { runSeed } from './run-seed.js';

const usual = await loadEngine();
const wire = await loadWire();

// Most errors of a run are expected, and their stacks are costly. The replay of a seed has them.
Error.stackTraceLimit = 0;

async function work({ seed, plan, countAssertions, engine: url, ...order }: WorkOrder): Promise<void> {
  const engine = url === undefined ? usual : await loadEngine(url);
  const { application } = await loadApplication(order.application);
  const before = process.cpuUsage();
  const result = await runSeed(seed, { engine, wire, plan, countAssertions, application });
  const { user, system } = process.cpuUsage(before);
  process.send?.(reportOf(result, (user + system) / 1_000));
}

process.on('message', (order: WorkOrder) => {
  work(order).catch((error: unknown) => {
    process.stderr.write(`${String(error)}\n`);
    process.exit(1);
  });
});

// A failed run leaves rejected promises behind. It has already counted those that were rejected while it ran.
process.on('unhandledRejection', () => {});
process.on('disconnect', () => process.exit());
