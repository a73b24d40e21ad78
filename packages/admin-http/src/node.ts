import type { RaftNode } from '@raft/core';

/** A node with any state machine: the API passes commands and queries on unchanged. */
export type AnyNode = RaftNode<never, unknown, never, unknown>;
