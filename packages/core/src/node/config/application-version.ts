import { RaftError } from '@raft/base';

/** Throws unless code of version `own` can apply entries and snapshots of version `needed`. */
export function checkApplicationVersion(needed: number, own: number): void {
  if (needed <= own) return;
  const what = `the cluster is at application version ${needed}, and this node's state machine has version ${own}`;
  const message = `${what}. Its data are intact; deploy version ${needed} or later, and start it again`;
  throw new RaftError('RAFT_UNSUPPORTED_VERSION', message, { details: { version: needed, ownVersion: own } });
}
