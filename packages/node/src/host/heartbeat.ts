import { setInterval } from 'node:timers';
import { lateHeartbeatMs, setTime, sharedNow, type ThreadData, timeOf } from '../thread/protocol.js';

/**
 * Tells the thread that the application's event loop runs, and for how long it was blocked. A member in the same event
 * loop has the check `event-loop` for blocks, which also knows those of its state machine.
 */
export function startHeartbeat(
  { hostAliveAt, hostBlockedMs, maxStallMs }: ThreadData,
  hasThread: boolean,
): NodeJS.Timeout {
  const intervalMs = Math.min(100, maxStallMs / 10);
  return setInterval(() => {
    const now = sharedNow();
    const lateMs = now - timeOf(hostAliveAt) - intervalMs;
    if (hasThread && lateMs >= lateHeartbeatMs) setTime(hostBlockedMs, timeOf(hostBlockedMs) + lateMs);
    setTime(hostAliveAt, now);
  }, intervalMs);
}
