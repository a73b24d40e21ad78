import { RaftError } from '@raft/base';
import type { PartVersions } from '@raft/base/internal';

/** Throws unless code of version `own` can apply entries and snapshots of version `needed`. */
export function checkApplicationVersion(needed: number, own: number): void {
  if (needed <= own) return;
  const what = `the cluster is at application version ${needed}, and this node's state machine has version ${own}`;
  const message = `${what}. Its data are intact; deploy version ${needed} or later, and start it again`;
  throw new RaftError('RAFT_UNSUPPORTED_VERSION', message, { details: { version: needed, ownVersion: own } });
}

/** Throws unless this code has the `needed` edition of each state machine. */
export function checkEditions(needed: PartVersions, own: PartVersions = {}): void {
  for (const [part, edition] of Object.entries(needed)) {
    if (edition <= (own[part] ?? 1)) continue;
    const what = `the cluster runs edition ${edition} of @raft/state-machine, which this node's code lacks`;
    const message = `${what}. Its data are intact; upgrade that package, and start it again`;
    throw new RaftError('RAFT_UNSUPPORTED_VERSION', message, { details: { edition } });
  }
}
