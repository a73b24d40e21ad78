import { createPrivateKey, X509Certificate } from 'node:crypto';
import forge from 'node-forge';
import { configError, reasonOf } from '../errors.js';
import type { CertificateAndKey } from './certificate-and-key.js';

/** A validated authority, in the form that node-forge needs. */
export interface Issuer {
  /** The subject exactly as it is encoded. Forge's list of fields would split a part that has several, as `OU=…+CN=…`. */
  readonly name: forge.asn1.Asn1;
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

/** The subject follows the serial number, the algorithm, the issuer and the validity (RFC 5280, §4.1). */
function encodedSubject({ tbsCertificate }: forge.pki.Certificate): forge.asn1.Asn1 {
  // The version, which may precede them, is the only one of these with a tag of its own.
  const fields = (tbsCertificate.value as forge.asn1.Asn1[]).filter(
    ({ tagClass }) => tagClass === forge.asn1.Class.UNIVERSAL,
  );
  return fields[4]!;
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
  // Node leaves out the trust settings of `openssl x509 -addtrust`, which forge cannot parse.
  const certificate = forge.pki.certificateFromPem(new X509Certificate(authority.cert).toString());
  return {
    name: encodedSubject(certificate),
    keyIdentifier: keyIdentifierOf(certificate),
    notAfter: certificate.validity.notAfter,
    key: authority.key,
  };
}
