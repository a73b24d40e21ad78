/**
 * A node for a server of your own, with the checks of `raft start`.
 * @module
 */
import type { ConfigSource, ConfiguredNode, CreateNodeOptions } from '@raft/config';
import { createMember } from './member/create.js';

/** A node that is not started yet. */
export interface ServerNode<C = unknown, R = unknown, Q = unknown, A = unknown> {
  readonly node: ConfiguredNode<C, R, Q, A>;
  /**
   * Use it instead of `node.start`. It rejects if the data belong to an application of `joinCluster`, or to other members
   * than the configuration has, and has then closed everything.
   */
  start(): Promise<void>;
}

/** Like `createNode` of `@raft/config`, for a server whose state machine is the map. Nothing is written before `start`. */
export async function createServerNode<C = unknown, R = unknown, Q = unknown, A = unknown>(
  sources: ConfigSource | readonly ConfigSource[],
  options: CreateNodeOptions<C, R, Q, A>,
): Promise<ServerNode<C, R, Q, A>> {
  const { node, start } = await createMember(sources, options);
  return { node, start };
}
