import type { AppendResponse } from '../../contracts/messages.js';
import type { Progress } from '../state/progress.js';
import type { RaftState } from '../state/raft-state.js';

/** A follower has made entries durable, or its log differs from what was sent. */
export function handleAppendResponse(replica: RaftState, from: string, message: AppendResponse): void {
  const { leadership, log, time } = replica;
  const progress = leadership?.progress.get(from);
  if (leadership === null || progress === undefined) return;
  progress.lastContact = time.now;
  progress.round = Math.max(progress.round, message.round);
  if (!message.accepted) {
    refused(replica, progress, message);
    return;
  }
  if (message.index > log.lastIndex) {
    // Its log is another cluster's, and nothing that it says about ours counts.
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
    // An answer to an older append: what came after it is still on its way, or the answer to the question will say so.
    if (index < progress.next - 1) return;
    progress.probing = false;
    progress.becomeReplicate();
  } else if (progress.state === 'snapshot' && progress.match >= logStart) progress.becomeReplicate();
}

/** Goes back to where the logs can agree: at most one step for each term in which they differ (§5.3). */
function refused(replica: RaftState, progress: Progress, { index, hintIndex, hintTerm }: AppendResponse): void {
  if (progress.state === 'snapshot' || index <= progress.match) return;
  if (progress.state === 'probe' && index !== progress.next - 1) return;
  const agreed = replica.log.lastAtMost(Math.min(index - 1, hintIndex), hintTerm).index;
  progress.becomeProbe(Math.max(progress.match, Math.min(index - 1, agreed)) + 1);
}
