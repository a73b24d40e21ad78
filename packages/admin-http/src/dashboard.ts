import type { PlainRequest } from '@raft/middleware';
import { page, policy } from './generated/page.js';

/** The dashboard. The page is static and public: it fetches its data from the other routes, with the user's token. */
export function dashboardPage(): Response {
  const headers = {
    'Content-Type': 'text/html; charset=utf-8',
    'Content-Security-Policy': policy,
    'Referrer-Policy': 'no-referrer',
    'X-Content-Type-Options': 'nosniff',
    'Cache-Control': 'no-cache',
  };
  return new Response(page, { headers });
}

/** Sends a browser to the dashboard; undefined for other clients. The location is relative, for proxies that add a path. */
export function toDashboard({ url, headers }: PlainRequest, base: string): Response | undefined {
  if (!headers.get('accept')?.includes('text/html')) return undefined;
  const depth = new URL(url).pathname.split('/').length - 2;
  const location = `${'../'.repeat(depth) || './'}${`${base}/dashboard`.slice(1)}`;
  return new Response(null, { status: 302, headers: { Location: location, Vary: 'Accept' } });
}
