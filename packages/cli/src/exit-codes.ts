import { isNoLeaderError, isNoQuorumError, RaftError } from '@raft/core';

/** The exit codes of all commands. */
export const ExitCode = Object.freeze({
  /** Done. A command that judges health has found no problem of those that it covers. */
  healthy: 0,
  /** The command failed. */
  error: 1,
  /** The cluster works, but a member is unreachable or a check found a problem. */
  degraded: 2,
  /** Nothing can be written. */
  noQuorum: 3,
  /** No node responded. */
  unreachable: 4,
} as const);

export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];

export const withoutQuorum =
  'Start the stopped members. If they run, `raft why` names the cause. If a majority is lost for good, first run `raft backup FILE --stale` against each survivor and copy the backup to another machine. Then stop the survivors and run `raft recover -c FILE` on one, or restore the newest backup if their disks are gone: see docs/guides/operations.md#disaster-recovery';

export function exitCodeOf(error: unknown): ExitCode {
  if (isNoQuorumError(error) || isNoLeaderError(error)) return ExitCode.noQuorum;
  if (!(error instanceof RaftError)) return ExitCode.error;
  if (error.code === 'RAFT_ELECTION_TIMEOUT') return ExitCode.noQuorum;
  return error.code === 'RAFT_CONNECTION_FAILED' ? ExitCode.unreachable : ExitCode.error;
}
