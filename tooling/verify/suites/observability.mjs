/**
 * Runs the example cluster under a real Prometheus. Checks every metric before and after a failover, a snapshot, a slow
 * disk and a new member; every dashboard query and alert; and one trace and request id across all processes. Slow
 * alerts are checked with promtool.
 */
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vitest } from '../lib/programs.mjs';

/** @param {{ root: string, log: (line: string) => void }} context */
export async function run({ root, log }) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-observability-'));
  try {
    const file = join(folder, 'figures.json');
    log('the example cluster');
    const cluster = await vitest(root, 'apps/cluster', ['observability'], { RAFT_OBSERVABILITY_FIGURES: file });
    log('the package, the dashboard and the alerts');
    const others = await vitest(root, 'packages/observability', [], {});
    const passed = [cluster, others].every(({ failed, passed: count }) => failed === 0 && count > 0);
    return { passed, cluster, package: others, ...JSON.parse(await readFile(file, 'utf8')) };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
