import { expect } from 'vitest';
import type { PeerAddress, RaftNode, Storage } from '../../../src/index.js';
import { type TestCluster, until } from '../support/cluster.js';
import { copyOf } from '../support/copy.js';

export const three = ['a', 'b', 'c'];

export async function write(cluster: TestCluster, count: number): Promise<void> {
  const leader = await cluster.leader();
  for (let i = 0; i < count; i++) await leader.apply({ add: 1 });
}

/** Copies a follower's current data. */
export async function copied(cluster: TestCluster): Promise<{ readonly id: string; readonly copy: Storage }> {
  const { nodeId: id } = await cluster.follower();
  return { id, copy: await copyOf(cluster.storages.get(id)!) };
}

export async function startFrom(
  cluster: TestCluster,
  id: string,
  storage: Storage,
  overrides: { readonly peers?: PeerAddress[] } = {},
): Promise<RaftNode<never, never>> {
  await cluster.node(id).stop({ graceful: false });
  cluster.storages.set(id, storage);
  return (await cluster.start(id, overrides)) as never;
}

export async function rejectionOf(node: { readonly state: string; readonly failure: unknown }): Promise<unknown> {
  await until(() => node.state === 'failed');
  return node.failure;
}

export const conflict = { code: 'RAFT_IDENTITY_CONFLICT', message: expect.stringContaining('replaceNode') };
