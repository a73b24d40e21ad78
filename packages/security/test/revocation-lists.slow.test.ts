import { X509Certificate } from 'node:crypto';
import { rmSync, truncateSync } from 'node:fs';
import { revokeCertificates } from '@raft/security';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { longRunsOf } from '../../../tooling/vitest/spoil.ts';
import { readLists, readListsSync } from '../src/revocation/list-file.js';
import { parseLists } from '../src/revocation/parse.js';
import { derOf, guardedServer, Pki } from './support/pki.js';

const pki = new Pki();
/** The root's list of alice, and an empty list of another authority with the same name. */
let own: string;
let foreign: string;

beforeAll(() => {
  pki.root('other');
  pki.root('rsa', 'rsa:2048');
  for (const name of ['server', 'alice', 'bob']) pki.issue(name, { subject: `/CN=${name}` });
  own = pki.list('root', ['alice']);
  foreign = pki.list('other', []);
});
afterAll(() => pki.remove());

const certificate = (name: string) => new X509Certificate(pki.text(`${name}.crt`));
const joined = (...parts: (string | Buffer)[]) => Buffer.concat(parts.map((part) => Buffer.from(part)));
const base64Of = (pem: string) => `${derOf(pem).toString('base64')}\n`;
const revokes = (file: string | Buffer, name: string, issuer = 'root') =>
  parseLists(Buffer.from(file)).some((list) => list.revokes(certificate(name), certificate(issuer)));

describe('reading', () => {
  it.each<[string, () => string | Buffer]>([
    ['PEM', () => foreign + own],
    ['DER', () => joined(derOf(foreign), derOf(own), '\n')],
    ['bare base64', () => base64Of(foreign) + base64Of(own)],
    ['bare base64 in lines', () => own.replace(/-----.*-----/g, '')],
    ['DER after PEM', () => joined(foreign, derOf(own))],
    ['PEM after DER', () => joined(derOf(own), foreign)],
    ['base64 after PEM', () => foreign + base64Of(own)],
    ['PEM with a byte order mark, CRLF and indentation', () => `\ufeff${own.replaceAll('\n', '\r\n  ')}`],
    ['PEM with escaped line ends', () => own.replaceAll('\n', '\\n')],
    ['PEM in UTF-16', () => Buffer.from(`\ufeff${own}`, 'utf16le')],
    ['PEM below its description', () => pki.run(`crl -text -in ${pki.write('described', own)}`)],
    ['PEM beside a certificate', () => `# My lists\n${pki.text('root.crt')}${own}`],
  ])('%s', (_, file) => {
    expect([revokes(file(), 'alice'), revokes(file(), 'bob')]).toEqual([true, false]);
  });

  it.each([
    ['rsa', '-md sha1'],
    ['rsa', '-md sha512'],
    ['rsa', '-md sha384 -sigopt rsa_padding_mode:pss'],
    ['rsa', '-md sha1 -sigopt rsa_padding_mode:pss'],
    ['root', '-md sha384'],
    ['ed25519', '-batch'],
  ])('a list of a %s authority, signed with %s', (issuer, flags) => {
    if (issuer === 'ed25519') pki.root(issuer, issuer);
    pki.issue('holder', { subject: '/CN=holder', issuer });
    expect(revokes(pki.list(issuer, ['holder'], { flags: `-crldays 1 ${flags}` }), 'holder', issuer)).toBe(true);
  });

  it.each([32, 48])('a list with a salt of %i bytes, of an RSA-PSS key that prescribes at least 32', (bytes) => {
    const parameters = ['md:sha256', 'mgf1_md:sha256', 'saltlen:32'].map((one) => `-pkeyopt rsa_pss_keygen_${one}`);
    pki.root('pss', `rsa-pss ${parameters.join(' ')}`);
    pki.issue('holder', { subject: '/CN=holder', issuer: 'pss' });
    const flags = `-crldays 1 -sigopt rsa_pss_saltlen:${bytes}`;
    expect(revokes(pki.list('pss', ['holder'], { flags }), 'holder', 'pss')).toBe(true);
  });

  it.each(['1', '128', '0x00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff', '-1', '-128', '-129'])(
    'the serial number %s',
    (serial) => {
      pki.reissue('numbered', 'alice', 'rsa', `-set_serial ${serial}`);
      const authority = { cert: pki.text('rsa.crt'), key: pki.text('rsa.key') };
      expect(revokes(revokeCertificates({ authority, certs: [pki.text('numbered.crt')] }).crl, 'numbered', 'rsa')).toBe(
        true,
      );
    },
  );

  const withExtension = (line: string) => pki.list('root', [], { extensions: `crl_extensions=more\n[more]\n${line}` });

  it.each<[string, () => string | Buffer]>([
    ['it is empty', () => ''],
    ['it holds no list', () => '<html>404</html>'],
    ['it holds no list', () => pki.text('root.crt')],
    ['it holds something else', () => derOf(pki.text('root.crt'))],
    ['a block of type PRIVATE KEY', () => pki.text('root.key')],
    ['it is cut off', () => foreign + own.slice(0, -30)],
    ['it is cut off', () => foreign + own.slice(30)],
    ['it is cut off', () => joined(foreign, derOf(own).subarray(0, -1))],
    ['its base64 is corrupt', () => own.replace('\nM', '\n*')],
    ['a delta list', () => withExtension('2.5.29.27=critical,DER:020101')],
    ['an indirect list', () => withExtension('2.5.29.28=critical,DER:30038401ff')],
    ['the limit of 100 lists', () => own.repeat(101)],
    ['the limit of 8 MiB', () => own.padEnd(8 * 1024 * 1024 + 1)],
  ])('a file is rejected with "%s"', (reason, file) => {
    expect(() => parseLists(Buffer.from(file()))).toThrow(reason);
  });

  it('a spoiled file is rejected with a reason, or revokes nothing that its authority has not', async () => {
    const samples = [Buffer.from(own), derOf(own), Buffer.from(base64Of(own)), joined(foreign, derOf(own))];
    const edit = fc.record({
      at: fc.nat(),
      removed: fc.oneof(fc.nat(3), fc.nat()),
      added: fc.uint8Array({ maxLength: 6 }),
    });
    const bob = certificate('bob');
    const root = certificate('root');
    const [original] = parseLists(Buffer.from(own));
    const property = fc.property(
      fc.constantFrom(...samples),
      fc.array(edit, { minLength: 1, maxLength: 3 }),
      (sample, edits) => {
        const spoiled = edits.reduce((bytes, { at, removed, added }) => {
          const start = at % (bytes.length + 1);
          return Buffer.concat([bytes.subarray(0, start), added, bytes.subarray(start + removed)]);
        }, sample);
        let lists = [];
        try {
          lists = parseLists(spoiled);
        } catch (error) {
          expect(error.message).toMatch(/^its? /);
        }
        for (const list of lists) {
          expect(list.revokes(bob, root)).toBe(false);
          if (list.isSignedBy(root)) expect(list.entries).toEqual(original.entries);
        }
      },
    );
    await fc.assert(property, longRunsOf(2_000));
  });

  it('the ports of a node share one parsed list', async () => {
    expect(await readLists(pki.write('second', own))).toBe(readListsSync(pki.write('first', own)));
  });
});

describe('following a file', () => {
  it('an unusable list at the start is an error that names the file and the next step', async () => {
    const large = pki.write('large', '');
    truncateSync(large, 2 ** 31);
    for (const crlFile of [pki.path('absent'), pki.directory, pki.write('crl', 'rubbish'), large]) {
      await expect(guardedServer(pki, { crlFile })).rejects.toMatchObject({
        code: 'RAFT_INVALID_CONFIG',
        message: expect.stringMatching(`${crlFile} cannot be used as a revocation list: .+raft certs revoke`),
      });
    }
    await expect(guardedServer(pki, { crlFile: pki.write('crl', own), caFile: undefined })).rejects.toThrow(
      'needs a caFile',
    );
  });

  it('a list that has expired still revokes, and locks nobody else out', async () => {
    const flags = '-crl_lastupdate 20200101000000Z -crl_nextupdate 20200102000000Z';
    const { resultOf } = await guardedServer(pki, {
      crlFile: pki.write('crl', pki.list('root', ['alice'], { flags })),
    });
    expect([await resultOf('alice'), await resultOf('bob')]).toEqual(['CERT_REVOKED', 'valid']);
  });

  it.each([
    ['date', [2020, '09'], [2021, '01']],
    ['date, across 2050', [2049, '01'], [2050, '01']],
    ['number, within one second', [2020, 'FF'], [2020, '0100']],
  ])('the log warns if a list is replaced by one that is older by its %s', async (_, ...versions) => {
    const [older, newer] = versions.map(([year, number]) =>
      pki.list('root', [], {
        flags: `-crldays 1 -crl_lastupdate ${year}0101000000Z`,
        extensions: `crlnumber=${pki.write('number', `${number}\n`)}`,
      }),
    );
    const { files, lines } = await guardedServer(pki, { crlFile: pki.write('crl', older) });
    const warnings = [];
    for (const content of [newer, older + newer, older]) {
      pki.write('crl', content);
      await files.reload();
      warnings.push(lines.filter((line) => /^warn: .* replaced by an older one/.test(line)).length);
    }
    expect(warnings).toEqual([0, 0, 1]);
  });

  it('a list of another authority with the same name and serial number revokes nothing, and the log says so', async () => {
    pki.reissue('twin', 'bob', 'other', `-set_serial 0x${certificate('bob').serialNumber}`);
    const { resultOf, lines } = await guardedServer(pki, { crlFile: pki.write('crl', pki.list('other', ['twin'])) });
    expect(await resultOf('bob')).toBe('valid');
    expect(lines).toContainEqual(expect.stringMatching(/^warn: a revocation list is signed by none/));
  });

  it('a broken, missing or foreign file undoes no revocation, and only a new list of the authority does', async () => {
    const crlFile = pki.write('crl', own);
    const { resultOf, files, lines } = await guardedServer(pki, { crlFile });
    const results = async () => [await resultOf('alice'), await resultOf('bob')];
    for (const spoil of [() => pki.write('crl', own.slice(0, 100)), () => rmSync(crlFile)]) {
      spoil();
      for (let i = 0; i < 2; i++) await expect(files.reload()).rejects.toThrow('cannot be used as a revocation list');
      expect(files.problem?.message).toContain(crlFile);
      expect(await results()).toEqual(['CERT_REVOKED', 'valid']);
    }
    expect(lines.filter((line) => line.startsWith('error'))).toHaveLength(2);
    const wrongSignature = derOf(own);
    wrongSignature[wrongSignature.length - 1] ^= 1;
    for (const content of [foreign, wrongSignature]) {
      pki.write('crl', content);
      await files.reload();
      expect(await results()).toEqual(['CERT_REVOKED', 'valid']);
    }
    expect(lines).toContainEqual(expect.stringContaining('Its last list stays in force'));
    pki.write('crl', pki.list('root', []));
    await files.reload();
    expect([files.problem, ...(await results())]).toEqual([undefined, 'valid', 'valid']);
  });

  it.each([
    ['in the file of authorities', 'ca', ['root.crt', 'later.crt']],
    ["with the node's renewed certificate", 'both', ['renewed.crt', 'later.crt', 'renewed.key']],
  ])('a foreign file undoes no revocation by an issuer that came after the start, %s', async (_, file, parts) => {
    pki.issue('later', { subject: '/CN=later', isAuthority: true });
    for (const name of ['renewed', 'carol']) pki.issue(name, { subject: `/CN=${name}`, issuer: 'later' });
    const both = pki.write('both', pki.text('server.crt', 'server.key'));
    const caFile = pki.write('ca', pki.text('root.crt'));
    const crlFile = pki.write('crl', own);
    const { resultOf, files } = await guardedServer(pki, { certFile: both, keyFile: both, caFile, crlFile });
    pki.write(file, pki.text(...parts));
    await files.reload();
    for (const content of [pki.list('later', ['carol']), foreign]) {
      pki.write('crl', content);
      await files.reload();
      expect(await resultOf('carol', 'later')).toBe('CERT_REVOKED');
    }
  });

  it('a list that is put back just after a reload by hand is in force again', async () => {
    const empty = pki.list('root', []);
    const { resultOf, files } = await guardedServer(pki, { crlFile: pki.write('crl', empty), checkIntervalMs: 200 });
    pki.write('crl', own);
    await expect.poll(() => resultOf('alice'), { timeout: 20_000 }).toBe('CERT_REVOKED');
    pki.write('crl', empty);
    await files.reload();
    pki.write('crl', own);
    await expect.poll(() => resultOf('alice'), { timeout: 20_000 }).toBe('CERT_REVOKED');
  });

  it('a broken certificate does not hold up a revocation, nor a broken list a renewal', async () => {
    const both = pki.write('both', pki.text('server.crt', 'server.key'));
    const options = { certFile: both, keyFile: both, crlFile: pki.write('crl', foreign), checkIntervalMs: 10 };
    const { resultOf, files } = await guardedServer(pki, options);
    pki.write('both', '');
    pki.write('crl', own);
    await expect.poll(() => resultOf('alice'), { timeout: 20_000 }).toBe('CERT_REVOKED');
    pki.write('crl', '');
    pki.write('both', pki.text('bob.crt', 'bob.key'));
    await expect.poll(() => files.current.cert, { timeout: 20_000 }).toBe(pki.text('bob.crt'));
  });
});

describe('revokeCertificates', () => {
  const authority = () => ({ cert: pki.text('rsa.crt'), key: pki.text('rsa.key') });
  const verify = (name: string) => pki.run(`verify -crl_check -CAfile rsa.crt -CRLfile made ${name}.crt`).toString();

  beforeAll(() => {
    for (const name of ['one', 'two', 'three']) pki.issue(name, { subject: `/CN=${name}`, issuer: 'rsa' });
  });

  it('writes an empty list that openssl accepts', () => {
    pki.write('made', revokeCertificates({ authority: authority() }).crl);
    expect(verify('one')).toContain('OK');
  });

  it("keeps the entries of openssl's list, and adds each certificate once", () => {
    const certs = [pki.text('one.crt'), pki.text('rsa.crt', 'two.crt'), pki.text('two.crt')];
    const made = revokeCertificates({ authority: authority(), certs, crl: derOf(pki.list('rsa', ['one'])) });
    expect(made).toMatchObject({ revoked: [{ subject: 'CN=two' }], alreadyRevoked: [{ subject: 'CN=one' }] });
    pki.write('made', made.crl);
    for (const name of ['one', 'two']) expect(() => verify(name)).toThrow('certificate revoked');
    expect(verify('three')).toContain('OK');
  });

  it.each<[string, () => object]>([
    ['an authority cannot be revoked', () => ({ certs: [pki.text('rsa.crt')] })],
    ['CN=alice was issued by another authority', () => ({ certs: [pki.text('one.crt'), pki.text('alice.crt')] })],
    ['the present list cannot be used: it is from another authority', () => ({ crl: own })],
    ['the present list cannot be used: it is empty', () => ({ crl: '' })],
    ['certs must be a list', () => ({ certs: pki.text('one.crt') })],
  ])('refuses with "%s"', (reason, options) => {
    expect(() => revokeCertificates({ authority: authority(), ...options() })).toThrow(reason);
  });
});
