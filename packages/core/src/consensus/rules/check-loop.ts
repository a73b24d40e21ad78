import type { Leadership } from '../state/leader-state.js';
import type { RaftState } from '../state/raft-state.js';
import { stepDown } from './roles.js';

/**
 * A leader that was held up, by a blocked event loop or a process that stood still, finds a heartbeat long overdue. What it
 * knew may be old: it gives leadership up before it does anything else.
 */
export function checkLoop(replica: RaftState, leadership: Leadership): void {
  const lateMs = replica.time.now - leadership.heartbeatDeadline;
  if (lateMs < replica.options.loopStallTimeoutMs) return;
  replica.emit({ type: 'loopStalled', lateMs });
  stepDown(replica, 'its event loop was blocked');
}
