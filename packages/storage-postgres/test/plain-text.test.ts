import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { TLSSocket } from 'node:tls';
import { createAuthority, issueCertificate } from '@raft/security';
import { postgresStorage } from '@raft/storage-postgres';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';

afterEach(() => void vi.unstubAllEnvs());

/** It leads to this machine, but is no loopback address. */
const exposed = '0.0.0.0';
const tlsRequestBytes = 8;

/** Opens a store at a server that hangs up at a login. Returns how the login has arrived, if it has, and the error. */
async function logIn(dsnAt: (port: number) => string, credentials?: { cert: string; key: string }) {
  let login: 'none' | 'plain' | 'tls' = 'none';
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.once('data', (bytes) => {
      if (bytes.length !== tlsRequestBytes) login = 'plain';
      if (login === 'plain' || credentials === undefined) return void socket.end('N');
      socket.write('S');
      const secure = new TLSSocket(socket, { isServer: true, ...credentials }).on('error', () => {});
      secure.once('data', () => {
        login = 'tls';
        secure.destroy();
      });
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const store = postgresStorage({ dsn: dsnAt((server.address() as AddressInfo).port), schema: 'n' });
  const message = await store.open().catch(String);
  return { login, message };
}

it.each([
  [`postgres://raft:secret@${exposed}:PORT/raft`, {}],
  [`postgres://raft:secret@${exposed}:PORT/raft`, { PGSSLMODE: '' }],
  [`postgres://raft:secret@${exposed}:PORT/raft?uselibpqcompat=true`, {}],
  [`postgres://raft:secret@localhost:PORT/raft?host=${exposed}`, {}],
  ['postgres://raft:secret@/raft?port=PORT', { PGHOST: exposed }],
])('%s with %j does not log in without TLS, and names the setting', async (dsn, env) => {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  expect(await logIn((port) => dsn.replace('PORT', String(port)))).toEqual({
    login: 'none',
    message: expect.stringContaining('sslmode=disable'),
  });
});

it.each([
  ['127.0.0.1', '', ''],
  [exposed, '?sslmode=disable', ''],
  [exposed, '', 'disable'],
])('%s%s with PGSSLMODE=%s logs in without TLS', async (host, query, mode) => {
  vi.stubEnv('PGSSLMODE', mode);
  expect((await logIn((port) => `postgres://raft:secret@${host}:${port}/raft${query}`)).login).toBe('plain');
});

it('beyond loopback, the certificate must be trusted and name the host', async () => {
  const authority = await createAuthority();
  const serving = (host: string) => issueCertificate({ authority, nodeId: 'db', hosts: [host] });
  const dsnAt = (port: number): string => `postgres://raft:secret@${exposed}:${port}/raft`;
  expect(await logIn(dsnAt, await serving(exposed))).toEqual({
    login: 'none',
    message: expect.stringContaining('sslrootcert'),
  });
  const file = join(newFolder(), 'the ca.pem');
  writeFileSync(file, authority.cert);
  vi.stubEnv('PGSSLROOTCERT', file);
  expect((await logIn(dsnAt, await serving('db.example'))).login).toBe('none');
  expect((await logIn(dsnAt, await serving(exposed))).login).toBe('tls');
});

it('PGSSLROOTCERT=system names no file, and trusts no private CA', async () => {
  const credentials = await issueCertificate({ authority: await createAuthority(), nodeId: 'db', hosts: [exposed] });
  vi.stubEnv('PGSSLROOTCERT', 'system');
  expect(await logIn((port) => `postgres://raft:secret@${exposed}:${port}/raft`, credentials)).toEqual({
    login: 'none',
    message: expect.stringContaining('self-signed certificate'),
  });
});

it.each([
  ['', 'no-verify'],
  ['?ssl=no-verify', ''],
])('a DSN%s with PGSSLMODE=%s skips the verification also beside the file of a variable', async (query, mode) => {
  const credentials = await issueCertificate({ authority: await createAuthority(), nodeId: 'db', hosts: [exposed] });
  const file = join(newFolder(), 'other-ca.pem');
  writeFileSync(file, (await createAuthority()).cert);
  vi.stubEnv('PGSSLROOTCERT', file);
  vi.stubEnv('PGSSLMODE', mode);
  const { login } = await logIn((port) => `postgres://raft:secret@${exposed}:${port}/raft${query}`, credentials);
  expect(login).toBe('tls');
});
