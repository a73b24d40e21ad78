import { RaftError } from '@raft/core';
import { leaderUrlOf } from '../leader-url.js';
import type { ConsensusNode, Middleware } from '../middleware.js';
import { problemResponse } from '../problem.js';
import { indexHeader, setIndex } from './consensus-headers.js';

/**
 * Every response says in `X-Consensus-Index` how far its node was. A client that sends the header back on its next request
 * sees there, on whatever node, at least what it saw before, its own writes among it.
 */
export function readYourWrites(node: ConsensusNode, options: { readonly timeoutMs?: number } = {}): Middleware {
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
  throw new RaftError('RAFT_VALIDATION', `${indexHeader} '${token}' must be the number that an earlier response had`, {
    fatal: false,
  });
}
