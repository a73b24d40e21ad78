import type { HealthFinding, RaftNode } from '@raft/core';
import { sharedNow, type ThreadData, timeOf } from './protocol.js';

const stalledAfterMs = 2_000;
const checkEveryMs = 500;

/**
 * Adds a health check for the application's event loop. Without it, the member would look healthy while the application
 * is blocked.
 */
export function checkHost(node: Pick<RaftNode, 'addHealthCheck' | 'checkHealthSoon'>, data: ThreadData): Disposable {
  const silentMs = (): number => sharedNow() - timeOf(data.hostAliveAt);
  const isStalled = (): boolean => silentMs() >= Math.min(stalledAfterMs, data.maxStallMs);
  node.addHealthCheck('host', (): HealthFinding => {
    if (!isStalled()) return { level: 'healthy', message: "the application's event loop is running" };
    return {
      level: 'unhealthy',
      message: `the application's event loop has been blocked for ${Math.round(silentMs())} ms`,
      nextStep: `find what blocks it; its locks and leases are no longer renewed after ${data.maxStallMs} ms`,
    };
  });
  let wasStalled = false;
  const timer = setInterval(() => {
    if (isStalled() === wasStalled) return;
    wasStalled = !wasStalled;
    node.checkHealthSoon('host');
  }, checkEveryMs).unref();
  return { [Symbol.dispose]: () => clearInterval(timer) };
}
