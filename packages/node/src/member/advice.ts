import { forOperators } from '@raft/config';

const calls = /\b(?:recoverCluster|(?:add|remove|update|replace|promote|demote)Node)\((?:'[^']*')?\)/g;

/** The core's advice names methods of `RaftNode`. A user of `joinCluster` has the command `raft` instead. */
export function withCommands(text: string): string {
  return text.replace(calls, (call) => forOperators(call).replace('raft ', 'raft --dir DIR ').replace(' -c FILE', ''));
}
