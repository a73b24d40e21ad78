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
