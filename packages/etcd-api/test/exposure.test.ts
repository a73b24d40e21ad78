import { afterAll, expect, it, vi } from 'vitest';
import { Authenticator } from '../src/auth/authenticator.ts';
import { bytes, startCluster } from './cluster.ts';
import { get, post } from './gateway.ts';

const cluster = await startCluster(1);
const [{ url }] = cluster.members;
afterAll(cluster.stop);

const foreign = { headers: { host: 'other.test:2379' } };

it('a port without credentials answers under no foreign host name', async () => {
  expect((await get(url, '/metrics', foreign)).status).toBe(403);
  expect((await post(url, 'kv/range', { key: bytes('a') }, foreign)).status).toBe(403);
  for (const host of ['localhost:2379', '[::1]:2379', '127.0.0.1']) {
    expect((await get(url, '/version', { headers: { host } })).status).toBe(200);
  }
});

it('allowUnauthenticated allows any host name', async () => {
  await using open = await startCluster(1, { allowUnauthenticated: true });
  expect((await get(open.members[0].url, '/version', foreign)).status).toBe(200);
});

it('any range is granted, as in etcd, also a prefix without a separator', async () => {
  await post(url, 'auth/role/add', { name: 'team' });
  const grant = (key, end) =>
    post(url, 'auth/role/grant', { name: 'team', perm: { key: bytes(key), range_end: bytes(end) } });
  for (const range of ['f g', 'team-a team-b', 'team-a/ team-a0', 'team-a ']) {
    expect((await grant(...range.split(' '))).status, range).toBe(200);
  }
  expect((await post(url, 'auth/role/get', { role: 'team' })).body.perm).toHaveLength(4);
});

it('beyond loopback, a short password can neither be set nor used', async () => {
  await using own = await startCluster(1);
  const [{ url }] = own.members;
  await post(url, 'auth/user/add', { name: 'root', password: 'undefined' });
  await post(url, 'auth/user/grant', { user: 'root', role: 'root' });
  using _ = asIfFrom('10.0.0.9');
  const remotely = (path, body) => post(url, path, body, { agent: false });
  const refusal = { status: 400, body: { message: expect.stringContaining('16 characters') } };
  expect(await remotely('auth/user/add', { name: 'app', password: '' })).toMatchObject(refusal);
  expect(await remotely('auth/user/changepw', { name: 'root', password: 'x' })).toMatchObject(refusal);
  const app = { name: 'app', password: 'p'.repeat(16) };
  await remotely('auth/user/add', app);
  await remotely('auth/enable', {});
  expect(await remotely('auth/authenticate', { name: 'root', password: 'undefined' })).toMatchObject(refusal);
  expect((await remotely('auth/authenticate', app)).status).toBe(200);
});

function asIfFrom(address: string) {
  return vi.spyOn(Authenticator.prototype, 'peerOf').mockReturnValue({ address, certificate: undefined });
}
