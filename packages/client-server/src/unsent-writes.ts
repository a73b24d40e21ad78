import type { ServedNode } from '@raft/base';

/** Each reason becomes a series of a metric, so a client cannot add its own. */
const reasons = [
  'RAFT_OVERLOADED',
  'RAFT_TIMEOUT',
  'RAFT_ELECTION_TIMEOUT',
  'RAFT_CONNECTION_FAILED',
  'RAFT_COMMAND_TOO_LARGE',
  'aborted',
  'throttled',
] as const;

/** Far more than a client can reject between two reports, and too little to spoil the precision of a counter. */
const maxCount = 2 ** 31;

/** Counts the writes that a client reports in a ping. Anything else is ignored, because a later release may send more. */
export function countUnsentWrites(node: ServedNode, counts: unknown): void {
  for (const reason of reasons) {
    const commands: unknown = Object(counts)[reason];
    if (typeof commands !== 'number' || !Number.isInteger(commands)) continue;
    if (commands <= 0 || commands > maxCount) continue;
    if (reason === 'throttled') node.countFailedCalls({ reason: 'RAFT_OVERLOADED', commands }, { isThrottled: true });
    else node.countFailedCalls({ reason, commands });
  }
}
