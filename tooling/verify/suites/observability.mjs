/**
 * Runs the example cluster under a real Prometheus. Checks every metric before and after a failover, a snapshot, a slow
 * disk and a new member; every dashboard query and alert; and one trace and request id across all processes. Slow
 * alerts are checked with promtool.
 */
import { passes } from '../lib/parts.mjs';

export async function run() {
  return { passed: await passes('/observability/', { RAFT_OBSERVABILITY_ALL: '1' }) };
}
