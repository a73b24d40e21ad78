import { RaftError } from '@raft/base';
import { isSafeMethod } from '../methods.js';
import type { Middleware } from '../middleware.js';
import { problemResponse } from '../problem.js';

type Head = Pick<Request, 'method' | 'url' | 'headers'>;

/** Browsers send `Sec-Fetch-Site` over HTTPS and to loopback, and otherwise only `Origin`. Other clients send neither. */
function isCrossSite({ headers, url }: Head): boolean {
  const site = headers.get('sec-fetch-site');
  if (site !== null) return site !== 'same-origin' && site !== 'none';
  const origin = headers.get('origin') ?? '';
  return origin !== '' && origin !== new URL(url).origin;
}

/** Whether a browser sends this write for a page whose origin is not allowed. */
export function isForbiddenWrite(request: Head, allowedOrigins: readonly string[]): boolean {
  if (isSafeMethod(request.method) || !isCrossSite(request)) return false;
  return !allowedOrigins.includes(request.headers.get('origin') ?? '') && !allowedOrigins.includes('*');
}

/**
 * Responds with 403 to a write that a browser sends for a page of another origin (cross-site request forgery).
 *
 * @param allowedOrigins origins whose pages may write; `*` for all
 */
export function rejectCrossSite(allowedOrigins: readonly string[] = []): Middleware {
  return (request) => {
    if (!isForbiddenWrite(request, allowedOrigins)) return undefined;
    const origin = request.headers.get('origin') ?? '';
    const error = new RaftError('RAFT_FORBIDDEN', `the origin ${origin} is not allowed to make changes`);
    return problemResponse(error, { leader: null, leaderUrl: null });
  };
}
