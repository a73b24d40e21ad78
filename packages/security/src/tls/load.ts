import { X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import type { TlsCredentials } from '@raft/core';
import { certificatesOfFile, keyOfFile } from '../certificates/read-files.js';
import type { CertificateFiles } from '../certificates/write-files.js';
import type { RequiredUsages } from './key-usage.js';

export interface CredentialFiles extends CertificateFiles {
  /** The passphrase of an encrypted key. Default: none. */
  readonly keyPassphrase?: string | undefined;
}

export const pathsOf = ({ certFile, keyFile, caFile }: CertificateFiles): string[] =>
  caFile === undefined ? [certFile, keyFile] : [certFile, keyFile, caFile];

/** OpenSSL rejects small keys and weak signatures. This finds out before a connection needs them. */
function accepted(credentials: TlsCredentials, { certFile, keyFile }: CertificateFiles): TlsCredentials {
  try {
    createSecureContext(credentials);
    return credentials;
  } catch (cause) {
    throw new Error(`${certFile} and ${keyFile} cannot be used for TLS: ${(cause as Error).message}`, { cause });
  }
}

const empty = Buffer.alloc(0);

/** Builds credentials from the contents of the files, in the order of `pathsOf`. Throws if they are unusable. */
export function credentialsFrom(
  files: CredentialFiles,
  [certBytes = empty, keyBytes = empty, caBytes = empty]: readonly Buffer[],
): TlsCredentials {
  const { certFile, keyFile, caFile, keyPassphrase } = files;
  const chain = certificatesOfFile(certBytes, certFile);
  const privateKey = keyOfFile(keyBytes, keyFile, keyPassphrase);
  const own = chain.find((block) => new X509Certificate(block).checkPrivateKey(privateKey));
  if (own === undefined) throw new Error(`the key in ${keyFile} does not belong to the certificate in ${certFile}`);
  // TLS needs the holder's certificate first; the order of the others is free.
  const cert = [...new Set([own, ...chain])].join('');
  const key = String(privateKey.export({ type: 'pkcs8', format: 'pem' }));
  return accepted(
    { cert, key, ...(caFile !== undefined && { ca: certificatesOfFile(caBytes, caFile).join('') }) },
    files,
  );
}

const isValidNow = ({ validFrom, validTo }: X509Certificate): boolean =>
  Date.parse(validFrom) <= Date.now() && Date.now() < Date.parse(validTo);

/** Rejects if `next` would replace a valid certificate with one that is invalid, or lacks a required usage. */
export async function checkReplacement(
  current: TlsCredentials,
  next: TlsCredentials,
  { certFile }: CertificateFiles,
  usages: RequiredUsages,
): Promise<void> {
  const old = new X509Certificate(current.cert);
  const replacement = new X509Certificate(next.cert);
  if (!isValidNow(old)) return;
  if (isValidNow(replacement)) return usages.check(current, next, certFile);
  const period = `valid from ${replacement.validFrom} to ${replacement.validTo}`;
  throw new Error(`the certificate in ${certFile} is ${period}, and the current one is still valid`);
}
