import { freeBaseFor, type MemberConfig } from '@raft/cli/launcher';

export { busyPorts } from '@raft/cli/launcher';

/** The members of a local cluster: HTTP on `base` + 1, + 2, …, Raft 100 higher, and the admin API 200 higher. */
export function localMembers(count: number, base: number): MemberConfig[] {
  return Array.from({ length: count }, (_, i) => ({
    id: `node-${i + 1}`,
    host: '127.0.0.1',
    httpPort: base + i + 1,
    raftPort: base + 100 + i + 1,
    adminPort: base + 200 + i + 1,
  }));
}

/** A base whose ports are all free now. */
export function freeBase(count: number): Promise<number> {
  return freeBaseFor(localMembers, count);
}
