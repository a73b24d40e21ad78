/** What other packages do to a node. These are no methods, because a user's subclass may have one of any name. */
import type { FailedCalls } from '@raft/base';
import { RaftError } from '@raft/base';
import type { NodeParts } from '../node-parts.js';
import type { ReportingNode } from '../node-status.js';

type AnyNode = Pick<ReportingNode, 'failure'>;

function partsOf(node: AnyNode): NodeParts {
  // The cast is safe: every node has these parts, which are only protected.
  return (node as AnyNode & { readonly parts: NodeParts }).parts;
}

/** @internal Fails a node that was not started, because a step before its `start` has failed. */
export function failStart(node: AnyNode, error: unknown): void {
  partsOf(node).lifecycle.failStart(RaftError.from(error, 'RAFT_INVALID_CONFIG'));
}

/**
 * Counts writes that have failed in a client or a server of this node, without reaching it. `isThrottled`: a client's own
 * low limit has rejected them, which says nothing about the cluster.
 * @internal
 */
export function countFailedCalls(node: AnyNode, calls: FailedCalls, { isThrottled = false } = {}): void {
  // A node of an older copy of this package cannot count them.
  partsOf(node).lifecycle.live?.proposalMetrics.count?.(calls, isThrottled);
}

/**
 * The size limit of a node's commands, for the messages of its servers. Undefined for a stand-in of a node.
 * @internal
 */
export function maxCommandBytesOf(node: AnyNode): number | undefined {
  return (partsOf(node) as NodeParts | undefined)?.options.maxCommandBytes;
}
