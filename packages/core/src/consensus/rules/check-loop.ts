import type { Leadership } from '../state/leader-state.js';
import type { RaftState } from '../state/raft-state.js';
import { stepDown } from './roles.js';

/**
 * A long-overdue heartbeat means that the event loop was blocked or the process paused. The leader's state may be
 * stale, so it steps down before it does anything else.
 */
export function checkLoop(replica: RaftState, leadership: Leadership): void {
  const lateMs = replica.time.now - leadership.heartbeatDeadline;
  if (lateMs < replica.options.loopStallTimeoutMs) return;
  replica.emit({ type: 'loopStalled', lateMs });
  stepDown(replica, 'its event loop was blocked');
}
