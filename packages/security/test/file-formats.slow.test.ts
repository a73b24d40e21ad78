import { X509Certificate } from 'node:crypto';
import { accessControl, inspectCertificates, issueCertificate, renewCertificate, tlsFiles } from '@raft/security';
import { readCertificateFile } from '@raft/security/internal';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { OpensslFiles } from '../../../tooling/vitest/openssl.ts';
import { sharedAuthority } from './support/authority.js';
import { handshake } from './support/handshake.js';

const pki = new OpensslFiles();
afterAll(() => pki.remove());
pki.issue('middle', { subject: '/CN=middle', isAuthority: true });
pki.issue('lower', { subject: '/CN=lower', isAuthority: true, issuer: 'middle' });
const deep = pki.issue('deep', { names: 'DNS:node-1', issuer: 'lower' });
const ec = pki.issue('ec', { names: 'DNS:node-1,URI:spiffe://example.org/node-1' });
const rsa = pki.issue('rsa', { subject: '/CN=node-1', isRsa: true });
const open = (files: Parameters<typeof tlsFiles>[0]) => tlsFiles({ ...files, checkIntervalMs: 0 });
const load = (files: Parameters<typeof tlsFiles>[0]) => open(files).current;
const bundle = pki.write('bundle.p12', pki.run('pkcs12 -export -in ec.crt -inkey ec.key -passout pass:x'));

describe('credentials are the same from', () => {
  it.each<[string, (text: string) => string | Buffer]>([
    ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
    ['CR', (text) => text.replaceAll('\n', '\r')],
    ['a BOM', (text) => `\ufeff${text}`],
    ['UTF-16LE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['UTF-16BE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
    ['indented lines', (text) => text.replace(/^/gm, '    ')],
    ['one line', (text) => text.replaceAll('\n', ' ')],
    ['escaped line ends', (text) => text.replaceAll('\n', '\\n')],
  ])('files with %s', (_, save) => {
    const [certFile, keyFile, caFile] = ['ec.crt', 'ec.key', 'root.crt'].map((file) =>
      pki.write(`saved-${file}`, save(pki.text(file))),
    );
    expect(load({ certFile: certFile!, keyFile: keyFile!, caFile: caFile! })).toEqual(load(ec));
  });

  it('one file with bag attributes, certificate and key', async () => {
    const both = pki.write('both.pem', pki.run('pkcs12 -in bundle.p12 -passin pass:x -nodes'));
    expect(pki.text('both.pem')).toContain('Bag Attributes');
    expect(load({ ...ec, certFile: both, keyFile: both })).toEqual(load(ec));
    expect(await readCertificateFile(both)).toBe(pki.text('ec.crt'));
  });

  it('PEM below a comment in Latin-1', () => {
    const caFile = pki.write('latin.crt', Buffer.from(`# Köln\n${pki.text('root.crt')}`, 'latin1'));
    expect(load({ ...ec, caFile })).toEqual(load(ec));
  });

  it('certificates in DER', () => {
    const [certFile, caFile] = ['ec', 'root'].map((name) =>
      pki.write(`${name}.der`, pki.run(`x509 -in ${name}.crt -outform der`)),
    );
    expect(load({ ...ec, certFile: certFile!, caFile: caFile! })).toEqual(load(ec));
  });

  it.each([
    ['PKCS#1', rsa, 'rsa -in rsa.key -traditional'],
    ['PKCS#1 in DER', rsa, 'rsa -in rsa.key -traditional -outform der'],
    ['encrypted PKCS#1', rsa, 'rsa -in rsa.key -traditional -aes256 -passout pass:hush'],
    ['SEC1', ec, 'ec -in ec.key'],
    ['SEC1 in DER', ec, 'ec -in ec.key -outform der'],
    ['PKCS#8 in DER', ec, 'pkcs8 -topk8 -in ec.key -nocrypt -outform der'],
    ['encrypted PKCS#8', ec, 'pkcs8 -topk8 -in ec.key -passout pass:hush'],
    ['encrypted PKCS#8 in DER', ec, 'pkcs8 -topk8 -in ec.key -passout pass:hush -outform der'],
  ])('a key as %s', (format, files, line) => {
    const keyFile = pki.write('converted.key', pki.run(line));
    expect(load({ ...files, keyFile, keyPassphrase: 'hush' })).toEqual(load(files));
    if (!format.startsWith('encrypted')) return;
    expect(() => load({ ...files, keyFile })).toThrow(`the key in ${keyFile} is encrypted. Set keyPassphrase`);
    expect(() => load({ ...files, keyFile, keyPassphrase: 'wrong' })).toThrow('the passphrase does not decrypt');
  });
});

it.each(['deep lower middle', 'root middle lower deep', 'middle deep root lower'])(
  'a chain in the order %s connects',
  async (order) => {
    const certFile = pki.write('chain.crt', pki.text(...order.split(' ').map((name) => `${name}.crt`)));
    const credentials = load({ ...deep, certFile });
    expect((await handshake(credentials, credentials, 'node-1')).client.subjectaltname).toBe('DNS:node-1');
  },
);

it('an unusable file is named, with what it holds instead', () => {
  const withCert = (content: string | Buffer) => () => load({ ...ec, certFile: pki.write('bad.crt', content) });
  expect(withCert('')).toThrow('bad.crt contains no certificate: it is empty');
  expect(withCert(pki.text('request'))).toThrow('but a block of type CERTIFICATE REQUEST');
  expect(withCert(pki.text('ec.crt').slice(0, 200))).toThrow('has no END line');
  expect(withCert(pki.text('ec.crt').replace(/\n.*\n/, '\n'))).toThrow(/certificate 1 in \S+bad.crt is corrupt/);
  expect(() => load({ ...ec, certFile: bundle })).toThrow('openssl pkcs12');
  expect(() => load({ ...ec, keyFile: ec.certFile })).toThrow(`${ec.certFile} contains no private key`);
  expect(() => load({ ...ec, keyFile: rsa.keyFile })).toThrow('does not belong to the certificate');
});

describe('a certificate with an empty subject', () => {
  it('replaces another, and listeners are notified', async () => {
    const place = (name: string) => pki.write('live.pem', pki.text(`${name}.key`, `${name}.crt`));
    const source = open({ certFile: place('rsa'), keyFile: place('rsa') });
    const listener = vi.fn();
    source.onChange(listener);
    place('ec');
    expect(await source.reload()).toBe(true);
    expect([listener.mock.calls.length, source.problem, source.expiry()[0]?.subject]).toEqual([1, undefined, '']);
  });

  it.each([
    ['DNS:node-1,URI:spiffe://example.org/a', 'serverAuth,clientAuth'],
    ['URI:spiffe://example.org/a', 'serverAuth,clientAuth'],
    ['URI:spiffe://example.org/a', 'clientAuth'],
  ])('is renewed with its names %s and usage %s', async (names, usage) => {
    pki.issue('old', { names, usage });
    const old = new X509Certificate(pki.text('old.crt'));
    const { cert } = await renewCertificate({ authority: await sharedAuthority(), cert: old.toString() });
    const renewed = new X509Certificate(cert);
    expect([renewed.subjectAltName, renewed.keyUsage.toSorted()]).toEqual([
      old.subjectAltName,
      old.keyUsage.toSorted(),
    ]);
    expect(inspectCertificates(cert)).toMatchObject([{ subject: '', uris: ['spiffe://example.org/a'] }]);
  });

  it('has no role, and one without a common name is audited under its alternative names', () => {
    const callerWith = (file: string) => {
      const certificate = new X509Certificate(pki.text(file)).toLegacyObject();
      return accessControl().authorize({ action: 'GET /status', role: 'read', address: '::1', certificate });
    };
    expect(() => callerWith('ec.crt')).toThrow('requires the role read');
    pki.issue('unit', { subject: '/OU=raft-read', names: 'DNS:monitor' });
    expect(callerWith('unit.crt')).toEqual({ name: 'DNS:monitor', role: 'read' });
  });
});

it.each([
  ['a part with several fields', '/O=Corp/OU=PKI+CN=Corp', ''],
  ['letters beyond ASCII', '/O=Müller/CN=証明', ''],
  ['fields that forge does not know', '/DC=example/organizationIdentifier=VAT1/CN=Corp', ''],
  ['trust settings', '/CN=Corp', ' -addtrust serverAuth -addtrust clientAuth'],
])('openssl accepts what is issued by an authority that has %s', async (_, subject, trust) => {
  pki.run(`req -x509 -key rsa.key -utf8 -multivalue-rdn -subj ${subject} -out corp.crt`);
  const authority = { cert: String(pki.run(`x509 -in corp.crt${trust}`)), key: pki.text('rsa.key') };
  pki.write('issued.crt', (await issueCertificate({ authority, nodeId: 'node-1' })).cert);
  expect(String(pki.run('verify -CAfile corp.crt issued.crt'))).toContain('OK');
});

it.each([
  ['decode the base64 of a Kubernetes Secret', () => btoa(pki.text('ec.crt'))],
  ['Save PEM as UTF-8', () => Buffer.from(pki.text('ec.crt'), 'utf16le')],
])('a certificate in another encoding is rejected with "%s"', (advice, content) => {
  expect(() => load({ ...ec, certFile: pki.write('encoded.crt', content()) })).toThrow(advice);
});
