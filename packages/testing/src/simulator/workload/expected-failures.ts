/** How a call may fail when nothing is wrong with the engine. */
export const expectedFailures: ReadonlySet<string> = new Set([
  'RAFT_TIMEOUT',
  'RAFT_ELECTION_TIMEOUT',
  'RAFT_NODE_REMOVED',
  'RAFT_LEADERSHIP_LOST',
  'RAFT_OVERLOADED',
  'RAFT_STOPPED',
  'RAFT_NOT_STARTED',
  'RAFT_NOT_LEADER',
  'RAFT_NO_LEADER',
  'RAFT_COMMAND_TOO_LARGE',
  'RAFT_TERM_MISMATCH',
]);
