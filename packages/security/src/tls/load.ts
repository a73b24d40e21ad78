import { createPrivateKey, type X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import type { TlsCredentials } from '@raft/core';
import { certificatesIn } from '../certificates/pem.js';
import type { CertificateFiles } from '../certificates/write-files.js';

/** The texts of the files, in the order of `pathsOf`. */
type Texts = readonly (string | undefined)[];

export const pathsOf = ({ certFile, keyFile, caFile }: CertificateFiles): string[] =>
  caFile === undefined ? [certFile, keyFile] : [certFile, keyFile, caFile];

function firstIn(pem: string, path: string): X509Certificate {
  const [certificate] = certificatesIn(pem);
  if (certificate === undefined) throw new Error(`${path} contains no certificate; it must be PEM`);
  return certificate;
}

/** OpenSSL refuses small keys and weak signatures: this is to be known before a connection needs them. */
function accepted(credentials: TlsCredentials, { certFile, keyFile }: CertificateFiles): TlsCredentials {
  try {
    createSecureContext(credentials);
    return credentials;
  } catch (cause) {
    throw new Error(`${certFile} and ${keyFile} cannot be used for TLS: ${(cause as Error).message}`, { cause });
  }
}

/** Makes credentials of what the files contain. Throws what is wrong with it. */
export function credentialsFrom(files: CertificateFiles, [cert = '', key = '', ca]: Texts): TlsCredentials {
  const certificate = firstIn(cert, files.certFile);
  if (!certificate.checkPrivateKey(createPrivateKey(key))) {
    throw new Error(`the key in ${files.keyFile} does not belong to the certificate in ${files.certFile}`);
  }
  if (files.caFile === undefined || ca === undefined) return accepted({ cert, key }, files);
  firstIn(ca, files.caFile);
  return accepted({ cert, key, ca }, files);
}

const isValidNow = ({ validFrom, validTo }: X509Certificate): boolean =>
  Date.parse(validFrom) <= Date.now() && Date.now() < Date.parse(validTo);

/** Throws when `next` would take a working certificate away. */
export function checkReplacement(current: TlsCredentials, next: TlsCredentials, { certFile }: CertificateFiles): void {
  const [old, replacement] = [firstIn(current.cert, certFile), firstIn(next.cert, certFile)];
  if (isValidNow(replacement) || !isValidNow(old)) return;
  const period = `valid from ${replacement.validFrom} to ${replacement.validTo}`;
  throw new Error(`the certificate in ${certFile} is ${period}, and the current one is still valid`);
}
