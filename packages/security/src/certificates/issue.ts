import { isIP } from 'node:net';
import type { TlsCredentials } from '@raft/core';
import { isRole, type Role, roles } from '../access/roles.js';
import { invalid } from '../errors.js';
import { keyProblems, type RsaKeyBits } from './authority.js';
import type { CertificateAndKey } from './certificate-and-key.js';
import { issuerFrom } from './issuer.js';
import { nameFields } from './name-fields.js';
import { makeCertificate } from './sign.js';
import { type CertificateSubject, clientPrefix, nameProblems } from './subject.js';
import { type ValidityOptions, validityOf, validityProblems } from './validity.js';

/** What all certificates that an authority signs have in common. `days` is 365 by default. */
export interface IssueOptions extends ValidityOptions {
  /** Who signs: what `createAuthority` gave, or any other authority with an RSA key. */
  readonly authority: CertificateAndKey;
  /** Size of the new RSA key. Default 2048. */
  readonly keyBits?: RsaKeyBits;
}

export interface NodeCertificateOptions extends IssueOptions {
  /** Under which other nodes accept the holder: common name and first DNS name. */
  readonly nodeId: string;
  /**
   * DNS names and IP addresses under which clients reach the node, for its admin API. Other nodes accept the holder under
   * each DNS name, too: never give it the id of another one. Default: none.
   */
  readonly hosts?: readonly string[];
}

export interface ClientCertificateOptions extends IssueOptions {
  /** Who the client is, for the audit log. */
  readonly name: string;
  /** What it may do at the admin API. */
  readonly role: Role;
}

function alternativeNames(hosts: readonly string[]): object {
  // 2 and 7 are the tags of dNSName and iPAddress in RFC 5280.
  const altNames = hosts.map((host) => (isIP(host) === 0 ? { type: 2, value: host } : { type: 7, ip: host }));
  return { name: 'subjectAltName', altNames };
}

/** Signs a certificate for a subject that was checked, with a new key. */
export async function issueTo(subject: CertificateSubject, options: IssueOptions): Promise<TlsCredentials> {
  const issuer = issuerFrom(options.authority);
  const isServer = subject.hosts.length > 0;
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
      ...(isServer ? [alternativeNames(subject.hosts)] : []),
    ],
  };
  return { ...(await makeCertificate(content, options.keyBits ?? 2048, issuer)), ca: options.authority.cert };
}

/**
 * Makes a key and a certificate for a node, good for both ends of a connection. The result is what transports take as
 * credentials.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, with every problem of the options, or when the authority cannot sign.
 */
export async function issueCertificate(options: NodeCertificateOptions): Promise<TlsCredentials> {
  const { nodeId, hosts = [] } = options;
  const problems = [
    ...nameProblems('nodeId', nodeId, hosts),
    ...validityProblems(options),
    ...keyProblems(options.keyBits),
  ];
  if (problems.length > 0) throw invalid('issueCertificate', problems);
  return issueTo({ commonName: nodeId, hosts: [...new Set([nodeId, ...hosts])] }, options);
}

/**
 * Makes a key and a certificate with which an operator or a program signs in at the admin API. No node accepts it as a
 * peer's.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, with every problem of the options, or when the authority cannot sign.
 */
export async function issueClientCertificate(options: ClientCertificateOptions): Promise<TlsCredentials> {
  const { name, role } = options;
  const problems = [...nameProblems('name', name), ...validityProblems(options), ...keyProblems(options.keyBits)];
  if (!isRole(role)) problems.push(`role: must be one of ${roles.join(', ')}, not ${String(role)}`);
  if (problems.length > 0) throw invalid('issueClientCertificate', problems);
  return issueTo({ commonName: clientPrefix + name, role, hosts: [] }, options);
}
