import { isIP } from 'node:net';
import { RaftError } from '@raft/core';

const ownSites = new Set(['same-origin', 'none']);

/**
 * Refuses a change that a page of another site sends through the browser of somebody who can reach this node. Browsers say
 * where a request comes from, over plain HTTP only by the page's origin; other programs say nothing.
 */
export function refuseForeignPages({ method, headers, url }: Request, allowedOrigins: readonly string[]): void {
  const from = headers.get('sec-fetch-site');
  const origin = headers.get('origin') ?? '';
  const isForeign = from === null ? origin !== '' && origin !== new URL(url).origin : !ownSites.has(from);
  if (method === 'GET' || method === 'HEAD' || !isForeign) return;
  if (allowedOrigins.includes(origin) || allowedOrigins.includes('*')) return;
  throw new RaftError(
    'RAFT_FORBIDDEN',
    `the origin ${origin} is not allowed to make changes; to allow it, add it to corsOrigins`,
  );
}

/**
 * Refuses who comes to a server for this machine alone under another name: a page whose name has been made to lead here
 * would count as one of its own.
 */
export function refuseForeignNames({ url }: Request): void {
  const { hostname } = new URL(url);
  if (hostname === 'localhost' || hostname.endsWith('.localhost') || isIP(hostname.replace(/[[\]]/g, '')) !== 0) return;
  const next = 'use 127.0.0.1, or set the option access, or set allowUnauthenticated behind a proxy';
  throw new RaftError('RAFT_FORBIDDEN', `the host name ${hostname} is not allowed: ${next}`);
}
