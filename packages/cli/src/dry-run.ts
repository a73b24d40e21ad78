import type { AdminClient, NodeStatus } from '@raft/admin-http';
import { RaftError } from '@raft/core';
import { saysNoRoute, saysRejectsWrites } from './released-wording.js';

/** A node of the first release lacks the routes for dry runs, so their checks are left out. */
export function unlessNoRoute(error: unknown): undefined {
  const { code, message } = RaftError.from(error);
  if (code !== 'RAFT_NODE_NOT_FOUND' || !saysNoRoute(message)) throw error;
}

/** Rejects unless the caller has the role. */
export async function checkRole(client: AdminClient, role: 'write' | 'admin'): Promise<void> {
  await client.checkRole(role).catch(unlessNoRoute);
}

/** Rejects where a write through this node would be rejected before the state machine sees it. */
export async function checkAcceptsWrites(client: AdminClient, { cluster }: NodeStatus): Promise<void> {
  await checkRole(client, 'write');
  const why = await client.why();
  if (!cluster.hasQuorum) throw new RaftError('RAFT_NO_QUORUM', why);
  if (saysRejectsWrites(why)) throw new RaftError('RAFT_STORAGE_UNAVAILABLE', why);
}
