import type { ClusterInfo, NodeInfo, RaftNode } from '@raft/core';

/** The part of a `RaftNode` that the middleware uses. */
export type ConsensusNode = Pick<
  RaftNode<never, unknown, never, unknown>,
  'nodeId' | 'clusterId' | 'term' | 'role' | 'leader' | 'isLeader' | 'clusterInfo' | 'stats' | 'catchUp'
> & { readonly adminServerPort?: number | undefined };

/** The part of the result of `joinCluster` that the middleware uses. */
export interface JoinedNode extends Omit<ConsensusNode, 'role' | 'clusterInfo' | 'stats'> {
  readonly role: string;
  readonly routing: { readonly index: number; readonly quorumSize: number; readonly leaderNode: NodeInfo | undefined };
}

/** A `RaftNode`, or the result of `joinCluster`. */
export type RoutedNode = ConsensusNode | JoinedNode;

/** What is known of the cluster without a round trip. Of the members, a joined process knows only the leader. */
export function clusterOf(node: RoutedNode): Pick<ClusterInfo, 'hasQuorum' | 'quorumSize' | 'healthyNodes' | 'nodes'> {
  if (!('routing' in node)) return node.clusterInfo();
  const { quorumSize, leaderNode } = node.routing;
  return { hasQuorum: node.leader !== null, quorumSize, healthyNodes: null, nodes: leaderNode ? [leaderNode] : [] };
}

export interface MiddlewareContext {
  /** Calls `change` with the headers of the final response, just before they are sent. */
  onResponse(change: (headers: Headers) => void): void;
}

/**
 * Runs before the application. Returns a response to end the request, or `undefined` to pass it on. The body is read
 * only if the request is forwarded to another node.
 */
export type Middleware = (
  request: Request,
  context: MiddlewareContext,
) => Response | undefined | Promise<Response | undefined>;

/** Runs several middlewares in order, until one returns a response. */
export function compose(...middlewares: readonly Middleware[]): Middleware {
  return async (request, context) => {
    for (const middleware of middlewares) {
      const response = await middleware(request, context);
      if (response !== undefined) return response;
    }
    return undefined;
  };
}
