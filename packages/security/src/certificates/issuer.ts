import { createPrivateKey, X509Certificate } from 'node:crypto';
import forge from 'node-forge';
import { configError, reasonOf } from '../errors.js';
import type { CertificateAndKey } from './certificate-and-key.js';

/** A validated authority, in the form that node-forge needs. */
export interface Issuer {
  readonly subject: forge.pki.CertificateField[];
  /** The subject key identifier; `undefined` if the certificate has none. */
  readonly keyIdentifier: string | undefined;
  readonly notAfter: Date;
  /** PEM, RSA. */
  readonly key: string;
}

function* authorityProblems({ cert, key }: CertificateAndKey): Generator<string> {
  const certificate = new X509Certificate(cert);
  const type = certificate.publicKey.asymmetricKeyType;
  if (!certificate.ca) yield 'its certificate is not a CA certificate';
  if (type !== 'rsa') yield `its key is of type ${type}, and only RSA keys can sign here. Use openssl for others`;
  if (!certificate.checkPrivateKey(createPrivateKey(key))) yield 'its key belongs to another certificate';
  if (Date.parse(certificate.validTo) < Date.now()) yield `it has expired on ${certificate.validTo}. Make a new one`;
}

function keyIdentifierOf(certificate: forge.pki.Certificate): string | undefined {
  const extension = certificate.getExtension('subjectKeyIdentifier');
  if (!extension || !('subjectKeyIdentifier' in extension)) return undefined;
  return forge.util.hexToBytes(String(extension.subjectKeyIdentifier));
}

/** Forge parses UTF-8 names as raw bytes but encodes them when writing, so they must be decoded in between. */
function readName({ attributes }: forge.pki.Certificate['subject']): forge.pki.CertificateField[] {
  return attributes.map((field) => {
    const isUtf8 = (field.valueTagClass as unknown) === forge.asn1.Type.UTF8;
    return isUtf8 ? { ...field, value: forge.util.decodeUtf8(String(field.value)) } : field;
  });
}

/** Validates and parses an authority. Throws `RAFT_INVALID_CONFIG` if it cannot sign. */
export function issuerFrom(authority: CertificateAndKey): Issuer {
  const problems: string[] = [];
  try {
    problems.push(...authorityProblems(authority));
  } catch (error) {
    throw configError('authority', [`certificate and key must be PEM (${reasonOf(error)})`], error);
  }
  if (problems.length > 0) throw configError('authority', problems);
  const certificate = forge.pki.certificateFromPem(authority.cert);
  return {
    subject: readName(certificate.subject),
    keyIdentifier: keyIdentifierOf(certificate),
    notAfter: certificate.validity.notAfter,
    key: authority.key,
  };
}
