import { expect, it } from 'vitest';
import { startCluster } from './support/cluster.js';

it('pages of other sites cannot change anything through an operator’s browser', async () => {
  await using cluster = await startCluster(['a'], { corsOrigins: ['https://tools.example'] });
  const { url } = cluster.leader.server;
  const stepDownFrom = async (origin: string): Promise<number> => {
    const headers = { 'sec-fetch-site': 'cross-site', origin };
    return (await fetch(`${url}/snapshot`, { method: 'POST', headers })).status;
  };
  expect(await stepDownFrom('https://evil.example')).toBe(403);
  expect(await stepDownFrom('https://tools.example')).toBe(200);
});

it('a browser is led to the console from / and the prefix, and other clients get the list of routes', async () => {
  await using cluster = await startCluster(['a'], { pathPrefix: '/ops/raft' });
  const { url } = cluster.leader.server;
  for (const start of [new URL('/', url).href, url, `${url}/`, `${url}/dashboard/`]) {
    const response = await fetch(start, { headers: { accept: 'text/html' } });
    expect([response.status, response.url]).toEqual([200, `${url}/dashboard`]);
    expect(response.headers.get('content-security-policy')).toContain("default-src 'none'");
    const other = await fetch(start);
    expect([other.status, await other.text()]).toEqual([404, expect.stringContaining('openapi.json')]);
  }
});
