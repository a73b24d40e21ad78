import { LostTime } from '@raft/base/internal';
import type { HealthFinding, RaftNode } from '@raft/core';
import { lateHeartbeatMs, sharedNow, type ThreadData, timeOf } from './protocol.js';

const stalledAfterMs = 2_000;
const checkEveryMs = 250;

/**
 * Adds a health check for the application's event loop. Without it, the member would look healthy while the application
 * is blocked. One long block is `unhealthy`, and many short ones are `degraded`.
 */
export function checkHost(
  node: Pick<RaftNode, 'addHealthCheck' | 'checkHealthSoon'>,
  data: Pick<ThreadData, 'hostAliveAt' | 'hostBlockedMs' | 'maxStallMs'>,
): Disposable {
  const blocks = new HostBlocks(data);
  const finding = (): HealthFinding => {
    const silentMs = sharedNow() - timeOf(data.hostAliveAt);
    if (silentMs >= Math.min(stalledAfterMs, data.maxStallMs)) {
      return {
        level: 'unhealthy',
        message: `the application's event loop has been blocked for ${Math.round(silentMs)} ms`,
        nextStep: `find what blocks it; its locks and leases are no longer renewed after ${data.maxStallMs} ms`,
      };
    }
    const lost = blocks.lost.describe(sharedNow());
    if (lost === null) return { level: 'healthy', message: "the application's event loop is running" };
    return {
      level: 'degraded',
      message: `the application's event loop was blocked ${lost}, and its calls wait meanwhile`,
      nextStep: 'find the blocking code with `node --cpu-prof`, and split it or move it to a worker thread',
    };
  };
  node.addHealthCheck('host', finding);
  let lastLevel: HealthFinding['level'] = 'healthy';
  const timer = setInterval(() => {
    blocks.poll();
    const { level } = finding();
    if (level === lastLevel) return;
    lastLevel = level;
    node.checkHealthSoon('host');
  }, checkEveryMs).unref();
  return { [Symbol.dispose]: () => clearInterval(timer) };
}

/** Collects the time by which the host's heartbeats were late. */
class HostBlocks {
  readonly lost = new LostTime();
  #countedMs: number;
  #polledAt = sharedNow();
  #wasPaused = false;

  constructor(private readonly data: Pick<ThreadData, 'hostBlockedMs'>) {
    this.#countedMs = timeOf(data.hostBlockedMs);
  }

  poll(): void {
    const now = sharedNow();
    const totalMs = timeOf(this.data.hostBlockedMs);
    // If this thread was late too, the whole process may have been paused. The host can report that one poll later.
    const isPaused = now - this.#polledAt - checkEveryMs >= lateHeartbeatMs;
    if (totalMs > this.#countedMs && !isPaused && !this.#wasPaused) this.lost.add(totalMs - this.#countedMs, now);
    this.#countedMs = totalMs;
    this.#polledAt = now;
    this.#wasPaused = isPaused;
  }
}
