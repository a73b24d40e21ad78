import type { ConfiguredNode } from '@raft/config';

/** A node that is not started yet, with the guard of its data directory. */
export interface GuardedNode<C = unknown, R = unknown, Q = unknown, A = unknown> {
  readonly node: ConfiguredNode<C, R, Q, A>;
  /** Use it instead of `node.start`, which skips the guard. On failure, it closes everything before it rejects. */
  start(): Promise<void>;
}
