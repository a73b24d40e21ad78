import { RaftError } from '@raft/base';
import { leaderUrlOf } from '../leader-url.js';
import type { Middleware, RoutedNode } from '../middleware.js';
import { problemResponse } from '../problem.js';
import { indexHeader, setIndex } from './consensus-headers.js';

/**
 * Adds the node's applied index to every response, as `X-Consensus-Index`. A client that sends the header back sees at
 * least that state, including its own writes, on any node.
 */
export function readYourWrites(node: RoutedNode, options: { readonly timeoutMs?: number } = {}): Middleware {
  return async (request, { onResponse }) => {
    onResponse((headers) => setIndex(headers, node));
    const token = request.headers.get(indexHeader);
    if (token === null) return undefined;
    try {
      await node.catchUp({ ...options, consistency: 'local', minIndex: indexOf(token), signal: request.signal });
      return undefined;
    } catch (error) {
      return problemResponse(error, { leader: node.leader, leaderUrl: leaderUrlOf(node) });
    }
  };
}

function indexOf(token: string): number {
  const index = Number(token);
  if (/^\d+$/.test(token) && Number.isSafeInteger(index)) return index;
  throw new RaftError('RAFT_VALIDATION', `${indexHeader} '${token}' must be the number from an earlier response`, {
    fatal: false,
  });
}
