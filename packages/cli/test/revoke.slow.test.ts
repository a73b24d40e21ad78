import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { raft } from './support/shell.js';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const dir = newFolder();
const at = (...names: string[]) => join(dir, ...names);
const certs = (...args: string[]) => raft(['certs', ...args, '--dir', dir]);

/** What openssl says of each certificate, with the list. */
function verdicts(...files: string[]): string[] {
  return files.map((file) => {
    try {
      execFileSync('openssl', ['verify', '-crl_check', '-CAfile', 'ca.crt', '-CRLfile', 'ca.crl', file], {
        cwd: dir,
        stdio: 'pipe',
      });
      return 'valid';
    } catch ({ stderr }) {
      return String(stderr).includes('certificate revoked') ? 'revoked' : String(stderr);
    }
  });
}

beforeAll(async () => {
  await certs('init');
  // One name is the start of the other.
  for (const name of ['a', 'a.B']) {
    await certs('issue', name, '--role', 'read');
    copyFileSync(at(`${name}.crt`), at(`first-${name}.pem`));
    await certs('renew', name);
  }
});
beforeEach(() => rmSync(at('ca.crl'), { force: true }));

it('without an argument it writes the list as it is, also an empty one', async () => {
  expect(await certs('revoke')).toMatchObject({ code: 0, out: expect.stringContaining('security.crl_file') });
  expect(verdicts('a.crt')).toEqual(['valid']);
  await certs('revoke', at('a.crt'));
  await certs('revoke');
  expect(verdicts('a.crt', 'first-a.pem')).toEqual(['revoked', 'valid']);
});

it('a name includes the certificates that renew has replaced, and each is printed', async () => {
  expect((await certs('revoke', 'a')).out.match(/^revoked CN=.*serial [0-9A-F]{32}/gm)).toHaveLength(2);
  expect(verdicts('a.crt', 'first-a.pem', 'a.B.crt', 'first-a.B.pem')).toEqual([
    'revoked',
    'revoked',
    'valid',
    'valid',
  ]);
  const { data } = JSON.parse((await certs('revoke', 'a', at('first-a.B.pem'), '-o', 'json')).out);
  expect([data.revoked.length, data.alreadyRevoked.length]).toEqual([1, 2]);
  expect(readdirSync(at('.replaced')).filter((file) => !file.endsWith('.crt'))).toEqual([]);
});

it('a name with a dot, such as that of a host, includes its replaced certificates too', async () => {
  await certs('revoke', 'a.B');
  expect(verdicts('a.B.crt', 'first-a.B.pem', 'first-a.pem')).toEqual(['revoked', 'revoked', 'valid']);
});

it('a name includes every certificate of several renewals, also after its own files are gone', async () => {
  const files = ['first-b.pem', 'second-b.pem'];
  await certs('issue', 'b', '--role', 'read');
  for (const file of files) {
    copyFileSync(at('b.crt'), at(file));
    await certs('renew', 'b');
  }
  for (const file of ['b.crt', 'b.key']) rmSync(at(file));
  await certs('revoke', 'b');
  expect(verdicts(...files)).toEqual(['revoked', 'revoked']);
});

it('a script can still copy everything in the directory after a renewal', () => {
  const copy = newFolder();
  execFileSync('sh', ['-c', 'cp * "$0"', copy], { cwd: dir });
  expect(readdirSync(copy)).toContain('a.key');
});

it('a dry run names the certificates, and writes nothing', async () => {
  expect((await certs('revoke', 'a', '--dry-run')).notes).toMatch(/^would revoke CN=.* and CN=.* in .*ca\.crl/);
  expect(existsSync(at('ca.crl'))).toBe(false);
});

it.each([
  ['nobody', /neither .*nobody\.crt nor a file nobody exists/],
  ['ca', /an authority cannot be revoked/],
  [at('a.key'), /contains no certificate/],
])('with %s beside a good name, it revokes nothing', async (target, reason) => {
  expect(await certs('revoke', 'a', target)).toMatchObject({ code: 1, notes: expect.stringMatching(reason) });
  expect(readdirSync(dir).filter((file) => file.startsWith('ca.crl'))).toEqual([]);
});

it('it does not overwrite a list that it cannot read', async () => {
  writeFileSync(at('ca.crl'), 'spoiled');
  expect((await certs('revoke', 'a')).notes).toContain('the present list cannot be used');
  expect(readFileSync(at('ca.crl'), 'utf8')).toBe('spoiled');
});

it('of commands that run at once, each one that succeeds has its entries in the list', async () => {
  await certs('revoke');
  const files = ['a.crt', 'first-a.pem', 'a.B.crt', 'first-a.B.pem'];
  const results = await Promise.all(files.map((file) => certs('revoke', at(file))));
  expect(verdicts(...files)).toEqual(results.map(({ code }) => (code === 0 ? 'revoked' : 'valid')));
  expect(verdicts(...files)).toContain('revoked');
});

it("a replaced certificate of an earlier authority is named, and does not hold up the name's revocation", async () => {
  for (const file of ['ca.crt', 'ca.key']) rmSync(at(file));
  await certs('init');
  expect((await certs('revoke', 'a')).notes).toContain('was issued by another authority');
  await certs('renew', 'a');
  expect(await certs('revoke', 'a')).toMatchObject({ code: 0, notes: expect.stringContaining('is left out') });
  expect(verdicts('a.crt')).toEqual(['revoked']);
});
