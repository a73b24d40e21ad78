import type { RaftNode } from '@raft/core';

/** The part of a `RaftNode` that the middleware uses. */
export type ConsensusNode = Pick<
  RaftNode<never, unknown, never, unknown>,
  'nodeId' | 'clusterId' | 'term' | 'role' | 'leader' | 'isLeader' | 'clusterInfo' | 'stats' | 'catchUp'
>;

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
