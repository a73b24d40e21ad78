import { once } from 'node:events';
import { readFileSync, renameSync } from 'node:fs';
import { request } from 'node:https';
import { connect, createServer } from 'node:tls';
import { createNode, loadConfig } from '@raft/config';
import { KvStateMachine } from '@raft/kv';
import { expect, it, onTestFinished, vi } from 'vitest';
import { type Line, recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { certificateFiles, listFile, operatorCertificate } from './support/certificates.js';
import { fileWith } from './support/files.js';
import { pemsIn, securedMember } from './support/secured-member.js';

vi.setConfig({ testTimeout: 60_000 });

/** Starts a node with TLS on all three ports, and resolves with the URLs of the two for clients. */
async function start({ security = {}, admin = {}, etcd = {}, type = 'tcp', others = [] }) {
  const tls = await certificateFiles('a');
  const lines: Line[] = [];
  const config = {
    node_id: 'a',
    bind_addr: '127.0.0.1',
    bind_port: 0,
    peers: [{ id: 'a', address: '127.0.0.1', port: 1 }, ...others],
    transport: { type },
    storage: { type: 'memory' },
    security: { enable_mtls: true, ...tls, ...security },
    admin_api: { bind_port: 0, enable_auth: true, tls: { ...tls, ...admin } },
    etcd_api: { enabled: true, bind_port: 0, tls: { ...tls, ...etcd } },
  };
  const node = await createNode(config, {
    env: {},
    stateMachine: new KvStateMachine(),
    logger: recordingLogger(lines),
  });
  onTestFinished(() => node.stop({ graceful: false }));
  await node.start();
  const [adminUrl, etcdUrl] = lines
    .filter(({ message }) => message.startsWith('serving'))
    .map(({ fields }) => fields.url);
  return [`${adminUrl}/status`, `${etcdUrl}/version`];
}

async function acceptsOperator(url: string): Promise<boolean> {
  const options = { ...(await operatorCertificate()), agent: false };
  return new Promise((resolve) => {
    const sent = request(url, options, (response) => resolve(response.resume().statusCode === 200));
    sent.on('error', () => resolve(false)).end();
  });
}

it('each port has its own list, or else that of security', async () => {
  const empty = { crl_file: await listFile() };
  const revoking = { crl_file: await listFile((await operatorCertificate()).cert) };
  const accepted = async (lists: object) => Promise.all((await start(lists)).map(acceptsOperator));
  expect(await accepted({ security: revoking, admin: empty })).toEqual([true, false]);
  expect(await accepted({ security: revoking, etcd: empty })).toEqual([false, true]);
  expect(await accepted({ admin: revoking, etcd: revoking })).toEqual([false, false]);
});

it.each(['grpc', 'tcp'])('%s: a node sends nothing to a peer that it has dialled, if that is revoked', async (type) => {
  const { cert_file, key_file } = await certificateFiles('b');
  const [cert, key] = [cert_file, key_file].map((file) => readFileSync(file, 'utf8'));
  async function firstEventWith(crl_file: string): Promise<string> {
    const peer = createServer({ cert, key, ALPNProtocols: ['h2'] });
    onTestFinished(() => void peer.close());
    const event = new Promise<string>((resolve) => {
      peer.on('tlsClientError', () => resolve('closed'));
      peer.on('secureConnection', (socket) => {
        socket.on('error', () => {}).on('close', () => resolve('closed'));
        socket.on('data', () => {
          resolve('data');
          socket.destroy();
        });
      });
    });
    await once(peer.listen(0, '127.0.0.1'), 'listening');
    await start({
      type,
      security: { crl_file },
      others: [{ id: 'b', address: '127.0.0.1', port: peer.address().port }],
    });
    return event;
  }
  expect([await firstEventWith(await listFile()), await firstEventWith(await listFile(cert))]).toEqual([
    'data',
    'closed',
  ]);
});

it.each(['the start', 'a change of the files'])(
  'after %s, no port lets a resumed session or a renegotiation get past its check',
  async (event) => {
    const pems = await memberFiles();
    const { node, ports, replace } = await securedMember(pems);
    if (event === 'a change of the files') {
      replace({ cert: pems.cert + pems.ca });
      await node.reload();
    }
    for (const port of Object.values(ports)) {
      const options = { host: '127.0.0.1', port, maxVersion: 'TLSv1.2', ...pems };
      const first = connect(options).resume();
      await once(first, 'secureConnect');
      const second = connect({ ...options, session: first.getSession() });
      await once(second, 'secureConnect');
      expect(second.isSessionReused()).toBe(false);
      const renegotiation = new Promise((resolve) => {
        first.on('error', () => {}).on('close', () => resolve('refused'));
        // On Node 26 the write stays pending when the server ends the connection, so the socket does not close.
        first.on('end', () => resolve('refused'));
        first.renegotiate({}, () => resolve('done'));
        // The handshake starts with the next write.
        first.write('G');
      });
      expect(await renegotiation).toBe('refused');
      for (const socket of [first, second]) socket.destroy();
    }
  },
);

async function memberFiles() {
  const { cert_file: certFile, key_file: keyFile, ca_file: caFile } = await certificateFiles('a');
  return pemsIn({ certFile, keyFile, caFile });
}

it.each([
  ['security', "this node's certificate"],
  ['admin', 'the certificate of the admin API'],
  ['etcd', 'the certificate of the etcd API'],
])('a member is degraded while the list of %s revokes its own certificate', async (port, name) => {
  const pems = await memberFiles();
  const crl_file = await listFile(pems.cert);
  const { node, check } = await securedMember(pems, { [port]: { crl_file } });
  expect(await check()).toMatchObject({ level: 'degraded', message: expect.stringContaining(`${name} is revoked`) });
  renameSync(await listFile(), crl_file);
  await node.reload();
  await expect.poll(check).toMatchObject({ level: 'healthy' });
});

it.each(['crl_file', 'ca_file'])('each rejected edit of %s is logged once for all ports', async (key) => {
  const { config, logged, check } = await securedMember(await memberFiles(), {
    security: { crl_file: await listFile() },
  });
  const file = config.security[key];
  const usable = fileWith(readFileSync(file));
  for (const edits of [1, 2]) {
    renameSync(fileWith(`<html>${edits}</html>`), file);
    await expect.poll(() => logged('error')).toHaveLength(edits);
  }
  renameSync(usable, file);
  await expect.poll(check).toMatchObject({ level: 'healthy' });
  expect(logged('error')).toEqual(Array(2).fill(logged('error')[0]));
});

it('a reload that has met only a half-renewed certificate leaves no check degraded afterwards', async () => {
  const pems = await memberFiles();
  const { node, replace, check } = await securedMember(pems);
  replace({ key: (await operatorCertificate()).key });
  await expect(node.reload()).rejects.toThrow('does not belong');
  replace(pems);
  await expect.poll(check).toMatchObject({ level: 'healthy' });
  expect(node.health().checks.map(({ name }) => name)).not.toContain('config-reload');
});

it.each(['security', 'admin', 'etcd'])('an unusable list of %s stops the start', async (port) => {
  const crl_file = fileWith('not a list');
  await expect(start({ [port]: { crl_file } })).rejects.toThrow(`${crl_file} cannot be used as a revocation list`);
});

const pair = { cert_file: 'a.crt', key_file: 'a.key', crl_file: 'ca.crl' };

it.each([
  ['security.crl_file', { security: { crl_file: 'ca.crl' } }],
  ['security.crl_file', { security: { enable_tls: true, ...pair } }],
  ['security.crl_file', { security: { enable_mtls: true, skip_verify: true, ca_file: 'ca.crt', ...pair } }],
  ['admin_api.tls.crl_file', { admin_api: { tls: pair } }],
  ['etcd_api.tls.crl_file', { etcd_api: { tls: pair } }],
])('%s is rejected where it would revoke nothing', async (key, settings) => {
  await expect(loadConfig({ node_id: 'a', ...settings }, { env: {} })).rejects.toThrow(
    new RegExp(`${key}.*be left out`, 's'),
  );
});
