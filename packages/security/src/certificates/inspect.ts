import type { X509Certificate } from 'node:crypto';
import { credentialRoleOf, roleOfCertificate, userOfCertificate } from '../access/certificate-role.js';
import type { Role } from '../access/roles.js';
import { configError, reasonOf } from '../errors.js';
import { certificatesIn } from './pem.js';
import { isNodeId } from './subject.js';
import { daysUntil } from './validity.js';

/** The content of a certificate, as plain data. */
export interface CertificateDetails {
  /** The distinguished name, such as `CN=node-1`. Empty if the certificate has only alternative names. */
  readonly subject: string;
  readonly commonName: string;
  /** The common name, if it is a valid node id; `undefined` for authorities and clients. */
  readonly nodeId: string | undefined;
  /** The holder's role at the admin API. */
  readonly role: Role | undefined;
  /** Instead of a role: the user of the map that the holder is. */
  readonly user?: string;
  /** Instead of `role`: the holder has the role `monitor`. */
  readonly isMonitor?: true;
  /** DNS names and IP addresses. */
  readonly hosts: readonly string[];
  /** URIs among the alternative names, such as a SPIFFE id. Absent if there are none. */
  readonly uris?: readonly string[];
  readonly isAuthority: boolean;
  readonly notBefore: Date;
  readonly notAfter: Date;
  /** Whole days from now to `notAfter`; negative once it has expired. */
  readonly daysLeft: number;
  /** `RSA 2048`, `EC prime256v1`, `ED25519`. */
  readonly keyType: string;
  /** The issuer's distinguished name. */
  readonly issuer: string;
  readonly serialNumber: string;
  /** SHA-256 over the certificate, as `openssl x509 -fingerprint -sha256` shows it. */
  readonly fingerprint: string;
}

/** Despite its typings, Node gives `undefined` for an empty name. */
const oneLine = (name = ''): string => name.split('\n').join(', ');

/** Parses OpenSSL's list, `DNS:node-1, IP Address:127.0.0.1`. A name that contains a separator is a JSON string. */
function alternativeNames({ subjectAltName = '' }: X509Certificate, ...types: string[]): string[] {
  const names = subjectAltName.matchAll(/(?:^|, )(DNS|IP Address|[^:,"]+):("(?:[^"\\]|\\.)*"|[^,]*)/g);
  return [...names].flatMap(([, type = '', name = '']) => {
    if (!types.includes(type)) return [];
    return [name.startsWith('"') ? String(JSON.parse(name)) : name];
  });
}

function keyTypeOf({ publicKey }: X509Certificate): string {
  const { asymmetricKeyType = 'unknown', asymmetricKeyDetails: details } = publicKey;
  return [asymmetricKeyType.toUpperCase(), details?.modulusLength ?? details?.namedCurve ?? ''].join(' ').trim();
}

function detailsOf(certificate: X509Certificate): CertificateDetails {
  const { subject } = certificate.toLegacyObject();
  const commonName = [subject?.CN ?? ''].flat().join(', ');
  const uris = alternativeNames(certificate, 'URI');
  const user = userOfCertificate({ subject });
  const notAfter = new Date(certificate.validTo);
  return {
    subject: oneLine(certificate.subject),
    commonName,
    nodeId: !certificate.ca && isNodeId(commonName) ? commonName : undefined,
    role: roleOfCertificate({ subject }),
    ...(user !== undefined && { user }),
    ...(credentialRoleOf({ subject }) === 'monitor' && { isMonitor: true }),
    hosts: alternativeNames(certificate, 'DNS', 'IP Address'),
    ...(uris.length > 0 && { uris }),
    isAuthority: certificate.ca,
    notBefore: new Date(certificate.validFrom),
    notAfter,
    daysLeft: daysUntil(notAfter),
    keyType: keyTypeOf(certificate),
    issuer: oneLine(certificate.issuer),
    serialNumber: certificate.serialNumber,
    fingerprint: certificate.fingerprint256,
  };
}

/**
 * Describes each certificate in a PEM text, in order. Supports every key type.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` when there is none, or one is corrupt.
 */
export function inspectCertificates(pem: string): CertificateDetails[] {
  let certificates: X509Certificate[];
  try {
    certificates = certificatesIn(pem);
  } catch (error) {
    throw configError('certificate', [`it is corrupt (${reasonOf(error)})`], error);
  }
  if (certificates.length === 0) throw configError('certificate', ['there is none in the text; it must be PEM']);
  return certificates.map(detailsOf);
}
