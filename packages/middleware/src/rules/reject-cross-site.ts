import { RaftError } from '@raft/core';
import { isSafeMethod } from '../methods.js';
import type { Middleware } from '../middleware.js';
import { problemResponse } from '../problem.js';

/** Browsers send `Sec-Fetch-Site` over HTTPS and to loopback, and otherwise only `Origin`. Other clients send neither. */
function isCrossSite({ headers, url }: Request): boolean {
  const site = headers.get('sec-fetch-site');
  if (site !== null) return site !== 'same-origin' && site !== 'none';
  const origin = headers.get('origin') ?? '';
  return origin !== '' && origin !== new URL(url).origin;
}

/**
 * Responds with 403 to a write that a browser sends for a page of another origin (cross-site request forgery).
 *
 * @param allowedOrigins origins whose pages may write; `*` for all
 */
export function rejectCrossSite(allowedOrigins: readonly string[] = []): Middleware {
  return (request) => {
    const origin = request.headers.get('origin') ?? '';
    if (isSafeMethod(request.method) || !isCrossSite(request)) return undefined;
    if (allowedOrigins.includes(origin) || allowedOrigins.includes('*')) return undefined;
    const error = new RaftError('RAFT_FORBIDDEN', `the origin ${origin} is not allowed to make changes`);
    return problemResponse(error, { leader: null, leaderUrl: null });
  };
}
