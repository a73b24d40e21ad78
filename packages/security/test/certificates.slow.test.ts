import { execFileSync, spawnSync } from 'node:child_process';
import { generateKeyPairSync, X509Certificate } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  createAuthority,
  inspectCertificates,
  issueCertificate,
  issueClientCertificate,
  renewCertificate,
} from '@raft/security';
import { describe, expect, it, vi } from 'vitest';
import { roleOfCertificate } from '../src/access/certificate-role.js';
import { issueTo } from '../src/certificates/issue.js';
import { sharedAuthority, sharedNode } from './support/authority.js';
import { temporaryDirectory } from './support/directory.js';
import { handshake } from './support/handshake.js';

// Key generation can be slow.
vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const day = 24 * 60 * 60 * 1000;
const lacksOpenssl = spawnSync('openssl', ['version']).status !== 0 && process.env.RAFT_REQUIRE_SERVICES !== '1';

/** A certificate as `openssl` made it, with a key that is not RSA. */
function ellipticAuthority(): { cert: string; key: string } {
  const key = generateKeyPairSync('ec', {
    namedCurve: 'prime256v1',
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  }).privateKey;
  const file = join(temporaryDirectory(), 'ec.key');
  writeFileSync(file, key);
  const command = ['req', '-x509', '-new', '-key', file, '-subj', '/CN=Elliptic', '-days', '30'];
  return { cert: execFileSync('openssl', command, { encoding: 'utf8' }), key };
}

describe('an authority', () => {
  it('is self-signed and valid for ten years', async () => {
    const { cert, key } = await sharedAuthority();
    const [details] = inspectCertificates(cert);
    expect(details).toMatchObject({
      subject: 'CN=Raft authority',
      issuer: 'CN=Raft authority',
      nodeId: undefined,
      isAuthority: true,
      keyType: 'RSA 2048',
    });
    expect(details?.daysLeft).toBeGreaterThanOrEqual(3649);
    expect(new X509Certificate(cert).verify(new X509Certificate(cert).publicKey)).toBe(true);
    expect(key).toMatch(/^-----BEGIN PRIVATE KEY-----\n/);
  });

  it('is rejected with a list of all invalid options', async () => {
    await expect(createAuthority({ name: ' ', days: 0, keyBits: 1024 as 2048 })).rejects.toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
      details: {
        problems: [
          'days: must be more than 0 and at most 36500, not 0',
          'keyBits: must be one of 2048, 3072, 4096, not 1024',
          'name: must not be empty',
        ],
      },
    });
  });
});

describe('the certificate of a node', () => {
  it('is valid when the name of its authority is not ASCII', async () => {
    const authority = await createAuthority({ name: 'Łódź 東京', keyBits: 2048 });
    const node = await issueCertificate({ authority, nodeId: 'node-1' });
    expect(inspectCertificates(node.cert)).toMatchObject([{ issuer: 'CN=Łódź 東京' }]);
    await handshake(node, node, 'node-1');
  });

  it('names the node and its hosts', async () => {
    const authority = await sharedAuthority();
    const hosts = ['db.example', '*.raft.svc', '10.0.0.1', '::1', 'node_1'];
    const { cert, ca } = await issueCertificate({ authority, nodeId: 'node_1', hosts, days: 30 });
    expect(ca).toBe(authority.cert);
    const [details] = inspectCertificates(cert);
    expect(details).toMatchObject({
      subject: 'CN=node_1',
      nodeId: 'node_1',
      role: undefined,
      hosts: ['node_1', 'db.example', '*.raft.svc', '10.0.0.1', '0:0:0:0:0:0:0:1'],
      issuer: 'CN=Raft authority',
      isAuthority: false,
      daysLeft: 29,
    });
    expect(details?.fingerprint).toMatch(/^(?:[0-9A-F]{2}:){31}[0-9A-F]{2}$/);
  });

  it('is accepted at both ends of a connection', async () => {
    const authority = await sharedAuthority();
    // The longest id, beyond the 64 characters that X.520 foresees for a common name.
    const nodeId = `${'n'.repeat(63)}.${'o'.repeat(64)}`;
    const client = await issueCertificate({ authority, nodeId });
    const seen = await handshake(await sharedNode(), client, 'node-1');
    expect(seen.server.subject.CN).toBe('node-1');
    expect(seen.client.subject.CN).toBe(nodeId);
  });

  it('is rejected under another name', async () => {
    const credentials = await sharedNode();
    await expect(handshake(credentials, credentials, 'node-2')).rejects.toMatchObject({
      code: 'ERR_TLS_CERT_ALTNAME_INVALID',
    });
  });

  it('expires no later than its authority', async () => {
    const authority = await createAuthority({ days: 10, keyBits: 2048 });
    const { cert } = await issueCertificate({ authority, nodeId: 'node-1' });
    expect(new X509Certificate(cert).validTo).toBe(new X509Certificate(authority.cert).validTo);
  });

  it('can begin at another time, also in the past', async () => {
    const notBefore = new Date(Date.now() - 3 * day).toTemporalInstant();
    const { cert } = await issueCertificate({ authority: await sharedAuthority(), nodeId: 'a', days: 1, notBefore });
    expect(inspectCertificates(cert)[0]?.daysLeft).toBe(-3);
  });

  it.skipIf(lacksOpenssl)('satisfies the strict checks of openssl (skipped without it)', async () => {
    const authority = await sharedAuthority();
    const { cert } = await sharedNode();
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'ca.crt'), authority.cert);
    writeFileSync(join(directory, 'node.crt'), cert);
    const command = ['verify', '-x509_strict', '-purpose', 'sslserver', '-CAfile', 'ca.crt', 'node.crt'];
    expect(execFileSync('openssl', command, { cwd: directory, encoding: 'utf8' })).toBe('node.crt: OK\n');
  });

  it('is rejected with a list of all invalid options', async () => {
    const authority = await sharedAuthority();
    const options = { authority, nodeId: 'node 1', hosts: ['a:7000', 'ok', 'https://a', '1.2.3.4'], days: Number.NaN };
    await expect(issueCertificate(options)).rejects.toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
      details: {
        problems: [
          'nodeId: must be 1 to 128 of A-Z a-z 0-9 . _ -, not "node 1"',
          'hosts: must be DNS names or IP addresses, without a port, not "a:7000"',
          'hosts: must be DNS names or IP addresses, without a port, not "https://a"',
          'days: must be more than 0 and at most 36500, not NaN',
        ],
      },
    });
  });
});

describe('an authority that cannot sign', () => {
  const nodeId = 'node-1';

  it('is rejected when it is a node certificate', async () => {
    await expect(issueCertificate({ authority: await sharedNode(), nodeId })).rejects.toThrow('not a CA certificate');
  });

  it('is rejected when the key does not match', async () => {
    const authority = { cert: (await sharedAuthority()).cert, key: (await sharedNode()).key };
    await expect(issueCertificate({ authority, nodeId })).rejects.toThrow('its key belongs to another');
  });

  it('is rejected when it has expired', async () => {
    const notBefore = new Date(Date.now() - 3 * day);
    const authority = await createAuthority({ days: 1, notBefore, keyBits: 2048 });
    await expect(issueCertificate({ authority, nodeId })).rejects.toThrow('it has expired on');
  });

  it('is rejected when it is not PEM', async () => {
    const authority = { cert: 'certificate', key: 'key' };
    await expect(issueCertificate({ authority, nodeId })).rejects.toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
  });

  it.skipIf(lacksOpenssl)(
    'is refused when its key is not RSA, and is inspected all the same (skipped without openssl)',
    async () => {
      const authority = ellipticAuthority();
      await expect(issueCertificate({ authority, nodeId })).rejects.toThrow('only RSA keys can sign here');
      expect(inspectCertificates(authority.cert)).toMatchObject([{ keyType: 'EC prime256v1', isAuthority: true }]);
    },
  );
});

describe('the certificate of a client', () => {
  it('carries its role, and never passes for a node', async () => {
    const client = await issueClientCertificate({ authority: await sharedAuthority(), name: 'node-1', role: 'write' });
    const seen = await handshake(await sharedNode(), client, 'node-1');
    expect(seen.client.subject.CN).toBe('client:node-1');
    expect(roleOfCertificate(seen.client)).toBe('write');
    expect(roleOfCertificate(seen.server)).toBeUndefined();
    expect(inspectCertificates(client.cert)).toMatchObject([{ nodeId: undefined, role: 'write', hosts: [] }]);
    // It is not valid as a server certificate either.
    await expect(handshake(client, client, 'node-1')).rejects.toMatchObject({ code: 'INVALID_PURPOSE' });
  });

  it.each([
    [{ CN: 'a', OU: 'admin' }, undefined],
    [{ CN: 'a', OU: 'raft-root' }, undefined],
    [{ CN: 'a', OU: ['raft-admin', 'raft-read'] }, undefined],
    [{ CN: 'a', OU: ['databases', 'raft-read'] }, 'read'],
    [undefined, undefined],
  ])('named %j has the role %s', (subject, role) => {
    // Subjects that other authorities may issue.
    expect(roleOfCertificate({ subject } as unknown as Parameters<typeof roleOfCertificate>[0])).toBe(role);
  });
});

describe('renewing', () => {
  it('keeps the names, and changes the key', async () => {
    const old = await sharedNode();
    const renewed = await renewCertificate({ authority: await sharedAuthority(), cert: old.cert, days: 30 });
    const [before, after] = [...inspectCertificates(old.cert), ...inspectCertificates(renewed.cert)];
    expect(after).toMatchObject({ subject: before?.subject, hosts: before?.hosts, daysLeft: 29 });
    expect(after?.serialNumber).not.toBe(before?.serialNumber);
    expect(renewed.key).not.toBe(old.key);
  });

  it("replaces a node's hosts by valid ones, and gives none to a client", async () => {
    const authority = await sharedAuthority();
    const { cert } = await issueCertificate({ authority, nodeId: 'a', hosts: ['10.0.0.1'] });
    const moved = await renewCertificate({ authority, cert, hosts: ['10.0.0.2'] });
    expect(inspectCertificates(moved.cert)).toMatchObject([{ nodeId: 'a', hosts: ['a', '10.0.0.2'] }]);
    await expect(renewCertificate({ authority, cert, hosts: ['10.0.0.2:7000'] })).rejects.toThrow('hosts');
    const client = await issueClientCertificate({ authority, name: 'alice', role: 'admin' });
    await expect(renewCertificate({ authority, cert: client.cert, hosts: ['a'] })).rejects.toThrow('Leave them out');
  });

  it('keeps the role of a client', async () => {
    const authority = await sharedAuthority();
    const client = await issueClientCertificate({ authority, name: 'alice', role: 'admin' });
    const { cert } = await renewCertificate({ authority, cert: client.cert });
    expect(inspectCertificates(cert)).toMatchObject([{ commonName: 'client:alice', role: 'admin', hosts: [] }]);
  });

  it('adds the DNS name to a node certificate that has only a common name', async () => {
    const authority = await sharedAuthority();
    const old = await issueTo({ commonName: 'node-1', hosts: [] }, { authority });
    const renewed = await renewCertificate({ authority, cert: old.cert });
    expect(inspectCertificates(renewed.cert)).toMatchObject([{ nodeId: 'node-1', hosts: ['node-1'] }]);
    await handshake(renewed, renewed, 'node-1');
  });

  it('rejects an authority, and explains how to replace one', async () => {
    const authority = await sharedAuthority();
    await expect(renewCertificate({ authority, cert: authority.cert })).rejects.toThrow('have the nodes trust both');
  });
});

describe('inspecting', () => {
  it('lists every certificate of a text in its order', async () => {
    const { cert, ca } = await sharedNode();
    const text = `a note\n${cert}\n${ca}`;
    expect(inspectCertificates(text).map(({ commonName }) => commonName)).toEqual(['node-1', 'Raft authority']);
  });

  it.each([
    ['', 'there is none'],
    ['-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----', 'it is corrupt'],
  ])('rejects %j', (text, message) => {
    expect(() => inspectCertificates(text)).toThrow(message);
  });
});

it('a renewed certificate keeps the role monitor', async () => {
  const options = { authority: await createAuthority({ keyBits: 2048 }), keyBits: 2048 } as const;
  const { cert } = await issueClientCertificate({ ...options, name: 'prometheus', role: 'monitor' });
  const renewed = await renewCertificate({ ...options, cert });
  expect(inspectCertificates(renewed.cert)[0]).toMatchObject({ role: undefined, isMonitor: true });
}, 60_000);

describe('an IPv6 address among the hosts', () => {
  const issue = async (hosts) => issueCertificate({ authority: await sharedAuthority(), nodeId: 'a', hosts });

  it('can be written in any form', async () => {
    const hosts = ['::ffff:10.0.0.5', '64:ff9b::192.0.2.1', '0:0:0:0:0:0:0:1', '::', 'FD00::', '1:2:3:4:5:6:7::'];
    const certificate = new X509Certificate((await issue(hosts)).cert);
    expect(hosts.filter((host) => certificate.checkIP(host) === undefined)).toEqual([]);
  });

  it('is rejected with a zone', async () => {
    await expect(issue(['fe80::1%eth0'])).rejects.toThrow('without a port or a zone');
  });
});
