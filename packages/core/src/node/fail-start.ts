import { RaftError } from '../contracts/errors.js';
import type { NodeParts } from './node-parts.js';
import type { ReportingNode } from './node-status.js';

/**
 * Fails a node that was not started, because a step before its `start` has failed. It is no method, because a user's
 * subclass may have one of any name.
 * @internal
 */
export function failStart(node: Pick<ReportingNode, 'failure'>, error: unknown): void {
  // The cast is safe: every node has these parts, which are only protected.
  const { parts } = node as unknown as { readonly parts: NodeParts };
  parts.lifecycle.failStart(RaftError.from(error, 'RAFT_INVALID_CONFIG'));
}
