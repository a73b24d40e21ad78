import { NoQuorumError } from '@raft/base';
import { leaderUrlOf } from '../leader-url.js';
import { clusterOf, type Middleware, type RoutedNode } from '../middleware.js';
import { problemResponse } from '../problem.js';

/** Responds with 503 while this node has no quorum, so nothing can be committed. */
export function requireQuorum(node: RoutedNode): Middleware {
  return () => {
    const { hasQuorum, quorumSize: required, healthyNodes: available, nodes } = clusterOf(node);
    if (hasQuorum) return undefined;
    const silent = nodes.filter(({ suffrage, status }) => suffrage === 'voter' && status !== 'active');
    const missing = available === null ? null : silent.map(({ id }) => id);
    return problemResponse(new NoQuorumError({ required, available, missing }), {
      leader: node.leader,
      leaderUrl: leaderUrlOf(node),
    });
  };
}
