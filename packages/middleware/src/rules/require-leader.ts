import { NotLeaderError, RaftError } from '@raft/base';
import { forward, wasForwarded } from '../forward.js';
import { leaderUrlOf, type UrlOf } from '../leader-url.js';
import { isSafeMethod } from '../methods.js';
import { clusterOf, type Middleware, type RoutedNode } from '../middleware.js';
import { sameAt } from '../original-url.js';
import { problemResponse } from '../problem.js';

export interface RequireLeaderOptions {
  /**
   * What a node that is not the leader does.
   *
   * - `reject`: responds with 503 and a problem document that names the leader and its URL. Default.
   * - `redirect`: responds with 307 to the same path and query on the leader.
   * - `forward`: proxies the request to the leader.
   */
  readonly mode?: 'reject' | 'redirect' | 'forward';
  /** The origin of a member's application. Default: its `appUrl`; see `leaderUrlOf`. */
  readonly urlOf?: UrlOf;
  /** For `forward`: milliseconds to wait for the headers of the leader's response. Default 30,000. */
  readonly timeoutMs?: number;
}

function withoutUrl(node: RoutedNode, error: RaftError, { mode, urlOf }: RequireLeaderOptions): RaftError {
  const leader = clusterOf(node).nodes.find(({ id }) => id === node.leader);
  const unset = 'it has no application URL. Set the option appUrl on every node (for joinCluster, config.app_url)';
  const byDefault = leader?.version == null ? 'its appUrl is not known yet. Try again' : unset;
  const cause = typeof urlOf === 'function' ? 'urlOf returned null for it' : byDefault;
  const message = `${node.nodeId} cannot ${mode} the request to the leader, ${node.leader}: ${cause}`;
  return new RaftError(error.code, message, { details: error.details });
}

/** Passes requests to the application on the leader only. */
export function requireLeader(node: RoutedNode, options: RequireLeaderOptions = {}): Middleware {
  const { mode = 'reject', urlOf, timeoutMs = 30_000 } = options;
  return async (request) => {
    if (node.isLeader) return undefined;
    const { leader, nodeId } = node;
    const leaderUrl = leaderUrlOf(node, urlOf);
    const reject = (error: RaftError): Response => problemResponse(error, { leader, leaderUrl });
    if (leader === null) return reject(new RaftError('RAFT_NO_LEADER', 'no leader is elected; try again in a moment'));
    const notLeader = (): RaftError => new NotLeaderError({ nodeId, leaderId: leader, leaderAddress: null });
    if (mode === 'reject' || wasForwarded(request)) return reject(notLeader());
    if (leaderUrl === null) return reject(withoutUrl(node, notLeader(), options));
    if (mode === 'redirect') {
      const headers = { Location: sameAt(leaderUrl, request).href, 'Cache-Control': 'no-store' };
      return new Response(null, { status: 307, headers });
    }
    try {
      return await forward(request, leaderUrl, { nodeId, timeoutMs });
    } catch (error) {
      return reject(RaftError.from(error));
    }
  };
}

/** Like `requireLeader`, but any node serves GET, HEAD and OPTIONS. */
export function readOnlyRouting(node: RoutedNode, options?: RequireLeaderOptions): Middleware {
  const onLeader = requireLeader(node, options);
  return (request, context) => (isSafeMethod(request.method) ? undefined : onLeader(request, context));
}
