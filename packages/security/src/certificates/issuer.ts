import { createPrivateKey, X509Certificate } from 'node:crypto';
import forge from 'node-forge';
import { invalid, reasonOf } from '../errors.js';
import type { CertificateAndKey } from './certificate-and-key.js';

/** An authority that was checked, as node-forge takes it. */
export interface Issuer {
  readonly subject: forge.pki.CertificateField[];
  /** Bytes that tell its key from others of the same name; `undefined` when its certificate states none. */
  readonly keyIdentifier: string | undefined;
  readonly notAfter: Date;
  /** PEM, RSA. */
  readonly key: string;
}

function* authorityProblems({ cert, key }: CertificateAndKey): Generator<string> {
  const certificate = new X509Certificate(cert);
  const type = certificate.publicKey.asymmetricKeyType;
  if (!certificate.ca) yield 'its certificate is not one of an authority';
  if (type !== 'rsa') yield `its key is of type ${type}, and only RSA keys can sign here. Use openssl for others`;
  if (!certificate.checkPrivateKey(createPrivateKey(key))) yield 'its key belongs to another certificate';
  if (Date.parse(certificate.validTo) < Date.now()) yield `it has expired on ${certificate.validTo}. Make a new one`;
}

function keyIdentifierOf(certificate: forge.pki.Certificate): string | undefined {
  const extension = certificate.getExtension('subjectKeyIdentifier');
  if (!extension || !('subjectKeyIdentifier' in extension)) return undefined;
  return forge.util.hexToBytes(String(extension.subjectKeyIdentifier));
}

/** Forge reads text as its bytes, and makes bytes of it when it writes. */
function readName({ attributes }: forge.pki.Certificate['subject']): forge.pki.CertificateField[] {
  return attributes.map((field) => {
    const isUtf8 = (field.valueTagClass as unknown) === forge.asn1.Type.UTF8;
    return isUtf8 ? { ...field, value: forge.util.decodeUtf8(String(field.value)) } : field;
  });
}

/** Reads the one who signs. Throws `RAFT_INVALID_CONFIG` when it cannot. */
export function issuerFrom(authority: CertificateAndKey): Issuer {
  const problems: string[] = [];
  try {
    problems.push(...authorityProblems(authority));
  } catch (error) {
    throw invalid('authority', [`certificate and key must be PEM (${reasonOf(error)})`], error);
  }
  if (problems.length > 0) throw invalid('authority', problems);
  const certificate = forge.pki.certificateFromPem(authority.cert);
  return {
    subject: readName(certificate.subject),
    keyIdentifier: keyIdentifierOf(certificate),
    notAfter: certificate.validity.notAfter,
    key: authority.key,
  };
}
