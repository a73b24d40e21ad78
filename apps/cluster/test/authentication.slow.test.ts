import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { run as raft } from '@raft/cli';
import {
  createAuthority,
  issueCertificate,
  issueClientCertificate,
  revokeCertificates,
  writeCertificateFiles,
} from '@raft/security';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { endAll, run } from './programs.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-authentication-'));
const [port, adminPort] = await freePorts(2);
const authority = await createAuthority({ keyBits: 2048 });
const [certFile, keyFile, caFile, crlFile, configFile] = ['a.crt', 'a.key', 'ca.crt', 'ca.crl', 'a.json'].map((name) =>
  join(folder, name),
);
const [admin, reader, alice] = ['admin', 'reader', 'alice'].map((name) => ({
  headers: { authorization: `Bearer token-of-${name}` },
}));
let node;

function configure(tokens: Record<string, string>, enabled = true) {
  const admin_api = {
    enabled,
    bind_port: adminPort,
    enable_auth: true,
    tokens: Object.entries(tokens).map(([name, role]) => ({ name, role, token: `token-of-${name}` })),
    tls: { cert_file: certFile, key_file: keyFile, ca_file: caFile, crl_file: crlFile },
  };
  const parts = { peers: ['a=memory:1'], transport: { type: 'memory' }, storage: { type: 'memory' } };
  writeFileSync(configFile, JSON.stringify({ http: { port }, consensus: { node_id: 'a', ...parts, admin_api } }));
}

const open = (line: string, credentials = {}, body?: unknown) =>
  new Promise((resolve, reject) => {
    const [method, path] = line.split(' ');
    const options = { host: '127.0.0.1', port, method, path, ca: authority.cert, agent: false, ...credentials };
    request(options, resolve).on('error', reject).end(JSON.stringify(body));
  });

async function ask(line: string, credentials?: object, body?: unknown) {
  const response = await open(line, credentials, body);
  return { status: response.statusCode, text: await text(response) };
}

const statusOf = async (...args: Parameters<typeof ask>) => (await ask(...args)).status;

beforeAll(async () => {
  await writeCertificateFiles(
    { certFile, keyFile, caFile },
    await issueCertificate({ authority, nodeId: 'a', hosts: ['127.0.0.1'] }),
  );
  writeFileSync(crlFile, revokeCertificates({ authority }).crl);
  configure({ admin: 'admin', reader: 'read', alice: 'user' });
  node = run('node', [configFile]);
  await node.prints(/"serving"/);
  expect(await statusOf('PUT /kv/b/x', admin, 'hunter2')).toBe(201);
  const env = { RAFT_ENDPOINT: `127.0.0.1:${adminPort}`, RAFT_CACERT: caFile, RAFT_TOKEN: 'token-of-admin' };
  for (const line of ['role add team-a --write a/', 'user add alice --role team-a']) {
    let notes = '';
    const io = { out() {}, note: (more) => (notes += more), progress() {}, env, signal: new AbortController().signal };
    expect(await raft([...line.split(' '), '--yes'], io), notes).toBe(0);
  }
}, 120_000);

afterAll(async () => {
  await endAll();
  rmSync(folder, { recursive: true });
});

it('only /healthz is open without credentials', async () => {
  const lines = [
    'GET /kv',
    'POST /kv',
    'GET /kv/b/x',
    'PUT /kv/b/x',
    'DELETE /kv/b/x',
    'GET /watch?prefix=',
    'GET /leases/1',
  ];
  for (const line of [...lines, 'GET /status', 'GET /status/hash', 'GET /healthz/../kv']) {
    expect(await statusOf(line), line).toBe(401);
  }
  expect(await statusOf('GET /kv/b/x', { headers: { authorization: 'Bearer wrong' } })).toBe(401);
  expect(await statusOf('GET /healthz')).toBe(200);
});

it('tokens and certificates have their roles, and writes are audited without values', async () => {
  const { cert, key } = await issueClientCertificate({ authority, name: 'bob', role: 'write' });
  expect([await statusOf('GET /kv/b/x', reader), await statusOf('DELETE /kv/b/x', reader)]).toEqual([200, 403]);
  expect(await statusOf('PUT /kv/b/y?ttlMs=60000', { cert, key }, 'hunter2')).toBe(201);
  await node.prints(/audit: client:bob .*PUT \/kv: .*b\/y/);
  expect(node.output).not.toContain('hunter2');
});

it('a user reaches only its keys', async () => {
  expect([await statusOf('PUT /kv/a/x', alice, 1), await statusOf('GET /kv?prefix=a/', alice)]).toEqual([201, 200]);
  await ask('PUT /kv/b/z?ttlMs=60000', admin, 1);
  const { lease } = JSON.parse((await ask('GET /kv/b/z', admin)).text);
  const outside = [
    'GET /kv/b/x',
    'GET /kv',
    'DELETE /kv/b/x',
    `GET /leases/${lease}`,
    'GET /status',
    'GET /status/hash',
  ];
  for (const line of outside) expect(await statusOf(line, alice), line).toBe(403);
  expect(await statusOf('PUT /kv/b/x?ttlMs=1', alice, 1)).toBe(403);
  const bulk = await ask(
    'POST /kv',
    alice,
    ['a/y', 'b/x'].map((key) => ({ key, value: 1 })),
  );
  expect([bulk.status, JSON.parse(bulk.text).written]).toEqual([403, 1]);
  for (const query of ['prefix=b/&initial=true', 'prefix=&from=1']) {
    const { text } = await ask(`GET /watch?${query}`, alice);
    expect([text.includes('RAFT_FORBIDDEN'), text.includes('hunter2')]).toEqual([true, false]);
  }
  expect((await ask('GET /kv/b/x', admin)).text).toContain('hunter2');
});

it('an open watch ends when its token is removed', async () => {
  const revoked = await open('GET /watch?prefix=a/', reader);
  const kept = await open('GET /watch?prefix=a/', alice);
  configure({ admin: 'admin', alice: 'user' });
  await node.prints(/"applied":\["admin_api.tokens"\]/);
  await ask('PUT /kv/a/later', admin, 1);
  const rest = await text(revoked);
  expect([rest.includes('RAFT_UNAUTHENTICATED'), rest.includes('a/later')]).toEqual([true, false]);
  expect(await kept.some((chunk) => chunk.includes('a/later'))).toBe(true);
}, 30_000);

it('a revoked certificate loses its open watch, and cannot resume its session', async () => {
  const { cert, key } = await issueClientCertificate({ authority, name: 'carol', role: 'write' });
  const carol = { cert, key, agent: new Agent() };
  expect(await statusOf('PUT /kv/c', carol, 1)).toBe(201);
  const watch = text(await open('GET /watch?prefix=c', carol));
  writeFileSync(crlFile, revokeCertificates({ authority, certs: [cert] }).crl);
  await expect(watch).rejects.toThrow('aborted');
  expect(await statusOf('PUT /kv/c', carol, 2)).toBe(401);
}, 30_000);

it('does not start with authentication that it cannot enforce', async () => {
  await node.kill();
  configure({ admin: 'admin' }, false);
  await expect(run('node', [configFile]).succeeds()).rejects.toThrow('set admin_api.enabled to true');
}, 30_000);
