import { isIP } from 'node:net';
import type { TlsCredentials } from '@raft/core';
import { credentialRoles, type GrantedRole, isCredentialRole } from '../access/roles.js';
import { configError } from '../errors.js';
import { keyProblems, type RsaKeyBits } from './authority.js';
import type { CertificateAndKey } from './certificate-and-key.js';
import { issuerFrom } from './issuer.js';
import { nameFields } from './name-fields.js';
import { makeCertificate } from './sign.js';
import { type CertificateSubject, clientPrefix, nameProblems } from './subject.js';
import { type ValidityOptions, validityOf, validityProblems } from './validity.js';

/** Options common to all issued certificates. `days` is 365 by default. */
export interface IssueOptions extends ValidityOptions {
  /** The signer: the result of `createAuthority`, or any other authority with an RSA key. */
  readonly authority: CertificateAndKey;
  /** Size of the new RSA key. Default 2048. */
  readonly keyBits?: RsaKeyBits;
}

export interface NodeCertificateOptions extends IssueOptions {
  /** The node's id. It becomes the common name and the first DNS name. */
  readonly nodeId: string;
  /**
   * DNS names and IP addresses at which clients reach the node's admin API. Peers also accept each DNS name as the
   * holder's id, so never list another node's id. Default: none.
   */
  readonly hosts?: readonly string[];
}

export interface ClientCertificateOptions extends IssueOptions {
  /** The client's name in the audit log. */
  readonly name: string;
  /** The client's role at the admin API. With `user`, `name` is that of a user of the map. */
  readonly role: GrantedRole;
}

/** Writes an IPv6 address such as `::ffff:10.0.0.5` in hexadecimal groups only: forge cannot parse the other form. */
const withoutDots = (ip: string): string => (isIP(ip) === 6 ? new URL(`http://[${ip}]`).hostname.slice(1, -1) : ip);

function alternativeNames({ commonName, hosts, uris = [] }: CertificateSubject): object[] {
  // 2, 6 and 7 are the tags of dNSName, uniformResourceIdentifier and iPAddress in RFC 5280.
  const altNames = [
    ...hosts.map((host) => (isIP(host) === 0 ? { type: 2, value: host } : { type: 7, ip: withoutDots(host) })),
    ...uris.map((value) => ({ type: 6, value })),
  ];
  // With an empty subject the extension must be critical (RFC 5280, 4.2.1.6).
  return altNames.length === 0 ? [] : [{ name: 'subjectAltName', altNames, critical: commonName === '' }];
}

/** Issues a certificate with a new key. The subject must have been validated. */
export async function issueTo(subject: CertificateSubject, options: IssueOptions): Promise<TlsCredentials> {
  const issuer = issuerFrom(options.authority);
  const isServer = subject.hosts.length > 0 || (subject.isServer ?? false);
  const content = {
    subject: nameFields(subject.commonName, subject.role),
    ...validityOf(options, 365, issuer.notAfter),
    extensions: [
      { name: 'basicConstraints', cA: false, critical: true },
      { name: 'keyUsage', digitalSignature: true, keyEncipherment: true, critical: true },
      { name: 'extKeyUsage', clientAuth: true, serverAuth: isServer },
      { name: 'subjectKeyIdentifier' },
      ...(issuer.keyIdentifier === undefined
        ? []
        : [{ name: 'authorityKeyIdentifier', keyIdentifier: issuer.keyIdentifier }]),
      ...alternativeNames(subject),
    ],
  };
  return { ...(await makeCertificate(content, options.keyBits ?? 2048, issuer)), ca: options.authority.cert };
}

/**
 * Issues a node's key and certificate, valid for server and client authentication, as credentials for a transport.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` for invalid options, or when the authority cannot sign.
 */
export async function issueCertificate(options: NodeCertificateOptions): Promise<TlsCredentials> {
  const { nodeId, hosts = [] } = options;
  const problems = [
    ...nameProblems('nodeId', nodeId, hosts),
    ...validityProblems(options),
    ...keyProblems(options.keyBits),
  ];
  if (problems.length > 0) throw configError('issueCertificate', problems);
  return issueTo({ commonName: nodeId, hosts: [...new Set([nodeId, ...hosts])] }, options);
}

/**
 * Issues a key and certificate with which an operator or a program authenticates at the admin API. Nodes do not accept
 * it from a peer.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` for invalid options, or when the authority cannot sign.
 */
export async function issueClientCertificate(options: ClientCertificateOptions): Promise<TlsCredentials> {
  const { name, role } = options;
  const problems = [...nameProblems('name', name), ...validityProblems(options), ...keyProblems(options.keyBits)];
  if (!isCredentialRole(role)) problems.push(`role: must be one of ${credentialRoles.join(', ')}, not ${String(role)}`);
  if (problems.length > 0) throw configError('issueClientCertificate', problems);
  return issueTo({ commonName: clientPrefix + name, role, hosts: [] }, options);
}
