import { request } from 'node:http';
import { type AuditRecord, accessControl, tokenAuthenticator } from '@raft/security';
import { expect, it } from 'vitest';
import { adminServer } from '../src/index.js';
import { routes } from '../src/routes/index.js';
import { startCluster } from './support/cluster.js';

const tokens = (['read', 'write', 'admin'] as const).map((role) => ({
  token: `${role}-token-of-this-test`,
  role,
  name: role,
}));

it('each role has its permissions, and the audit log names every change', async () => {
  const audit: AuditRecord[] = [];
  const access = accessControl({
    authenticator: tokenAuthenticator({ tokens }),
    maxFailures: 3,
    onAudit: (one) => audit.push(one),
  });
  await using cluster = await startCluster(['a'], { access, token: tokens[2]!.token });
  const { server, client } = cluster.leader;
  const ask = async (token: string | undefined, method: string, path: string, body?: object): Promise<number> => {
    const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    const init = { method, headers, ...(body !== undefined && { body: JSON.stringify(body) }) };
    return (await fetch(server.url + path, init)).status;
  };
  const [read, write, admin] = tokens.map(({ token }) => token);
  expect(await ask(undefined, 'GET', '/livez')).toBe(200);
  expect(await ask(undefined, 'GET', '/status')).toBe(401);
  expect(await ask(read, 'GET', '/status')).toBe(200);
  expect(await ask(read, 'POST', '/apply', { type: 'set' })).toBe(403);
  expect(await ask(write, 'POST', '/apply', { type: 'set' })).toBe(200);
  expect(await ask(write, 'POST', '/snapshot')).toBe(403);
  expect(await ask(admin, 'POST', '/snapshot')).toBe(200);
  expect(await ask(admin, 'GET', '/backup')).toBe(200);
  expect(await ask(admin, 'POST', '/nodes/remove', { node_id: 'z' })).toBe(200);
  expect((await client.status()).node.isLeader).toBe(true);
  expect(audit.filter(({ result }) => result === 'ok').map(({ who, what }) => [who, what])).toEqual([
    ['write', 'POST /apply'],
    ['admin', 'POST /snapshot'],
    ['admin', 'GET /backup'],
    ['admin', 'POST /nodes/remove z'],
  ]);
  for (const guess of ['1', '2', '3']) expect(await ask(guess, 'GET', '/status')).toBe(401);
  expect(await ask('4', 'GET', '/status')).toBe(429);
});

it('does not listen beyond loopback without authentication, unless that is allowed', async () => {
  await using cluster = await startCluster(['a']);
  const { node } = cluster.leader;
  expect(() => adminServer(node, { host: '0.0.0.0' })).toThrow(/allowUnauthenticated/);
  const open = adminServer(node, { host: '0.0.0.0', port: 0, allowUnauthenticated: true });
  await open.start();
  const taken = adminServer(node, {
    port: Number(new URL(open.url).port),
    host: '0.0.0.0',
    allowUnauthenticated: true,
  });
  await expect(taken.start()).rejects.toMatchObject({ code: 'RAFT_TRANSPORT_UNAVAILABLE' });
  await open.stop();
});

it('rejects cross-site writes and DNS rebinding', async () => {
  await using cluster = await startCluster(['a']);
  const { node, server } = cluster.leader;
  const { port, host } = new URL(server.url);
  const ask = (method: string, headers: Record<string, string>, url = server.url): Promise<number> =>
    new Promise((resolve, reject) => {
      const sent = request(`${url}/snapshot`, { method, headers }, (response) => {
        response.resume();
        resolve(response.statusCode ?? 0);
      });
      sent.on('error', reject).end(method === 'POST' ? '{}' : undefined);
    });
  // Over plain HTTP a browser tells the page's origin, and nothing else.
  expect(await ask('POST', { origin: 'http://evil.test' })).toBe(403);
  expect(await ask('POST', { origin: `http://${host}` })).toBe(200);
  expect(await ask('POST', { host: `evil.test:${port}`, origin: `http://evil.test:${port}` })).toBe(403);
  expect(await ask('POST', { host: `localhost:${port}` })).toBe(200);
  // Behind a proxy, whoever runs it says that everybody may come.
  const open = adminServer(node, { port: 0, allowUnauthenticated: true });
  await open.start();
  expect(await ask('POST', { host: 'proxy.test' }, open.url)).toBe(200);
  await open.stop();
});

it('HEAD on a stream leaves nothing open', async () => {
  await using cluster = await startCluster(['a']);
  const { url } = cluster.leader.server;
  const intervals = (): number => process.getActiveResourcesInfo().filter((name) => name === 'Timeout').length;
  const before = intervals();
  for (let i = 0; i < 20; i++) expect((await fetch(`${url}/events`, { method: 'HEAD' })).status).toBe(200);
  expect(intervals()).toBeLessThan(before + 10);
});

it('the role monitor is confined to metrics and health', async () => {
  const monitor = { token: 'monitor', role: 'monitor', name: 'monitor' } as const;
  const access = accessControl({ authenticator: tokenAuthenticator({ tokens: [...tokens, monitor] }) });
  await using cluster = await startCluster(['a'], { access, token: tokens[2]!.token });
  const allowed: string[] = [];
  for (const { method, path } of routes.filter(({ role }) => role !== null)) {
    const response = await fetch(cluster.leader.server.url + path, {
      method,
      headers: { authorization: 'Bearer monitor' },
    });
    await response.body?.cancel();
    if (response.status !== 403) allowed.push(path);
  }
  expect(allowed.sort()).toEqual(['/cluster', '/health/detailed', '/metrics', '/status', '/why']);
});
