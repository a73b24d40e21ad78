import { RaftError } from '@raft/base';
import { isFixedHost } from '@raft/base/helpers';
import type { Middleware } from '../middleware.js';
import { problemResponse } from '../problem.js';

/**
 * Responds with 403 unless the request's host is an IP address, `localhost` or one of `allowedHosts`. A server that asks
 * for no credentials needs it beside `rejectCrossSite`: a web page can make its own name resolve to that server (DNS
 * rebinding), and then counts as the same origin.
 */
export function rejectForeignHosts(allowedHosts: readonly string[] = []): Middleware {
  const allowed = new Set(allowedHosts.map((host) => host.toLowerCase()));
  return ({ url }) => {
    const { hostname } = new URL(url);
    if (isFixedHost(hostname) || allowed.has(hostname)) return undefined;
    const error = new RaftError('RAFT_FORBIDDEN', `the host name ${hostname} is not allowed: use the server's address`);
    return problemResponse(error, { leader: null, leaderUrl: null });
  };
}
