import { X509Certificate } from 'node:crypto';
import { existsSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { invalidArgument } from '@raft/base/helpers';
import { replaceDurably } from '@raft/core/storage';
import { type CertificateAndKey, type CertificateDetails, revokeCertificates } from '@raft/security';
import { readCertificateFile } from '@raft/security/internal';
import { checkWritable } from '../files.js';
import type { Invocation } from '../invocation.js';
import { replacedFiles } from './replaced.js';

interface Authority extends CertificateAndKey {
  readonly dir: string;
}

/** The certificates that an argument stands for: those of a name, or those in a file. */
async function certificatesOf(target: string, { dir, cert }: Authority, { io }: Invocation): Promise<string[]> {
  const own = join(dir, `${target}.crt`);
  const present = basename(target) === target && existsSync(own) ? [own] : [];
  const replaced = replacedFiles(dir, target);
  const isFile = existsSync(target) && !statSync(target).isDirectory();
  if (present.length + replaced.length === 0) {
    if (isFile) return [await readCertificateFile(target)];
    throw invalidArgument(`nothing was revoked: neither ${own} nor a file ${target} exists; check the name and --dir`);
  }
  if (isFile) {
    const next = `pass ./${target} for the file, or run the command in another directory for the name`;
    throw invalidArgument(`nothing was revoked: ${target} is both a file and a name in ${resolve(dir)}; ${next}`);
  }
  const found = await Promise.all(present.map(readCertificateFile));
  const { publicKey } = new X509Certificate(cert);
  for (const file of replaced) {
    const old = await readCertificateFile(file);
    if (new X509Certificate(old).verify(publicKey)) found.push(old);
    else {
      io.noteLine(
        `${file} is left out, because another authority has issued it. If that is still trusted, revoke it there`,
      );
    }
  }
  return found;
}

/** Two commands at once would each write a list without the other's entries. */
function lock(file: string): Disposable {
  const path = `${file}.lock`;
  try {
    writeFileSync(path, '', { flag: 'wx' });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    throw invalidArgument(
      `nothing was revoked: another command is writing ${file}; try again, or remove ${path} if none runs`,
    );
  }
  return { [Symbol.dispose]: () => rmSync(path, { force: true }) };
}

const describe = ({ subject, serialNumber, notAfter }: CertificateDetails): string =>
  `${subject || 'a certificate'} (serial ${serialNumber}, until ${notAfter.toISOString().slice(0, 10)})`;

/** Adds the certificates of `targets` to the authority's `ca.crl`: all of them, or none. */
export async function revoke(targets: readonly string[], authority: Authority, invocation: Invocation): Promise<void> {
  const crlFile = join(authority.dir, 'ca.crl');
  const certs = (await Promise.all(targets.map((target) => certificatesOf(target, authority, invocation)))).flat();
  await checkWritable(authority.dir);
  using _lock = invocation.options.dryRun ? undefined : lock(crlFile);
  const present = existsSync(crlFile) ? await readFile(crlFile) : undefined;
  const { crl, revoked, alreadyRevoked } = revokeCertificates({ authority, certs, crl: present });
  const plan =
    revoked.length === 0
      ? `write ${crlFile} without a new entry`
      : `revoke ${revoked.map(describe).join(' and ')} in ${crlFile}`;
  if (invocation.isDry(plan)) return;
  replaceDurably(crlFile, crl, `${crlFile}.tmp`);
  invocation.print.one('revocation', { crlFile, revoked, alreadyRevoked }, [
    ...revoked.map((one) => `revoked ${describe(one)}`),
    ...alreadyRevoked.map((one) => `already revoked: ${describe(one)}`),
    // A list that starts anew, because the old one was lost, would undo revocations.
    `${crlFile} was ${present === undefined ? 'created' : 'updated'}: copy it to the security.crl_file of every node`,
  ]);
}
