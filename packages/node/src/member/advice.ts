import { forOperators } from '@raft/config/words';
import type { RaftError } from '@raft/core';

const calls =
  /\b(?:why|backup|recoverCluster|(?:add|remove|update|replace|promote|demote)Node)\((?:'[^']*'|\{[^}]*\})?\)/g;

/** The core's advice names methods of `RaftNode`. A user of `joinCluster` has the command `raft` instead. */
export function withCommands(text: string): string {
  return text.replace(calls, (call) => forOperators(call).replace('raft ', 'raft --dir DIR ').replace(' -c FILE', ''));
}

/** The failures whose message the core has written alone. Others can quote the application's own words. */
const advising = /^RAFT_(IDENTITY_CONFLICT|CLUSTER_MISMATCH|NODE_REMOVED|STORAGE_CORRUPT)$/;

export function messageWithCommands({ code, message }: RaftError): string {
  return advising.test(code) ? withCommands(message) : message;
}
