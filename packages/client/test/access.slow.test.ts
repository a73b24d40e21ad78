import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { adminApi } from '@raft/admin-http';
import {
  type AuditRecord,
  accessControl,
  createAuthority,
  issueCertificate,
  issueClientCertificate,
  tokenAuthenticator,
} from '@raft/security';
import { expect, it, vi } from 'vitest';
import { connect } from '../src/index.js';
import { Cluster, until } from './support/cluster.js';
import { TcpProxy } from './support/proxy.js';

const tokens = (['read', 'write'] as const).map((role) => ({ token: `${role}-token`, role, name: role }));

it('follows roles, audits writes, and ends a connection whose token is revoked', async () => {
  const audit: AuditRecord[] = [];
  const authenticator = tokenAuthenticator({ tokens });
  await using cluster = await Cluster.start(1, {
    access: accessControl({ authenticator, onAudit: (record) => audit.push(record) }),
  });
  const unauthenticated = { code: 'RAFT_UNAUTHENTICATED' };
  await expect(cluster.connect()).rejects.toMatchObject(unauthenticated);
  await expect(cluster.connect({ token: 'wrong' })).rejects.toMatchObject(unauthenticated);
  let token = 'write-token';
  const reader = await cluster.connect({ token: 'read-token' });
  const writer = await cluster.connect({ token });
  const rotating = await cluster.connect({ token: () => token });
  const watch = reader
    .watch('nothing')
    .next()
    .catch((error) => error);
  await expect(reader.apply(0)).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN', indeterminate: false });
  await writer.applyMany([1, 2]);
  expect((await reader.read('count')).value).toBe(2);
  expect(audit.slice(-2)).toMatchObject([
    { who: 'read', what: 'client apply (1 command)', result: 'RAFT_FORBIDDEN' },
    { who: 'write', what: 'client apply (2 commands)', result: 'ok', from: '127.0.0.1' },
  ]);
  token = 'new-token';
  authenticator.replace({ apiKey: token });
  await expect(writer.apply(3)).rejects.toMatchObject(unauthenticated);
  await rotating.apply(4);
  expect(await watch).toMatchObject(unauthenticated);
  expect(cluster.leader.journal.commands).toEqual([1, 2, 4]);
});

it('uses TLS and client certificates until they expire, and never follows a plain URL', async () => {
  const authority = await createAuthority({ keyBits: 2048 });
  const credentials = await issueCertificate({ authority, nodeId: 'n1', hosts: ['127.0.0.1'] });
  const { cert, key } = await issueClientCertificate({ authority, name: 'app', role: 'write' });
  const plain = await TcpProxy.start();
  const dialled = vi.fn(() => 1);
  plain.target = dialled;
  const admin = { tls: { credentials }, access: accessControl() };
  await using cluster = await Cluster.start(2, admin, { adminUrl: `http://${plain.address}` });
  const endpoints = cluster.follower.proxy.address;
  await expect(connect({ endpoints, tls: {} })).rejects.toThrow('set tls.ca');
  await expect(connect({ endpoints, tls: { ca: authority.cert, cert, key: 'key.pem' } })).rejects.toThrow('PEM text');
  await expect(connect({ endpoints, connectTimeoutMs: 500 })).rejects.toThrow('whether it needs tls');
  const remote = await cluster.connect({ endpoints, tls: { current: { ca: authority.cert, cert, key } } });
  expect((await remote.apply('secret')).value).toBe(1);
  expect(dialled).not.toHaveBeenCalled();
  plain.close();
  const [connection] = cluster.follower.proxy.clients;
  using _ = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 1e12);
  await expect(remote.read('count')).rejects.toThrow('certificate has expired');
  await until(() => expect(connection!.destroyed).toBe(true));
});

it('keeps serving a client with a token after the certificate that it also showed has expired', async () => {
  const authority = await createAuthority({ keyBits: 2048 });
  const credentials = await issueCertificate({ authority, nodeId: 'n1', hosts: ['127.0.0.1'] });
  const { cert, key } = await issueClientCertificate({ authority, name: 'app', role: 'read' });
  const access = accessControl({ authenticator: tokenAuthenticator({ tokens }) });
  await using cluster = await Cluster.start(1, { tls: { credentials }, access });
  const remote = await cluster.connect({ token: 'write-token', tls: { ca: authority.cert, cert, key } });
  using _ = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 1e12);
  await remote.apply('late');
  expect((await remote.read('count')).value).toBe(1);
});

it('notices a node of another cluster, among the endpoints or in place of a member', async () => {
  await using ours = await Cluster.start(1);
  await using theirs = await Cluster.start(1);
  const mismatch = { code: 'RAFT_CLUSTER_MISMATCH', fatal: false };
  const endpoints = [ours, theirs].map(({ leader }) => leader.proxy.address);
  await expect(connect({ endpoints })).rejects.toMatchObject(mismatch);
  await expect(ours.connect({ clusterId: 'orders' })).rejects.toMatchObject(mismatch);
  const remote = await ours.connect();
  ours.leader.proxy.target = theirs.leader.proxy.target;
  ours.leader.proxy.cut();
  await expect(remote.apply(1)).rejects.toMatchObject(mismatch);
  expect(theirs.leader.journal.commands).toEqual([]);
});

it('explains an older node, a wrong path and a server without WebSockets', async () => {
  await using cluster = await Cluster.start(1, { pathPrefix: '/ops' });
  const { node, proxy } = cluster.leader;
  await cluster.connect({ endpoints: proxy.address });
  await expect(connect({ endpoints: `${proxy.address}/consensus` })).rejects.toThrow('clients connect to /ops/client');
  const api = adminApi(node, { allowUnauthenticated: true });
  // Like the first release, it treats the handshake as an ordinary request.
  const server = createServer(async ({ url }, response) => {
    const answer =
      url === '/app/client' ? new Response('hello') : await api.fetch(new Request(`http://localhost${url}`));
    response.writeHead(answer.status, Object.fromEntries(answer.headers)).end(await answer.text());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await expect(connect({ endpoints: address })).rejects.toMatchObject({
    code: 'RAFT_UNSUPPORTED_VERSION',
    message: expect.stringContaining('upgrade it'),
  });
  await expect(connect({ endpoints: `${address}/consensus` })).rejects.toThrow('must pass the Upgrade header on');
  await expect(connect({ endpoints: `${address}/app` })).rejects.toThrow('not from an admin API');
  server.close();
  await api.close();
});

it.each([
  [{ endpoints: [] }, 'at least one node'],
  [{ endpoints: '8080' }, 'must be host:port'],
  [{ endpoints: 'ftp://127.0.0.1' }, 'must be host:port'],
  [{ endpoints: 'http://user:secret@127.0.0.1' }, /^an endpoint cannot contain credentials: set token$/],
  [{ endpoints: 'http://127.0.0.1', tls: {} }, 'no endpoint uses it'],
  [{ endpoints: '127.0.0.1', token: 'a\nb' }, 'the token'],
  [{ endpoints: '127.0.0.1', applyTimeoutMs: 0 }, 'applyTimeoutMs'],
])('rejects the options %j', async (options, message) => {
  await expect(connect(options)).rejects.toThrow(message);
});
