import type { TlsCredentials } from '@raft/core';
import { configError } from '../errors.js';
import { keyProblems } from './authority.js';
import { inspectCertificates } from './inspect.js';
import { type IssueOptions, issueTo } from './issue.js';
import { certificatesIn } from './pem.js';
import { nameProblems } from './subject.js';
import { validityProblems } from './validity.js';

const serverAuth = '1.3.6.1.5.5.7.3.1';

export interface RenewOptions extends IssueOptions {
  /** The certificate to replace, as PEM. It may have expired. */
  readonly cert: string;
  /** For a node that has moved: the DNS names and IP addresses that replace those of `cert`. Its id stays. Default: no change. */
  readonly hosts?: readonly string[];
}

/**
 * Issues a new key and certificate with the names and role of `cert`, which stays valid until it expires. A node's id
 * is added to the DNS names if it was only the common name.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` for invalid options, or when the authority cannot sign.
 */
export async function renewCertificate(options: RenewOptions): Promise<TlsCredentials> {
  const problems = [...validityProblems(options), ...keyProblems(options.keyBits)];
  const [old] = inspectCertificates(options.cert);
  if (old?.isAuthority) {
    problems.push(
      'cert: is an authority. Make a new one, and have the nodes trust both until all certificates are new',
    );
  }
  if (old === undefined || problems.length > 0) throw configError('renewCertificate', problems);
  const role = old.isMonitor ? 'monitor' : old.user === undefined ? old.role : 'user';
  const isNode = old.nodeId !== undefined && role === undefined;
  if (options.hosts !== undefined) {
    const wrong = isNode
      ? [...nameProblems('nodeId', old.nodeId, options.hosts)]
      : ["hosts: only a certificate whose common name is a node's id can get new ones. Leave them out"];
    if (wrong.length > 0) throw configError('renewCertificate', wrong);
  }
  const hosts = isNode ? [...new Set([old.nodeId, ...(options.hosts ?? old.hosts)])] : old.hosts;
  // A node may be named by a URI alone. A client with a URI must not become a server.
  const isServer = old.uris !== undefined && (certificatesIn(options.cert)[0]?.keyUsage?.includes(serverAuth) ?? true);
  return issueTo({ ...old, role, hosts, isServer }, options);
}
