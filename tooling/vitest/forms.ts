import type { RaftNode } from '@raft/core';
import type { KvNode } from '@raft/kv';
import { it } from 'vitest';

/** How the clients of one `KvCluster` reach its nodes. */
export interface Access {
  started(node: RaftNode): Promise<void>;
  /** The same for each call with one node. It ends with the node. */
  connection(node: RaftNode): KvNode;
  /** It outlasts restarts of the node with this id. */
  following(id: string): KvNode;
  close(): void;
}

let remote: (() => Access) | undefined;

/** For tooling/test/forms, which runs the tests of kv and coordination through each carrier of `joinCluster`. */
export function useForm(access: () => Access): void {
  remote = access;
}

/** Undefined in the direct form, in which a `KvClient` calls its node. */
export function remoteAccess(): Access | undefined {
  return remote?.();
}

/** `it`, for a test that makes no sense through a carrier. The reason is for the reader. */
export function directOnly(_reason: string): typeof it {
  const nothing = () => {};
  return remote === undefined ? it : Object.assign(nothing, { each: () => nothing });
}
