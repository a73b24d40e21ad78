import { writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { createNode } from '@raft/config';
import { KvStateMachine } from '@raft/kv';
import { createAuthority, issueCertificate } from '@raft/security';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { fileWith } from './support/files.js';

const authority = await createAuthority({ keyBits: 2_048 });

/** A certificate for 90 days. */
const withDaysLeft = (days) =>
  issueCertificate({
    authority,
    nodeId: 'a',
    hosts: ['127.0.0.1'],
    days: 90,
    notBefore: new Date(Date.now() - (90 - days) * 86_400_000),
  });
const [fresh, ending, expired] = await Promise.all([89, 1, -1].map(withDaysLeft));

/** A member whose listener `key` has this certificate, and whose other one has a fresh one. */
async function serving(key, credentials) {
  const [adminPort, etcdPort] = await freePorts(2);
  const filesOf = ({ cert, key }) => ({ cert_file: fileWith(cert), key_file: fileWith(key) });
  const tls = { admin_api: filesOf(fresh), etcd_api: filesOf(fresh), [key]: filesOf(credentials) };
  const lines = [];
  const node = await createNode(
    {
      node_id: 'a',
      peers: [{ id: 'a', address: 'memory', port: 1 }],
      transport: { type: 'memory' },
      storage: { type: 'memory' },
      admin_api: { bind_port: adminPort, tls: tls.admin_api },
      etcd_api: { enabled: true, bind_port: etcdPort, tls: tls.etcd_api },
    },
    { env: {}, stateMachine: new KvStateMachine(), logger: recordingLogger(lines) },
  );
  onTestFinished(() => node.stop({ graceful: false }));
  await node.start();
  return {
    node,
    lines,
    check: async () => (await node.healthCheck()).checks.find(({ name }) => name === 'certificates'),
    // Like the probes of Kubernetes, it does not verify the certificate.
    probe: (path) =>
      new Promise((resolve, reject) => {
        const url = `https://127.0.0.1:${adminPort}/consensus/${path}`;
        get(url, { rejectUnauthorized: false }, (response) => resolve(response.resume().statusCode)).on(
          'error',
          reject,
        );
      }),
    replaceBy(next) {
      writeFileSync(tls[key].cert_file, next.cert);
      writeFileSync(tls[key].key_file, next.key);
    },
  };
}

const listeners = [
  ['the admin API', 'admin_api'],
  ['the etcd API', 'etcd_api'],
];

it.each(listeners)('health, metrics and the log follow the certificate of %s through a rotation', async (name, key) => {
  const { node, lines, check, replaceBy } = await serving(key, fresh);
  expect(await check()).toMatchObject({ level: 'healthy', message: expect.stringContaining(name) });

  replaceBy(ending);
  const message = expect.stringContaining(`the certificate of ${name} is valid for 23 more hours`);
  await expect.poll(check).toMatchObject({ level: 'degraded', message });
  expect((await node.metrics()).body).toMatch(/^raft_health_status\{.*"certificates".*\} 1$/m);
  expect(lines).toContainEqual(expect.objectContaining({ level: 'warn', message }));

  replaceBy(fresh);
  await expect.poll(check).toMatchObject({ level: 'healthy' });
});

it.each(listeners)('a member stays ready although the certificate of %s has expired', async (name, key) => {
  const { check, probe } = await serving(key, expired);
  const message = expect.stringContaining(`${name} expired on`);
  await expect.poll(check).toMatchObject({ level: 'degraded', message });
  await expect.poll(() => probe('readyz')).toBe(200);
  expect(await probe('livez')).toBe(200);
});
