import type { ConfigSource, CreateNodeOptions } from '@raft/config';
import type { GuardedNode } from './member/guarded.js';

/**
 * Creates a server of the replicated map from its configuration, as `raft start` does; `stateMachine` is a
 * `KvStateMachine`. It is `createNode` of `@raft/config`, with a `start` that rejects a data directory that was written
 * with conflicting settings or by an application with its own state machines. Nothing is written before `start`.
 */
export async function createGuardedNode<C = unknown, R = unknown, Q = unknown, A = unknown>(
  sources: ConfigSource | readonly ConfigSource[],
  options: Omit<CreateNodeOptions<C, R, Q, A>, 'checkFiles'>,
): Promise<GuardedNode<C, R, Q, A>> {
  // Imported lazily, so that users of `joinCluster` do not load the configuration modules in the main thread.
  const { createMember } = await import('./member/create.js');
  const { node, start } = await createMember(sources, options);
  return { node, start };
}
