/** An error or a warning about a configuration. */
export interface ConfigProblem {
  /** The key, such as `raft.heartbeat_interval` or `peers[1].port`; empty if the problem concerns a whole source. */
  readonly path: string;
  /** The file, or the environment variable, that the value comes from. */
  readonly source: string;
  /** The line in the file, from 1; null if there is none. */
  readonly line: number | null;
  /** The value as written; null if it may be a secret. */
  readonly value: string | null;
  /** The rule that the value breaks. */
  readonly rule: string;
  /** The known key that was probably meant. */
  readonly nearest: string | null;
  /** The whole problem as one sentence. */
  readonly message: string;
  /** Set on a warning that may need no action, such as a certificate that is missing on this machine only. */
  readonly severity?: 'note';
}

/** The most problems that one error lists. */
export const maxProblems = 100;
