import type { RaftState } from '../state/raft-state.js';
import { stepDown } from './roles.js';

/**
 * A leader with a stalled disk steps down, because its heartbeats would prevent the election of one that can write. It
 * does not campaign until the write completes, since a candidate's state must be durable.
 */
export function checkDisk(replica: RaftState): void {
  const { time, writes, options } = replica;
  if (time.now < writes.writingSince + options.diskStallTimeoutMs) return;
  replica.emit({ type: 'diskStalled', sinceMs: time.now - writes.writingSince });
  stepDown(replica, 'its disk is stalled');
}
