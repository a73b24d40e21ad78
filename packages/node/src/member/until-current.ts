import { setTimeout as sleep } from 'node:timers/promises';
import { stopwatch } from '@raft/base/internal';
import type { RaftNode } from '@raft/core';

const attemptMs = 1_000;
const reportAfterMs = 3_000;

/** Returns a throttled `report` for use in a wait loop. It reports after 3 seconds, and then at growing intervals. */
export function patientReport(report: (why: string) => void): (why: () => string) => void {
  const elapsedMs = stopwatch();
  let reportAt = reportAfterMs;
  return (why) => {
    if (elapsedMs() < reportAt) return;
    report(why());
    reportAt *= 4;
  };
}

/** Resolves once the node has the cluster's current state. */
export async function untilCurrent(
  node: Pick<RaftNode, 'catchUp' | 'state' | 'failure' | 'why' | 'leader' | 'nodeId'>,
  report: (why: string) => void,
  signal: AbortSignal | undefined,
): Promise<void> {
  for (const waiting = patientReport(report); ; await sleep(20)) {
    try {
      await node.catchUp({ timeoutMs: attemptMs, ...(signal && { signal }) });
      return;
    } catch (error) {
      signal?.throwIfAborted();
      if (node.state !== 'running') throw node.failure ?? error;
    }
    const lead = `${node.nodeId} is waiting for its cluster. If other members are still starting, wait for them. `;
    waiting(() => `${node.leader === null ? lead : ''}${node.why()}`);
  }
}
