import { freeBaseFor, type Layout, loopbackLayout } from '@raft/cli/launcher';

export { busyPorts } from '@raft/cli/launcher';

/** The members of a local cluster: HTTP on `base` + 1, + 2, …, Raft 100 higher, and the admin API 200 higher. */
export const localMembers: Layout = loopbackLayout({ http: 1, raft: 101, admin: 201 });

/** A base whose ports are all free now. */
export function freeBase(count: number): Promise<number> {
  return freeBaseFor(localMembers, count);
}
