import type { AppendResponse } from '@raft/base';
import type { Progress } from '../state/progress.js';
import type { RaftState } from '../state/raft-state.js';

/** A follower has persisted entries, or has rejected an append because its log differs. */
export function handleAppendResponse(replica: RaftState, from: string, message: AppendResponse): void {
  const { leadership, log, time } = replica;
  const progress = leadership?.progress.get(from);
  if (leadership === null || progress === undefined) return;
  progress.lastContact = time.now;
  progress.round = Math.max(progress.round, message.round);
  if (!message.accepted) {
    rejected(replica, progress, message);
    return;
  }
  if (message.index > log.lastIndex) {
    // The follower's log belongs to another cluster, so its acknowledgements do not count.
    replica.emit({ type: 'foreignLog', peer: from, index: message.index });
    return;
  }
  accepted(progress, message.index, log.start.index, time.now);
  leadership.commitMayAdvance = true;
}

function accepted(progress: Progress, index: number, logStart: number, now: number): void {
  if (index > progress.match) {
    progress.match = index;
    progress.progressAt = now;
  }
  progress.window.acknowledge(index);
  progress.next = Math.max(progress.next, progress.match + 1);
  if (progress.state === 'probe') {
    // A response to an older append. Later appends are still in flight, or the probe's response will report their loss.
    if (index < progress.next - 1) return;
    progress.probing = false;
    progress.becomeReplicate();
  } else if (progress.state === 'snapshot' && progress.match >= logStart) progress.becomeReplicate();
}

/** Moves `next` back to where the logs can match: at most one step for each conflicting term (§5.3). */
function rejected(replica: RaftState, progress: Progress, { index, hintIndex, hintTerm }: AppendResponse): void {
  if (progress.state === 'snapshot' || index <= progress.match) return;
  if (progress.state === 'probe' && index !== progress.next - 1) return;
  const agreed = replica.log.lastAtMost(Math.min(index - 1, hintIndex), hintTerm).index;
  progress.becomeProbe(Math.max(progress.match, Math.min(index - 1, agreed)) + 1);
}
