import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { credentials, status } from '@grpc/grpc-js';
import type { TlsCredentials } from '@raft/core';
import { createAuthority, issueCertificate } from '@raft/security';
import { RecordingLogger, TestNode } from '@raft/testing/internal';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { grpcTransport } from '../src/index.js';
import { caller, ForeignClient, questions } from './support/foreign-client.js';

// Key generation can be slow.
vi.setConfig({ hookTimeout: 120_000 });

const lacksOpenssl = spawnSync('openssl', ['version']).status !== 0 && process.env.RAFT_REQUIRE_SERVICES !== '1';
const request = { term: 7, pre_vote: true, last_index: 3, last_term: 2 };

const logger = new RecordingLogger();
const clients: ForeignClient[] = [];
let authority: { readonly cert: string; readonly key: string };
let node: TestNode;

beforeAll(async () => {
  authority = await createAuthority({ keyBits: 2048 });
  const tls = { credentials: await issueCertificate({ authority, nodeId: 'node' }) };
  const transport = grpcTransport({ host: '127.0.0.1', port: 0, tls });
  node = new TestNode({ clusterId: 'test', nodeId: 'node', incarnation: 'data' }, transport, { logger });
  await node.start();
});

afterAll(async () => {
  for (const client of clients) client.close();
  await node.stop();
});

/** A client that verifies the node by the name in its certificate. */
function clientWith({ cert, key }: Pick<TlsCredentials, 'cert' | 'key'>): ForeignClient {
  const channel = credentials.createSsl(Buffer.from(authority.cert), Buffer.from(key), Buffer.from(cert));
  const client = new ForeignClient(node.transport.address(), channel, { 'grpc.ssl_target_name_override': 'node' });
  clients.push(client);
  return client;
}

/** A client-only certificate, as issued to people and programs. */
function certificateOfPerson(name: string): { cert: string; key: string } {
  const folder = mkdtempSync(join(tmpdir(), 'raft-person-'));
  try {
    const file = (suffix: string) => join(folder, suffix);
    writeFileSync(file('ca.crt'), authority.cert);
    writeFileSync(file('ca.key'), authority.key);
    const signer = ['-CA', file('ca.crt'), '-CAkey', file('ca.key')];
    const subject = ['-subj', `/CN=${name}`, '-addext', 'extendedKeyUsage=clientAuth'];
    const made = ['-newkey', 'rsa:2048', '-nodes', '-keyout', file('own.key'), '-out', file('own.crt')];
    execFileSync('openssl', ['req', '-x509', ...signer, ...subject, ...made], { stdio: 'ignore' });
    return { cert: readFileSync(file('own.crt'), 'utf8'), key: readFileSync(file('own.key'), 'utf8') };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Neither a call nor a stream of the client gets a message through. */
async function isRefused(client: ForeignClient, nodeId: string): Promise<void> {
  const before = node.received.length;
  const named = { ...caller, node_id: nodeId };
  await expect(client.call('RequestVote', { caller: named, request })).rejects.toMatchObject({
    code: status.UNAUTHENTICATED,
  });
  const stream = client.connect();
  stream.on('error', () => {});
  stream.write({ handshake: named });
  const [reply] = await once(stream, 'data');
  expect(reply).toMatchObject({ handshake_reply: { refusal: { reason: 'REFUSAL_REASON_AUTHENTICATION' } } });
  expect(node.received).toHaveLength(before);
}

it('a client with a certificate makes calls under its own name, and under no other', async () => {
  const client = clientWith(await issueCertificate({ authority, nodeId: 'foreign' }));
  const answered = client.call('RequestVote', { caller, request });
  expect(await questions(node, 1)).toMatchObject([{ from: { id: 'foreign' }, message: { type: 'voteRequest' } }]);
  node.transport.send('foreign', { type: 'voteResponse', term: 7, preVote: true, granted: true });
  expect(await answered).toMatchObject({ granted: true });
  await isRefused(client, 'another');
});

it.skipIf(lacksOpenssl)('a client-only certificate cannot act as a node (skipped without openssl)', () =>
  isRefused(clientWith(certificateOfPerson('alice')), 'alice'),
);
