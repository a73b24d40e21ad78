import { copyFileSync } from 'node:fs';
import { basename } from 'node:path';
import { type Config, createNode } from '@raft/config';
import type { NewMember } from '@raft/core';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { type CertificateRequest, OpensslFiles } from '../../../tooling/vitest/openssl.ts';
import { type Line, recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { Sum } from '../../../tooling/vitest/sum.ts';
import { certificateFiles } from './support/certificates.js';
import type { SumNode } from './support/cluster.js';
import { besideOthers } from './support/environment.js';
import { temporaryDirectory } from './support/files.js';
import { outcomeOf } from './support/outcome.js';

/** A node over TCP, and where it listens. */
async function started(
  type: 'grpc' | 'tcp',
  id: string,
  own: Partial<Config>,
): Promise<{ node: SumNode; member: NewMember; lines: Line[] }> {
  const lines: Line[] = [];
  const node: SumNode = await createNode(
    {
      node_id: id,
      bind_addr: '127.0.0.1',
      bind_port: 0,
      autopilot: { stabilization_time: 0 },
      transport: { type },
      storage: { type: 'memory' },
      ...own,
    },
    { env: besideOthers, stateMachine: new Sum(), logger: recordingLogger(lines) },
  );
  onTestFinished(() => node.stop({ graceful: false }));
  await node.start();
  const { port } = lines.find(({ message }) => message === 'started')!.fields;
  return { node, lines, member: { id, address: '127.0.0.1', port: Number(port) } };
}

/** A cluster of one that may grow: it has bootstrapped with `peers`, and now runs with `join`. */
async function first(type: 'grpc' | 'tcp', id: string, own: Partial<Config>): ReturnType<typeof started> {
  const [port] = await freePorts(1);
  const settings = { ...own, bind_port: port, storage: { path: temporaryDirectory() } };
  const alone = await started(type, id, { ...settings, peers: [{ id, address: '127.0.0.1', port }] });
  await alone.node.barrier();
  await alone.node.stop();
  return started(type, id, { ...settings, join: [`127.0.0.1:${port}`] });
}

it.each(['grpc', 'tcp'] as const)(
  '%s: nodes with enable_mtls talk to each other, and to nobody without a certificate of theirs',
  async (type) => {
    const { node } = await first(type, 'a', { security: { enable_mtls: true, ...(await certificateFiles('a')) } });
    const b = await started(type, 'b', { security: { enable_mtls: true, ...(await certificateFiles('b')) } });
    await node.addNode(b.member.id, b.member.address, b.member.port);
    expect((await b.node.session().apply(5)).value).toBe(5);
    const stranger = await started(type, 'c', {});
    expect(
      await outcomeOf(node.addNode('c', stranger.member.address, stranger.member.port, { timeoutMs: 1_500 })),
    ).not.toBe('done');
  },
  60_000,
);

describe('certificates of another authority', () => {
  const pki = new OpensslFiles();
  afterAll(() => pki.remove());
  const peers = [{ id: 'a', address: '127.0.0.1', port: 7000 }];
  let count = 0;

  function mutual(request: CertificateRequest) {
    const { certFile, keyFile, caFile } = pki.issue(`node-${count++}`, request);
    return { enable_mtls: true, cert_file: certFile, key_file: keyFile, ca_file: caFile };
  }

  it.each(['grpc', 'tcp'] as const)('%s: peer_names maps the names in certificates to node ids', async (type) => {
    const peer_names = ['{id}.raft.svc', 'spiffe://example.org/raft/{id}', '*.pool.svc'];
    const withName = (names: string) => ({ security: { ...mutual({ names }), peer_names } });
    const { node, member } = await first(type, 'a', withName('DNS:a.raft.svc'));
    for (const [id, names] of Object.entries({ b: 'URI:spiffe://example.org/raft/b', c: 'DNS:*.pool.svc' })) {
      const other = await started(type, id, withName(names));
      await node.addNode(id, other.member.address, other.member.port);
      expect((await other.node.session().apply(0)).value).toBe(0);
      expect(other.lines.filter(({ message }) => message.includes('certificate'))).toEqual([]);
    }

    // With the certificate of another id, a node is rejected both when it is dialled and when it dials.
    const wrong = await started(type, 'd', withName('DNS:b.raft.svc'));
    const added = node.addNode('d', wrong.member.address, wrong.member.port, { timeoutMs: 500 });
    expect(await outcomeOf(added)).not.toBe('done');
    const dialler = await started(type, 'e', { join: [`127.0.0.1:${member.port}`], ...withName('DNS:b.raft.svc') });
    await vi.waitFor(
      () => expect(JSON.stringify(dialler.lines)).toContain('its certificate is not valid for node e'),
      20_000,
    );
  });

  it('one that cannot work is logged at start and on rotation, and a single node still serves', async () => {
    const security = mutual({ names: 'DNS:a', usage: 'serverAuth' });
    const { node, lines } = await started('tcp', 'a', { peers, security });
    const errors = () => lines.filter(({ level }) => level === 'error').map(({ message }) => message);
    expect(errors()).toEqual([expect.stringContaining("lacks 'clientAuth'")]);
    expect((await node.session().apply(5)).value).toBe(5);
    const next = mutual({ names: 'DNS:a.raft.svc' });
    for (const file of ['cert_file', 'key_file'] as const) copyFileSync(next[file], security[file]);
    await node.reload();
    expect(errors()[1]).toContain('it is for a.raft.svc, but node a needs a.');
  });

  it('key_passphrase decrypts the keys of the node and of the admin API', async () => {
    const plain = mutual({ names: 'DNS:a' });
    const key_file = pki.write(
      'encrypted.key',
      pki.run(`pkcs8 -topk8 -in ${basename(plain.key_file)} -passout pass:hush`),
    );
    const create = (more: object) => {
      const admin_api = { bind_port: 0, tls: { cert_file: plain.cert_file, key_file } };
      const config = {
        node_id: 'a',
        storage: { type: 'memory' },
        admin_api,
        security: { ...plain, key_file, ...more },
      } as const;
      return createNode(config, { env: {}, stateMachine: new Sum(), logger: recordingLogger([]) });
    };
    await expect(create({})).rejects.toThrow('is encrypted');
    await (await create({ key_passphrase: 'hush' })).stop();
  });
});
