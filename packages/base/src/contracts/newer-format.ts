import { RaftError } from './errors.js';

/** The error for intact data in a format that a later release introduced. */
export function newerFormat(what: string): RaftError {
  const next = 'The data are intact and were not changed: upgrade @raft/core to the release that wrote them';
  return new RaftError('RAFT_UNSUPPORTED_VERSION', `${what}, which this release does not know. ${next}`);
}
